package io.kq.client.group;

import io.kq.runtime.Waits;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * How a consumer is a member of its group.
 *
 * @param groupId {@code group.id}
 * @param instanceId {@code group.instance.id}: a member that comes back under it within its session
 *     timeout has its former partitions. Empty: it is not known again
 * @param clientId for people; empty: {@code consumer-<group>-1}
 * @param assignor {@code uniform} or {@code range}; the group uses what most members name
 * @param sessionTimeout a member that is silent for so long is none any more; one whose connection
 *     breaks has a second
 * @param rebalanceTimeout one that does not let go for so long of partitions that move, neither
 * @param pollInterval a member whose application does not poll for so long leaves, until it polls
 * @param autoCommit how often positions are committed while polling; empty: only when the
 *     application says so
 */
public record GroupConfig(
        String groupId,
        String instanceId,
        String clientId,
        String assignor,
        Duration sessionTimeout,
        Duration rebalanceTimeout,
        Duration pollInterval,
        Optional<Duration> autoCommit) {

    private static final int SHORT = 200;

    public GroupConfig {
        if (groupId.isEmpty()) {
            throw new IllegalArgumentException("the group id must not be empty");
        }
        if (clientId.isEmpty()) {
            clientId = "consumer-" + shortened(groupId) + "-1";
        }
    }

    /** What names it for people has no more room than a group's name itself. */
    private static String shortened(String groupId) {
        return groupId.length() <= SHORT ? groupId : groupId.substring(0, SHORT);
    }

    /** As Kafka's defaults, but for a session of 10 s. */
    public static GroupConfig of(String groupId) {
        return new GroupConfig(
                groupId,
                "",
                "",
                "uniform",
                Duration.ofSeconds(10),
                Duration.ofSeconds(60),
                Duration.ofMinutes(5),
                Optional.of(Duration.ofSeconds(5)));
    }

    /** The same, committing only when the application says so. */
    public GroupConfig withoutAutoCommit() {
        return withAutoCommit(Optional.empty());
    }

    /** The same with another interval. */
    public GroupConfig withAutoCommit(Optional<Duration> every) {
        return new GroupConfig(
                groupId,
                instanceId,
                clientId,
                assignor,
                sessionTimeout,
                rebalanceTimeout,
                pollInterval,
                every);
    }

    /** The same for a static member. */
    public GroupConfig withInstanceId(String id) {
        return new GroupConfig(
                groupId,
                id,
                clientId,
                assignor,
                sessionTimeout,
                rebalanceTimeout,
                pollInterval,
                autoCommit);
    }

    /** The same with another session timeout. */
    public GroupConfig withSessionTimeout(Duration timeout) {
        return new GroupConfig(
                groupId,
                instanceId,
                clientId,
                assignor,
                timeout,
                rebalanceTimeout,
                pollInterval,
                autoCommit);
    }

    /** The same with another assignor. */
    public GroupConfig withAssignor(String name) {
        return new GroupConfig(
                groupId,
                instanceId,
                clientId,
                name,
                sessionTimeout,
                rebalanceTimeout,
                pollInterval,
                autoCommit);
    }

    /** A builder that starts from {@link #of}. */
    public static Builder builder(String groupId) {
        return of(groupId).toBuilder();
    }

    /** A builder that starts from these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Sets the components by name. One thread at a time. */
    public static final class Builder {

        private final String groupId;
        private String instanceId;
        private String clientId;
        private String assignor;
        private Duration sessionTimeout;
        private Duration rebalanceTimeout;
        private Duration pollInterval;
        private Optional<Duration> autoCommit;

        private Builder(GroupConfig from) {
            groupId = from.groupId;
            instanceId = from.instanceId;
            clientId = from.clientId;
            assignor = from.assignor;
            sessionTimeout = from.sessionTimeout;
            rebalanceTimeout = from.rebalanceTimeout;
            pollInterval = from.pollInterval;
            autoCommit = from.autoCommit;
        }

        /** {@code group.instance.id} */
        public Builder instanceId(String value) {
            instanceId = Objects.requireNonNull(value);
            return this;
        }

        /** {@code client.id} */
        public Builder clientId(String value) {
            clientId = Objects.requireNonNull(value);
            return this;
        }

        /** {@code group.remote.assignor} */
        public Builder assignor(String value) {
            assignor = Objects.requireNonNull(value);
            return this;
        }

        /** {@code session.timeout.ms} */
        public Builder sessionTimeout(Duration value) {
            sessionTimeout = positive("sessionTimeout", value);
            return this;
        }

        /** How long a member may take to give up revoked partitions. */
        public Builder rebalanceTimeout(Duration value) {
            rebalanceTimeout = positive("rebalanceTimeout", value);
            return this;
        }

        /** {@code max.poll.interval.ms} */
        public Builder pollInterval(Duration value) {
            pollInterval = positive("pollInterval", value);
            return this;
        }

        /** {@code auto.commit.interval.ms} */
        public Builder autoCommit(Duration value) {
            autoCommit = Optional.of(positive("autoCommit", value));
            return this;
        }

        /** {@code enable.auto.commit=false} */
        public Builder withoutAutoCommit() {
            autoCommit = Optional.empty();
            return this;
        }

        /** The settings so far. */
        public GroupConfig build() {
            return new GroupConfig(
                    groupId,
                    instanceId,
                    clientId,
                    assignor,
                    sessionTimeout,
                    rebalanceTimeout,
                    pollInterval,
                    autoCommit);
        }

        private static Duration positive(String name, Duration value) {
            if (value.isNegative() || value.isZero()) {
                throw new IllegalArgumentException(name + " is " + value + "; it must be positive");
            }
            return Waits.bounded(name, value);
        }
    }
}
