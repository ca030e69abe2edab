package io.kq.broker.share;

import io.kq.protocol.acl.AclClient;
import java.util.Optional;

/**
 * The configs in effect for one share group. Immutable.
 *
 * @param heartbeatIntervalMillis at most a third of the session timeout
 * @param recordLocksMax the limit on the unfinished records of one partition
 * @param deadLetters empty if rejected and exhausted records are archived without a dead letter
 * @param deliveryDelayMillis -1: no record is delayed, whatever its headers say
 */
public record ShareGroupConfig(
        int sessionTimeoutMillis,
        int heartbeatIntervalMillis,
        int lockDurationMillis,
        int deliveryCountLimit,
        int recordLocksMax,
        boolean readCommitted,
        boolean renewEnabled,
        boolean fairDelivery,
        OffsetReset offsetReset,
        Backoff backoff,
        Optional<DeadLetters> deadLetters,
        long deliveryDelayMillis,
        boolean orderedByKey) {

    /**
     * The wait before a released or expired record is delivered again.
     *
     * @param maxMillis at least {@code initialMillis}
     */
    public record Backoff(Mode mode, long initialMillis, long maxMillis) {
        /** The values of {@code share.release.backoff.mode}. */
        public enum Mode {
            OFF,
            FIXED,
            EXPONENTIAL
        }
    }

    /**
     * The dead-letter topic, which receives the records that the group will not deliver again.
     *
     * @param copyRecord whether a dead letter has the record's key, value and headers
     * @param autoCreate whether a missing topic is created
     * @param requiredPrefix what this node requires the topic's name to start with
     * @param setBy only what this client may read is copied; empty: everything
     */
    public record DeadLetters(
            String topic,
            boolean copyRecord,
            boolean autoCreate,
            String requiredPrefix,
            Optional<AclClient> setBy) {}

    /** Whether it has a dead-letter topic, and its dead letters have a copy of their record. */
    boolean copiesDeadLetters() {
        return deadLetters.filter(DeadLetters::copyRecord).isPresent();
    }
}
