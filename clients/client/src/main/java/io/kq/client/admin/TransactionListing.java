package io.kq.client.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A transactional id, as its coordinator knows it.
 *
 * @param startedAt when its latest transaction was opened, by the coordinator's clock
 * @param coordinatorId -1 while the coordinator changes
 */
public record TransactionListing(
        String transactionalId,
        State state,
        long producerId,
        int producerEpoch,
        Duration timeout,
        Optional<Instant> startedAt,
        int coordinatorId) {

    /** The states of KIP-98. */
    public enum State {
        /** The producer has initialized, and has not opened a transaction since. */
        EMPTY("Empty"),
        ONGOING("Ongoing"),
        /** The commit is final, and markers are being written. */
        PREPARE_COMMIT("PrepareCommit"),
        /** The abort is final, and markers are being written. */
        PREPARE_ABORT("PrepareAbort"),
        COMPLETE_COMMIT("CompleteCommit"),
        COMPLETE_ABORT("CompleteAbort"),
        /** A state of a newer version. */
        UNKNOWN("Unknown");

        private final String kafkaName;

        State(String kafkaName) {
            this.kafkaName = kafkaName;
        }

        /** The name in Kafka's tools, such as {@code PrepareCommit}. */
        public String kafkaName() {
            return kafkaName;
        }

        /** Whether the transaction can block {@code read_committed} consumers. */
        public boolean isOpen() {
            return this == ONGOING || this == PREPARE_COMMIT || this == PREPARE_ABORT;
        }
    }
}
