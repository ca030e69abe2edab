package io.kq.broker.rpc.log;

import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.request.log.Append;
import io.kq.broker.request.log.BatchAppender;
import io.kq.broker.request.log.ProduceRoute;
import io.kq.broker.request.log.ProduceRules;
import io.kq.broker.request.log.TransactionClaim;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.rpc.ProduceFrame;
import io.kq.v1.Records;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Takes the batches of one call to their leaders: decodes them, hands those that this node leads to
 * the request layer, and forwards the rest. On the call's event loop only.
 */
final class BatchIntake {

    private final LogServiceContext serviceContext;
    private final CallOrigin origin;
    private final BatchAppender appender;
    private final Map<TopicPartition, ProduceLane> lanes = new HashMap<>();
    private final Map<Integer, ProduceForward> forwards = new HashMap<>();

    BatchIntake(LogServiceContext serviceContext, CallOrigin origin) {
        this.serviceContext = serviceContext;
        this.origin = origin;
        this.appender = serviceContext.operations().appender();
    }

    /** Samples the time. */
    void begin() {
        appender.begin();
    }

    /** When the batches of this turn came; monotonic. */
    long arrivedNanos() {
        return appender.nowNanos();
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
        ProduceRoute route =
                lane != null
                        ? lane.route()
                        : serviceContext.operations().produceRoute(origin.context(), partition);
        TransactionClaim transaction =
                isTransactional(entry) ? route.authorize(entry.transactionalId()) : null;
        Optional<RemoteLeader> remote = route.resolve(entry.topicId());
        if (lane == null) {
            lane = new ProduceLane(route);
            lanes.put(partition, lane);
        }
        if (remote.isPresent()) {
            forward(entry, pending, lane, remote.get());
            return;
        }
        pending.stand(lane);
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(entry.timeoutMillis());
        appender.add(
                route, new Append(batch(entry), acks(entry), timeoutNanos, pending, transaction));
    }

    private BatchBytes batch(ProduceFrame.Entry entry) {
        BatchBytes packed = entry.packed();
        return packed == null
                ? PlainRecords.pack(plain(entry), isTransactional(entry), appender.nowMillis())
                : packed;
    }

    private void forward(
            ProduceFrame.Entry entry, PendingBatch pending, ProduceLane lane, RemoteLeader remote) {
        if (!serviceContext.mayForward(origin)) {
            throw remote.notLeader();
        }
        appender.flush();
        pending.stand(lane);
        ProduceForward forward = forwards.get(remote.nodeId());
        if (forward == null || !forward.add(entry, pending)) {
            forward = ProduceForward.open(serviceContext, origin, remote);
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
        if (packed != null) {
            ProduceRules.GRPC.check(packed.header(), acks(entry), isTransactional(entry));
        } else if (plain(entry).hasProducerId()) {
            ProduceRules.GRPC.checkIdempotent(acks(entry));
        } else if (isTransactional(entry)) {
            throw invalid("records with a transactional id need a producer id and epoch");
        }
    }

    private static boolean isTransactional(ProduceFrame.Entry entry) {
        return !entry.transactionalId().isEmpty();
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
            appender.flush();
        } finally {
            forwards.values().forEach(ProduceForward::flush);
            appender.end();
        }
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
