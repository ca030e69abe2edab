package io.kq.broker.request.log;

import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.partition.LogHolds;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.LogTraffic;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.Clock;
import java.util.concurrent.CompletableFuture;

/** The node-wide dependencies that the operations of this package share. */
record LogResources(
        PartitionRegistry registry,
        MetadataSource metadata,
        PartitionReads reads,
        LogTraffic traffic,
        Clock clock,
        SchemaGate gate) {

    /**
     * Completes on a worker once the schema rules and the holders allow the append of a validated
     * batch. Call it on a worker.
     */
    CompletableFuture<?> admit(PartitionLeader leader, BatchBytes batch) {
        LogHolds holds = leader.reads().holds();
        CompletableFuture<?> checked = gate.admit(leader, batch);
        return holds.isPrepared(leader, batch)
                ? checked
                : checked.thenCompose(valid -> holds.prepare(leader))
                        .thenRunAsync(() -> {}, gate::execute);
    }

    /**
     * Checks that {@code metadata.version} allows transactions. An older node would replicate
     * transactional batches without tracking them, and would append forwarded plain records outside
     * their transaction.
     *
     * @throws RejectedException UPGRADE_NEEDED
     */
    void requireTransactions() {
        if (!metadata.image().cluster().supports(Capability.TRANSACTIONS)) {
            throw new RejectedException(
                    ErrorCode.UPGRADE_NEEDED,
                    "transactions need metadata version "
                            + Capability.TRANSACTIONS.level()
                            + "; run 'kq cluster upgrade'");
        }
    }
}
