package io.kq.broker.rpc.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRoute;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.Offer;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.rpc.ProduceFrame;
import io.kq.v1.Records;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes the batches of one call to their leaders: checks what only the edge can check, appends what
 * this node leads, passes on the rest. On the call's event loop only.
 */
final class BatchIntake {

    private final LogRooms rooms;
    private final CallOrigin origin;
    private final Turn turn;
    private final Map<TopicPartition, ProduceLane> lanes = new HashMap<>();
    private final Map<Integer, ProduceForward> forwards = new HashMap<>();

    private final Run run = new Run();

    // Appended here in this turn, and not told to the traffic yet.
    private int batches;
    private long records;
    private long bytes;

    BatchIntake(LogRooms rooms, CallOrigin origin) {
        this.rooms = rooms;
        this.origin = origin;
        this.turn = new Turn(rooms.clock());
    }

    /** Samples the time. */
    void begin() {
        turn.begin();
    }

    /** When the batches of this turn came; monotonic. */
    long arrivedNanos() {
        return turn.nowNanos();
    }

    /** Takes a batch; {@code pending} gets its outcome. Its bytes must stay until {@link #end}. */
    void take(ProduceFrame.Entry entry, PendingBatch pending) {
        try {
            route(entry, pending);
        } catch (RejectedException reason) {
            standIfKnown(entry, pending);
            pending.fail(reason);
        }
    }

    /** A refusal keeps its place behind what went to that partition before. */
    private void standIfKnown(ProduceFrame.Entry entry, PendingBatch pending) {
        if (pending.lane() == null && entry.partition() >= 0) {
            ProduceLane lane = lanes.get(new TopicPartition(entry.topic(), entry.partition()));
            if (lane != null) {
                pending.stand(lane);
            }
        }
    }

    private void route(ProduceFrame.Entry entry, PendingBatch pending) {
        check(entry);
        if (entry.partition() < 0) {
            throw invalid("partition is negative: " + entry.partition());
        }
        TopicPartition partition = new TopicPartition(entry.topic(), entry.partition());
        ProduceLane lane = lanes.get(partition);
        if (lane != null && lane.leads(entry.topicId())) {
            lane.permit().require();
            append(entry, pending, lane, lane.leader());
            return;
        }
        PartitionRoute route =
                rooms.route(origin, entry.topic(), entry.partition(), entry.topicId());
        if (lane == null) {
            lane = new ProduceLane(origin.access().permit(ResourceType.TOPIC, entry.topic()));
            lanes.put(partition, lane);
        }
        if (route instanceof PartitionLeader leader) {
            lane.setLeader(leader);
            append(entry, pending, lane, leader);
        } else {
            forward(entry, pending, lane, (RemoteLeader) route);
        }
    }

    private void append(
            ProduceFrame.Entry entry,
            PendingBatch pending,
            ProduceLane lane,
            PartitionLeader leader) {
        Acks acks = acks(entry);
        pending.stand(lane);
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(entry.timeoutMillis());
        run.add(
                leader,
                new Offer(batch(entry), acks, timeoutNanos, acks == Acks.NONE ? null : pending),
                pending);
    }

    /**
     * Batches for one leader that stand next to each other in a request. They wait for the end of
     * that, so that they reach the file by one write (ADR 37).
     */
    private final class Run {

        /** Each refusal has all behind it offered again: that must stay cheap. */
        private static final int BATCHES_MAX = 16;

        private final List<Offer> offers = new ArrayList<>();
        private final List<PendingBatch> pendings = new ArrayList<>();
        private @Nullable PartitionLeader leader;

        void add(PartitionLeader to, Offer offer, PendingBatch pending) {
            if (to != leader || offers.size() == BATCHES_MAX || !offer.isLike(offers.get(0))) {
                append();
            }
            leader = to;
            offers.add(offer);
            pendings.add(pending);
        }

        /** Leaves it empty. */
        void append() {
            PartitionLeader to = leader;
            leader = null;
            try {
                int done = 0;
                while (to != null && done < offers.size()) {
                    done += appendFrom(done, to);
                }
            } finally {
                offers.clear();
                pendings.clear();
            }
        }

