package io.kq.broker.kafka.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.ShareQueue;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.share.ShareRequests;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Collects the acknowledgements of one request. A malformed batch fails only its partition. */
final class RequestAcknowledgements {

    /** By Kafka's ids. */
    private static final List<AcknowledgeType> TYPES = List.of(AcknowledgeType.values());

    private final boolean renews;
    private final Map<TopicIdPartition, List<Acknowledgement>> byPartition = new TreeMap<>();
    private final Map<TopicIdPartition, RejectedException> malformed = new TreeMap<>();

    /** {@code renews}: whether the request announces renewals (KIP-1222). */
    RequestAcknowledgements(boolean renews) {
        this.renews = renews;
    }

    /** {@code types} has one element for the whole batch, or one for each offset. */
    void add(TopicIdPartition partition, long firstOffset, long lastOffset, List<Byte> types) {
        List<Acknowledgement> ranges =
                byPartition.computeIfAbsent(partition, id -> new ArrayList<>());
        if (types.isEmpty() || (types.size() > 1 && lastOffset - firstOffset != types.size() - 1)) {
            reject(
                    partition,
                    "The offsets "
                            + firstOffset
                            + " to "
                            + lastOffset
                            + " have "
                            + types.size()
                            + " acknowledge types.");
            return;
        }
        for (int start = 0, end = 1; start < types.size(); start = end++) {
            byte id = types.get(start);
            while (end < types.size() && types.get(end) == id) {
                end++;
            }
            if (id < 0
                    || id >= TYPES.size()
                    || (TYPES.get(id) == AcknowledgeType.RENEW && !renews)) {
                reject(partition, "The acknowledge type " + id + " is not valid in this request.");
                return;
            }
            if (ranges.size() == ShareQueue.UNFINISHED_MAX) {
                reject(
                        partition,
                        "A member holds at most "
                                + ShareQueue.UNFINISHED_MAX
                                + " records of a partition.");
                return;
            }
            long last = types.size() == 1 ? lastOffset : firstOffset + end - 1;
            ranges.add(new Acknowledgement(firstOffset + start, last, TYPES.get(id)));
        }
    }

    private void reject(TopicIdPartition partition, String message) {
        malformed.putIfAbsent(
                partition, new RejectedException(ErrorCode.INVALID_ARGUMENT, message));
    }

    boolean isEmpty() {
        return byPartition.isEmpty();
    }

    /** Applies them before it returns, and completes with the errors when they are stored. */
    CompletableFuture<Map<TopicIdPartition, RejectedException>> apply(
            ShareRequests shares, RequestContext context, String groupId, String memberId) {
        if (isEmpty()) {
            return completedFuture(Map.of());
        }
        byPartition.keySet().removeAll(malformed.keySet());
        return shares.acknowledge(context, groupId, memberId, byPartition)
                .thenApply(
                        errors -> {
                            malformed.putAll(errors);
                            return malformed;
                        });
    }
}
