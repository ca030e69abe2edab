package io.kq.client.group;

import io.kq.runtime.Waits;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The group settings of a consumer. Instances are immutable.
 *
 * @param groupId {@code group.id}
 * @param instanceId {@code group.instance.id}: a static member that returns within its session
 *     timeout keeps its partitions. Empty for a dynamic member
 * @param clientId a name for operators; if empty, {@code consumer-<group>-1}
 * @param assignor {@code uniform} or {@code range}; the group uses the one that most members
 *     request
 * @param sessionTimeout the coordinator removes a member that sends nothing for this long. A member
 *     whose connection breaks has one second to reconnect
 * @param rebalanceTimeout the coordinator removes a member that does not release revoked partitions
 *     within this time
 * @param pollInterval a member that does not poll for this long leaves the group until its next
 *     poll
 * @param autoCommit the interval at which {@code poll} commits the positions; empty to commit only
 *     manually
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

    /** Truncates the group id, because the client id that contains it has the same length limit. */
    private static String shortened(String groupId) {
        return groupId.length() <= SHORT ? groupId : groupId.substring(0, SHORT);
    }

    /**
     * Returns a config with the uniform assignor, a session timeout of 10 s, a rebalance timeout of
     * 60 s, a poll interval of 5 minutes, and auto-commit every 5 s.
     */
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

    /** Returns a copy with auto-commit disabled. */
    public GroupConfig withoutAutoCommit() {
        return withAutoCommit(Optional.empty());
    }

    /** Returns a copy with another auto-commit interval. An empty one disables auto-commit. */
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

    /** Returns a copy for a static member with this instance id. */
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

    /** Returns a copy with another session timeout. */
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

    /** Returns a copy with another assignor. */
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

    /** Builds a {@link GroupConfig}. Not thread-safe. */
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

        /** How long a member may take to release revoked partitions. */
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

        /** Builds the config. */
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
