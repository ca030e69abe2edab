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

/**
 * The node-wide dependencies that the operations of this package share.
 *
 * @param gate validates produced batches against their topic's schema rules, and provides the
 *     worker threads for slow checks
 */
record LogResources(
        PartitionRegistry registry,
        MetadataSource metadata,
        PartitionReads reads,
        LogTraffic traffic,
        Clock clock,
        SchemaGate gate) {

    /**
     * Runs the slow checks that precede the append of a validated batch. It first applies the
     * topic's schema rules. It then waits until the components that protect records from retention,
     * such as share groups, have stored what they need to protect this batch. Call it on a worker
     * thread.
     *
     * @return completes on a worker thread when the batch may be appended, or fails with its
     *     rejection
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
     * Checks that {@code metadata.version} allows transactions. Below that version the cluster may
     * have nodes of an older release. Such a node would replicate transactional batches without
     * tracking them, and would append forwarded plain records outside their transaction.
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
