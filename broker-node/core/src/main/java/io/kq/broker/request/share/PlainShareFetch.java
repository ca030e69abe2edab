package io.kq.broker.request.share;

import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.request.RequestContext;
import io.kq.broker.share.ShareRead;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.UnpackBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A share fetch for clients without a batch codec. They get exactly the records that they hold, so
 * the node acknowledges the gaps itself, and gives back what does not fit once it is decompressed.
 * Any thread; never blocks.
 */
public record PlainShareFetch(ShareRequests shares, PartitionReads reads) {

    /**
     * Who fetches.
     *
     * @param principal of the client, also if another node makes the call; empty: not known
     */
    public record Member(
            RequestContext context, String groupId, String memberId, String principal) {

        public Member(RequestContext context, String groupId, String memberId) {
            this(context, groupId, memberId, ShareRequests.principalOf(context));
        }
    }

    /**
     * What was acquired.
     *
     * @param failure of some partition
     */
    public record Result(
            List<AcquiredRecords> partitions,
            Duration lockDuration,
            Optional<RejectedException> failure) {}

    /**
     * Acquires records from partitions that this node leads. Cancelling the result gives them back.
     *
     * @param bytesMax of the decompressed records; exceeded only by the first
     * @throws RejectedException as {@link ShareRequests#session} and {@link ShareSession#fetch}
     */
    public CompletableFuture<Result> fetch(
            Member member,
            List<TopicIdPartition> partitions,
            int recordsMax,
            int bytesMax,
            Duration waitMax) {
        ShareFetchLimits limits =
                new ShareFetchLimits(recordsMax, true, 1, bytesMax, waitMax, false, false);
        CompletableFuture<ShareFetchResult> fetch =
                shares.session(member).fetch(member.context(), partitions, limits);
        CompletableFuture<Result> result = new CompletableFuture<>();
        var unusedCancellation = result.whenComplete((done, failure) -> fetch.cancel(false));
        var unused =
                fetch.thenCompose(fetched -> unpack(member, fetched, bytesMax))
                        .whenComplete(
                                (unpacked, failure) -> {
                                    if (failure != null) {
                                        result.completeExceptionally(failure);
                                    } else if (!result.complete(unpacked)) {
                                        giveBack(member, unpacked);
                                    }
                                });
        return result;
    }

    /** Undoes a fetch whose records were not sent. */
    public void giveBack(Member member, Result result) {
        RequestContext own = member.context().asInternal("share fetch");
        for (AcquiredRecords one : result.partitions()) {
            shares.giveBack(own, member.groupId(), member.memberId(), one.partition(), one.taken());
        }
    }

    private CompletableFuture<Result> unpack(
            Member member, ShareFetchResult fetched, int bytesMax) {
        if (fetched.reads().stream().allMatch(read -> read.failure() != null)) {
            return CompletableFuture.completedFuture(
                    new Result(List.of(), fetched.lockDuration(), failure(fetched)));
        }
        return reads.unpack(budget -> unpack(member, fetched, bytesMax, budget))
                .whenComplete(
                        (result, failure) -> {
                            if (failure != null) {
                                fetched.giveBack();
                            }
                        });
    }

    private Result unpack(
            Member member, ShareFetchResult fetched, int bytesMax, UnpackBudget budget) {
        List<AcquiredRecords> partitions = new ArrayList<>();
        long bytes = 0;
        for (ShareRead read : fetched.reads()) {
            AcquiredRecords one = AcquiredRecords.of(read, bytesMax - bytes, bytes == 0, budget);
            partitions.add(one);
            bytes += one.sizeBytes();
        }
        fetched.reads().forEach(read -> read.slice().close());
        partitions.forEach(one -> settleUndelivered(member, one));
        partitions.removeIf(one -> one.records().isEmpty());
        return new Result(partitions, fetched.lockDuration(), failure(fetched));
    }

    private static Optional<RejectedException> failure(ShareFetchResult fetched) {
        RejectedException found = null;
        for (ShareRead read : fetched.reads()) {
            found = found == null ? read.failure() : found;
        }
        return Optional.ofNullable(found);
    }

    private void settleUndelivered(Member member, AcquiredRecords one) {
        RequestContext own = member.context().asInternal("share fetch");
        if (!one.left().isEmpty()) {
            shares.giveBack(own, member.groupId(), member.memberId(), one.partition(), one.left());
        }
        if (!one.gaps().isEmpty()) {
            List<Acknowledgement> gaps =
                    one.gaps().stream()
                            .map(
                                    gap ->
                                            new Acknowledgement(
                                                    gap.firstOffset(),
                                                    gap.lastOffset(),
                                                    AcknowledgeType.GAP))
                            .toList();
            // If this fails, a later fetch acquires the gaps again.
            var unused =
                    shares.acknowledge(
                            own,
                            member.groupId(),
                            member.memberId(),
                            Map.of(one.partition(), gaps));
        }
    }
}
