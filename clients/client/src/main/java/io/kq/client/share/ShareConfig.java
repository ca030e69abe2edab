package io.kq.client.share;

import io.kq.runtime.Waits;
import java.time.Duration;
import java.util.Set;

/**
 * The settings of a share consumer. The start offset, the lock duration, the delivery limit and the
 * dead-letter topic are configs of the group.
 *
 * @param topics the topics to subscribe to, which need not exist yet
 * @param recordsMax {@code max.poll.records}. All records of a poll must be acknowledged within the
 *     lock duration, and no other member can process them meanwhile
 * @param pollInterval {@code max.poll.interval.ms}: a consumer that neither polls, acknowledges nor
 *     renews for this long leaves its group until it polls again
 * @param autoRenew for how long after a poll the consumer automatically renews the locks of its
 *     unacknowledged records; zero disables this
 */
public record ShareConfig(
        String groupId,
        Set<String> topics,
        int recordsMax,
        Duration pollInterval,
        Duration autoRenew) {

    /** The most records that one poll can return. */
    public static final int RECORDS_LIMIT = 10_000;

    public ShareConfig {
        topics = Set.copyOf(topics);
        if (groupId.isEmpty()) {
            throw new IllegalArgumentException("The group id must not be empty.");
        }
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("A share consumer needs at least one topic.");
        }
        requireRecordsMax(recordsMax);
        pollInterval = Waits.bounded("pollInterval", pollInterval);
        if (pollInterval.isZero()) {
            throw new IllegalArgumentException("pollInterval is zero; it must be positive.");
        }
        autoRenew = Waits.bounded("autoRenew", autoRenew);
    }

    /**
     * Returns a config with up to 100 records per poll, a poll interval of 5 minutes, and no
     * automatic renewal.
     */
    public static ShareConfig of(String groupId, Set<String> topics) {
        return new ShareConfig(groupId, topics, 100, Duration.ofMinutes(5), Duration.ZERO);
    }

    /** Like {@link #of(String, Set)}, for one topic. */
    public static ShareConfig of(String groupId, String topic) {
        return of(groupId, Set.of(topic));
    }

    /** Returns a copy with another limit of records per poll. Use 1 for long jobs. */
    public ShareConfig withRecordsMax(int count) {
        return new ShareConfig(groupId, topics, count, pollInterval, autoRenew);
    }

    /** Returns a copy with another poll interval. */
    public ShareConfig withPollInterval(Duration interval) {
        return new ShareConfig(groupId, topics, recordsMax, interval, autoRenew);
    }

    /**
     * Returns a copy that renews locks automatically, so that a job can take up to {@code time}
     * whatever the lock duration is.
     */
    public ShareConfig withAutoRenew(Duration time) {
        return new ShareConfig(groupId, topics, recordsMax, pollInterval, time);
    }

    /** Throws IllegalArgumentException unless the count is from 1 to {@link #RECORDS_LIMIT}. */
    public static void requireRecordsMax(int count) {
        if (count < 1 || count > RECORDS_LIMIT) {
            throw new IllegalArgumentException(
                    "recordsMax is " + count + "; it must be from 1 to " + RECORDS_LIMIT + ".");
        }
    }
}
