package io.kq.broker.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.shard.TransactionRecord;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The gauges of a coordinator that has one open transaction. */
class TransactionMetricsTest {

    @Test
    void showsTheStateAgeAndSizeOfTheCoordinatedTransactions() {
        SampleNode node = new SampleNode(SampleNode.ID);
        long startedAtMillis = node.sources().clock().epochMillis() - 90_000;
        TransactionStatus open =
                new TransactionStatus(
                        TransactionState.ONGOING,
                        ProducerEpoch.first(1),
                        Optional.empty(),
                        new TransactionKey(1, 1),
                        (short) 0,
                        600_000,
                        startedAtMillis,
                        startedAtMillis);
        MeterSources sources =
                node.with(new TransactionRecord.TransactionChanged("t", open)).sources();

        assertThat(ExpositionText.parse(new NodeMetrics(sources, 10).text()).samples())
                .containsEntry("kq_transaction_ids{state=\"ongoing\"}", 1.0)
                .containsEntry("kq_transaction_ids{state=\"empty\"}", 0.0)
                .containsEntry("kq_transaction_oldest_seconds", 90.0)
                .containsEntry("kq_transaction_memory_bytes", 322.0)
                .containsEntry("kq_transaction_commits_total", 0.0);
    }
}
