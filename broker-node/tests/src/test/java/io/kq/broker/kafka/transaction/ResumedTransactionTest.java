package io.kq.broker.kafka.transaction;

import static io.kq.kafka.shaded.common.protocol.Errors.INVALID_TXN_STATE;
import static io.kq.kafka.shaded.common.protocol.Errors.PRODUCER_FENCED;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.TransactionMessages;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Flink stores a transaction's producer id and epoch in a checkpoint. After a restart it commits
 * from a producer that was never initialized, and so sends EndTxn v4 whatever the first one used.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ResumedTransactionTest {

    private static final int WITH_EPOCH_BUMP = 5;
    private static final int RESUMED = 4;

    private final TransactionNode node = new TransactionNode();
    private final TransactionWire wire = node.wire();

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void commitsAnOpenTransactionAndMayRepeatThat() {
        TransactionMessages checkpointed = wire.open("open");

        wire.succeed(checkpointed.end(true), RESUMED);

        wire.awaitState(checkpointed, "CompleteCommit");
        wire.succeed(checkpointed.end(true), RESUMED);
    }

    @Test
    void repeatsACommitThatHasBumpedTheEpoch() {
        TransactionMessages checkpointed = wire.open("committed");
        wire.succeed(checkpointed.end(true), WITH_EPOCH_BUMP);
        wire.awaitState(checkpointed, "CompleteCommit");

        wire.succeed(checkpointed.end(true), RESUMED);

        wire.fail(checkpointed.end(false), RESUMED, INVALID_TXN_STATE);
        wire.fail(checkpointed.addPartitions("a"), 3, PRODUCER_FENCED);
    }

    @Test
    void cannotCommitAnAbortedTransaction() {
        TransactionMessages checkpointed = wire.open("aborted");
        wire.succeed(checkpointed.end(false), WITH_EPOCH_BUMP);

        wire.fail(checkpointed.end(true), RESUMED, INVALID_TXN_STATE);
    }

    @Test
    void cannotEndALaterTransactionOfTheId() {
        TransactionMessages checkpointed = wire.open("reused");
        wire.succeed(checkpointed.end(true), WITH_EPOCH_BUMP);
        TransactionMessages next =
                new TransactionMessages(
                        "reused", checkpointed.producerId(), (short) (checkpointed.epoch() + 1));
        wire.succeed(next.addPartitions("a"), 3);

        wire.fail(checkpointed.end(true), RESUMED, PRODUCER_FENCED);

        assertThat(wire.describe(next).transactionState()).isEqualTo("Ongoing");
    }

    /** Flink aborts what it left open by initializing its ids in order, until one has epoch 0. */
    @Test
    void onlyAnUnusedIdStartsAtEpochZero() {
        assertThat(wire.open("probed").epoch()).isZero();
        assertThat(wire.init("probed").epoch()).isPositive();
    }
}
