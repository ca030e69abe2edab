package io.kq.broker.simulation;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.fetch.LocalRead;
import io.kq.broker.fetch.PartitionRead;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadOptions;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.simulation.Violation;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A consumer that fetches from any replica, and enters what it gets in the ledger. */
final class Reader {

    private final Cluster cluster;
    private final Ledger ledger;
    private long position;

    Reader(Cluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /** Reads the tail, where uncommitted records would show, and old offsets, during the faults. */
    void browse() {
        if (cluster.isFaulty()) {
            long end = ledger.end();
            position = cluster.chance(60) ? end : cluster.random.nextInt((int) end + 1);
            fetch(() -> cluster.within(150, this::browse));
        }
    }

    /** Reads every record from this offset on. */
    void scan(long offset) {
        position = offset;
        if (!isAtEnd()) {
            fetch(() -> cluster.within(20, () -> scan(position)));
        }
    }

    boolean isAtEnd() {
        return position >= ledger.end();
    }

    private void fetch(Runnable next) {
        long offset = position;
        cluster.await(
                cluster.wire.toBroker(
                        cluster.wire.clients,
                        cluster.random.nextInt(Cluster.NODES),
                        broker -> read(broker, offset)),
                read -> {
                    check(read);
                    next.run();
                },
                error -> next.run());
    }

    private CompletableFuture<PartitionRead> read(Broker broker, long offset) {
        FetchTarget target =
                new FetchTarget(
                        0,
                        ledger.topic.name(),
                        0,
                        offset,
                        FetchTarget.Form.PLAIN,
                        4 << 10,
                        null,
                        FetchTarget.NO_EPOCH,
                        FetchTarget.NO_EPOCH,
                        Isolation.READ_UNCOMMITTED,
                        new ReadOptions("rack" + broker.id, false, false));
        if (!(broker.reads.route(target) instanceof ReadReplica replica)) {
            return failedFuture(Wire.unreachable());
        }
        LocalRead local = new LocalRead(target, replica);
        boolean remote = local.isRemote();
        boolean follower = ledger.topic.in(broker.membership.image()).leader() != broker.id;
        return broker.reads
                .poll(List.of(local), target.bytesMax(), Duration.ofMillis(200))
                .thenApply(reads -> {
                    if (!reads.get(0).plain().isEmpty() && (remote || follower)) {
                        cluster.reached(
                                remote
                                        ? Milestone.READ_FROM_THE_TIER
                                        : Milestone.READ_FROM_A_FOLLOWER);
                    }
                    return reads.get(0);
                });
    }

    private void check(PartitionRead read) {
        RejectedException error = read.failure();
        cluster.trace(
                "read "
                        + ledger.topic
                        + " at "
                        + position
                        + ": "
                        + (error == null ? read.plain().size() + " records" : error.code()));
        for (BatchRecord record : read.plain()) {
            Violation.check(
                    record.offset() == position,
                    "lost record",
                    () -> ledger.topic + " skips from " + position + " to " + record.offset());
            ledger.saw(position++, Ledger.id(record));
        }
    }
}
