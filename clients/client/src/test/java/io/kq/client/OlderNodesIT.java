package io.kq.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.admin.TransactionFilter;
import io.kq.client.fake.FakeCluster;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.balance.BalanceCommand;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes that lack the transaction service are not reported as unreachable. */
class OlderNodesIT {

    @Test
    void transactionsNeedAnUpgrade() throws IOException {
        try (FakeCluster cluster = FakeCluster.start(2)) {
            ClientConfig config = ClientConfig.of(cluster.address(0) + "," + cluster.address(1));
            try (KqTransactionalProducer producer =
                            KqTransactionalProducer.open(
                                    config, ProducerConfig.defaults(), TransactionConfig.of("t"));
                    KqAdmin admin = KqAdmin.open(config)) {
                assertThatThrownBy(producer::initTransactions)
                        .satisfies(OlderNodesIT::needsUpgrade);
                assertThatThrownBy(admin.listTransactions(TransactionFilter.ALL)::join)
                        .cause()
                        .satisfies(OlderNodesIT::needsUpgrade);
            }
        }
    }

    @Test
    void aDeadBootstrapAddressDoesNotHideThatTheOtherNodesAreOlder() throws IOException {
        try (FakeCluster cluster = FakeCluster.start(2)) {
            ClientConfig config = ClientConfig.of(cluster.address(0) + "," + cluster.address(1));
            cluster.node(1).stop();
            try (KqAdmin admin = KqAdmin.open(config)) {
                assertThatThrownBy(admin.alterBalance(BalanceCommand.exclude(List.of(1)))::join)
                        .cause()
                        .satisfies(OlderNodesIT::needsUpgrade);
            }
        }
    }

    private static void needsUpgrade(Throwable failure) {
        assertThat(failure)
                .hasMessageContaining("older version of kq")
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        error -> assertThat(error.code()).isEqualTo(ErrorCode.UPGRADE_NEEDED));
    }
}
