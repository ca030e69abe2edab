package io.kq.broker.kafka.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.ShareQueue;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.request.share.ShareSession;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What ShareFetch and ShareAcknowledge have in common: a member, its partitions and their
 * acknowledgements. A malformed batch fails only its partition. Event loop only.
 */
final class MemberRequest {

    // The session epochs with a special meaning.
    static final int OPEN = 0;
    static final int CLOSE = -1;

    /** A request's session, or else its error. */
    record Step(@Nullable ShareSession session, Errors error) {}

    /** By Kafka's ids. */
    private static final List<AcknowledgeType> TYPES = List.of(AcknowledgeType.values());

    private final ShareRequests shares;
    private final KafkaRequest<?> request;
    private final String groupId;
    private final String memberId;
    private final boolean renews;
    private final List<TopicIdPartition> named = new ArrayList<>();
    private final Map<TopicIdPartition, List<Acknowledgement>> byPartition = new TreeMap<>();
    private final Map<TopicIdPartition, RejectedException> malformed = new TreeMap<>();

    /**
     * Authorizes the member.
     *
     * @param renews whether the request announces renewals (KIP-1222)
     */
    MemberRequest(
            ShareRequests shares,
            KafkaRequest<?> request,
            @Nullable String groupId,
            @Nullable String memberId,
            boolean renews) {
        this.shares = shares;
        this.request = request;
        this.groupId = ShareFields.id(groupId);
        this.memberId = ShareFields.id(memberId);
        this.renews = renews;
        shares.authorize(request.context(), this.groupId, this.memberId);
    }

    /** Adds a partition to {@link #named}. */
    TopicIdPartition name(Uuid topicId, int index) {
        TopicIdPartition id = ShareFields.partition(topicId, index);
        named.add(id);
        return id;
    }

    /** In the request's order. Throws INVALID_ARGUMENT if they are too many. */
    List<TopicIdPartition> named() {
        LogOperations.requireFewPartitions(named.size());
        return named;
    }

    /** The member's session, whichever connection opened it, if this is its next epoch. */
    Step advance(int epoch) {
        if (epoch == OPEN) {
            return new Step(null, Errors.INVALID_SHARE_SESSION_EPOCH);
        }
        ShareSession session = shares.find(request.context(), groupId, memberId).orElse(null);
        if (session == null) {
            return new Step(null, Errors.SHARE_SESSION_NOT_FOUND);
        }
        return epoch == CLOSE || session.advanceEpoch(epoch)
                ? new Step(session, Errors.NONE)
                : new Step(null, Errors.INVALID_SHARE_SESSION_EPOCH);
    }

    /** A new session. */
    Step open() {
        if (!byPartition.isEmpty()) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "A request that opens a share session cannot acknowledge records.");
        }
        return new Step(shares.open(request.context(), groupId, memberId), Errors.NONE);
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

    /**
     * Applies the batches before it returns, and completes with the errors once they are stored.
     */
    CompletableFuture<Map<TopicIdPartition, RejectedException>> acknowledge() {
        if (byPartition.isEmpty()) {
            return completedFuture(Map.of());
        }
        byPartition.keySet().removeAll(malformed.keySet());
        return shares.acknowledge(request.context(), groupId, memberId, byPartition)
                .thenApply(errors -> {
                    malformed.putAll(errors);
                    return malformed;
                });
    }
}