        /** How many it has dealt with. */
        private int appendFrom(int first, PartitionLeader to) {
            int count;
            try {
                count = to.append(first == 0 ? offers : offers.subList(first, offers.size()), turn);
            } catch (RejectedException reason) {
                // After a torn write any of them may be in the log. Offered again, they would meet
                // a log that takes nothing, and be told for certain that they are not.
                int end = reason.definite() ? first + 1 : pendings.size();
                pendings.subList(first, end).forEach(pending -> pending.fail(reason));
                return end - first;
            }
            for (int i = first; i < first + count; i++) {
                appended(to, offers.get(i), pendings.get(i));
            }
            return count;
        }
    }

    private void appended(PartitionLeader leader, Offer offer, PendingBatch pending) {
        BatchBytes batch = offer.batch();
        batches++;
        records += batch.header().recordCount();
        bytes += batch.sizeBytes();
        rooms.traffic()
                .topic(leader.partition().topic())
                .produced(batch.header().recordCount(), batch.sizeBytes());
        if (offer.wanted() == Acks.NONE) {
            pending.dismiss();
        }
    }

    private BatchBytes batch(ProduceFrame.Entry entry) {
        BatchBytes packed = entry.packed();
        return packed == null ? PlainRecords.pack(plain(entry), turn.nowMillis()) : packed;
    }

    private void forward(
            ProduceFrame.Entry entry, PendingBatch pending, ProduceLane lane, RemoteLeader remote) {
        if (!rooms.mayForward(origin)) {
            throw remote.notLeader();
        }
        run.append();
        pending.stand(lane);
        ProduceForward forward = forwards.get(remote.nodeId());
        if (forward == null || !forward.add(entry, pending)) {
            forward = ProduceForward.open(rooms, origin, remote);
            forwards.put(remote.nodeId(), forward);
            if (!forward.add(entry, pending)) {
                throw forward.neverSent();
            }
        }
    }

    private static void check(ProduceFrame.Entry entry) {
        if (entry.problem() != null) {
            throw entry.problem();
        }
        BatchBytes packed = entry.packed();
        boolean idempotent = packed == null && plain(entry).hasProducerId();
        if (packed != null) {
            RecordBatchHeader header = packed.header();
            if (header.isControl()) {
                throw invalid("clients cannot write control batches");
            }
            if (header.isTransactional()) {
                throw new RejectedException(
                        ErrorCode.UNSUPPORTED, "transactions are not supported yet");
            }
            idempotent = header.isIdempotent();
        }
        if (idempotent && acks(entry) != Acks.ALL) {
            throw invalid("an idempotent producer needs acks=all");
        }
    }

    private static Records plain(ProduceFrame.Entry entry) {
        Records plain = entry.plain();
        if (plain == null) {
            throw invalid("a batch must have either plain or packed records");
        }
        return plain;
    }

    static Acks acks(ProduceFrame.Entry entry) {
        return switch (entry.acks()) {
            case ACKS_NONE -> Acks.NONE;
            case ACKS_LEADER -> Acks.LEADER;
            case ACKS_ALL, ACKS_UNSPECIFIED, UNRECOGNIZED -> Acks.ALL;
        };
    }

    private static RejectedException invalid(String what) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, what);
    }

    /** Appends what is left, sends what was answered and passed on, and wakes readers. */
    void end() {
        try {
            run.append();
        } finally {
            endTurn();
        }
    }

    private void endTurn() {
        for (ProduceForward forward : forwards.values()) {
            forward.flush();
        }
        if (batches > 0) {
            rooms.traffic().produced(batches, records, bytes);
            batches = 0;
            records = 0;
            bytes = 0;
        }
        turn.end();
    }

    /** No more batches come; what was passed on is still answered. */
    void complete() {
        forwards.values().forEach(ProduceForward::complete);
    }

    /** Nobody waits any more. */
    void cancel() {
        forwards.values().forEach(ProduceForward::cancel);
    }
}
