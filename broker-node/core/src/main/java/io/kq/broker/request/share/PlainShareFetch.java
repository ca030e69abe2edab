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
 * A share fetch for clients that cannot decode record batches. Such a client receives exactly the
 * records that it has acquired. So the node acknowledges the gaps itself, and gives back the
 * records that exceed the size limit once they are decompressed. Thread-safe; never blocks.
 */
public record PlainShareFetch(ShareRequests shares, PartitionReads reads) {

    /**
     * The member on whose behalf a request runs.
     *
     * @param principal the client's principal, even if another node makes the call; empty if
     *     unknown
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
     * @param failure the error of the first partition that failed
     */
    public record Result(
            List<AcquiredRecords> partitions,
            Duration lockDuration,
            Optional<RejectedException> failure) {}

    /**
     * Acquires records from partitions that this node leads. Cancelling the result gives them back.
     *
     * @param bytesMax the limit on the decompressed records, which only the first record may exceed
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
        var _ =
                fetch.thenCompose(fetched -> unpack(member, fetched, bytesMax))
                        .whenComplete((unpacked, failure) -> {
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
        RequestContext internal = member.context().asInternal("share fetch");
        for (AcquiredRecords one : result.partitions()) {
            shares.giveBack(
                    internal, member.groupId(), member.memberId(), one.partition(), one.taken());
        }
    }

    private CompletableFuture<Result> unpack(
            Member member, ShareFetchResult fetched, int bytesMax) {
        if (fetched.reads().stream().allMatch(read -> read.failure() != null)) {
            return CompletableFuture.completedFuture(
                    new Result(List.of(), fetched.lockDuration(), failure(fetched)));
        }
        return reads.unpack(budget -> unpack(member, fetched, bytesMax, budget))
                .whenComplete((result, failure) -> {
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
        partitions.forEach(one -> handleUndelivered(member, one));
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

    private void handleUndelivered(Member member, AcquiredRecords one) {
        RequestContext internal = member.context().asInternal("share fetch");
        if (!one.left().isEmpty()) {
            shares.giveBack(
                    internal, member.groupId(), member.memberId(), one.partition(), one.left());
        }
        if (!one.gaps().isEmpty()) {
            List<Acknowledgement> gaps =
                    one.gaps().stream()
                            .map(gap ->
                                    new Acknowledgement(
                                            gap.firstOffset(),
                                            gap.lastOffset(),
                                            AcknowledgeType.GAP))
                            .toList();
            // If this fails, a later fetch acquires the gaps again.
            var _ =
                    shares.acknowledge(
                            internal,
                            member.groupId(),
                            member.memberId(),
                            Map.of(one.partition(), gaps));
        }
    }
}
