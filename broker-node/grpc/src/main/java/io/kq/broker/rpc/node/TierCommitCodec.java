package io.kq.broker.rpc.node;

import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.BrokerRetention;
import io.kq.internal.v1.CommitTiersRequest;
import io.kq.internal.v1.CompactionEndedRecord;
import io.kq.internal.v1.TierChange;
import io.kq.internal.v1.TierPointerRecord;
import io.kq.internal.v1.TierStoreClaimedRecord;
import io.kq.internal.v1.TierTombstoneRecord;
import io.kq.metadata.codec.TierCodec;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.StaticRetention;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;

/** The commits of tiered storage, to protobuf and back. */
final class TierCommitCodec implements TierCommit.Visitor<TierChange.Builder> {

    private TierCommitCodec() {}

    static CommitTiersRequest toProto(CommitTiers operation) {
        CommitTiersRequest.Builder request =
                CommitTiersRequest.newBuilder().setBrokerId(operation.brokerId());
        operation
                .commits()
                .forEach(commit -> request.addCommits(commit.accept(new TierCommitCodec())));
        return request.build();
    }

    /**
     * The operation.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static CommitTiers fromProto(CommitTiersRequest request) {
        try {
            return new CommitTiers(
                    request.getBrokerId(),
                    request.getCommitsList().stream().map(TierCommitCodec::commit).toList());
        } catch (IllegalArgumentException e) {
            throw new RejectedException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
    }

    private static TierCommit commit(TierChange change) {
        return switch (change.getChangeCase()) {
            case ADVANCE_START ->
                    new TierCommit.AdvanceStart(
                            partition(change.getAdvanceStart()),
                            change.getLeaderEpoch(),
                            change.getAdvanceStart().getStartOffset());
            case PUBLISH ->
                    new TierCommit.Publish(
                            partition(change.getPublish()),
                            change.getLeaderEpoch(),
                            TierCodec.pointer(change.getPublish()));
            case CLAIM_STORE ->
                    new TierCommit.ClaimStore(
                            UuidBytes.parse(change.getClaimStore().getClaimId(), "claim_id"));
            case EMPTIED ->
                    new TierCommit.Emptied(
                            new TierId(
                                    UuidBytes.parse(change.getEmptied().getTopicId(), "topic_id"),
                                    change.getEmptied().getGeneration()));
            case EXPIRED_TOPIC_ID ->
                    new TierCommit.Expired(
                            UuidBytes.parse(change.getExpiredTopicId(), "expired_topic_id"));
            case COMPACTED ->
                    new TierCommit.Compacted(
                            UuidBytes.parse(change.getCompacted().getTopicId(), "topic_id"));
            case RETENTION ->
                    new TierCommit.RecordRetention(
                            new StaticRetention(
                                    change.getRetention().getRetentionMs(),
                                    change.getRetention().getRetentionBytes()));
            case CHANGE_NOT_SET -> throw new IllegalArgumentException("a commit has no change");
        };
    }

    private static TopicIdPartition partition(TierPointerRecord record) {
        return new TopicIdPartition(
                UuidBytes.parse(record.getTopicId(), "topic_id"), record.getPartition());
    }

    @Override
    public TierChange.Builder onAdvanceStart(TierCommit.AdvanceStart commit) {
        return TierChange.newBuilder()
                .setLeaderEpoch(commit.leaderEpoch())
                .setAdvanceStart(
                        TierCodec.encode(
                                commit.partition(), TierPointer.initial(0, commit.startOffset())));
    }

    @Override
    public TierChange.Builder onPublish(TierCommit.Publish commit) {
        return TierChange.newBuilder()
                .setLeaderEpoch(commit.leaderEpoch())
                .setPublish(TierCodec.encode(commit.partition(), commit.next()));
    }

    @Override
    public TierChange.Builder onClaimStore(TierCommit.ClaimStore commit) {
        return TierChange.newBuilder()
                .setClaimStore(
                        TierStoreClaimedRecord.newBuilder()
                                .setClaimId(UuidBytes.of(commit.claimId())));
    }

    @Override
    public TierChange.Builder onCompacted(TierCommit.Compacted commit) {
        return TierChange.newBuilder()
                .setCompacted(
                        CompactionEndedRecord.newBuilder()
                                .setTopicId(UuidBytes.of(commit.topicId())));
    }

    @Override
    public TierChange.Builder onExpired(TierCommit.Expired commit) {
        return TierChange.newBuilder().setExpiredTopicId(UuidBytes.of(commit.topicId()));
    }

    @Override
    public TierChange.Builder onEmptied(TierCommit.Emptied commit) {
        return TierChange.newBuilder()
                .setEmptied(
                        TierTombstoneRecord.newBuilder()
                                .setTopicId(UuidBytes.of(commit.tier().topicId()))
                                .setGeneration(commit.tier().generation()));
    }

    @Override
    public TierChange.Builder onRecordRetention(TierCommit.RecordRetention commit) {
        return TierChange.newBuilder()
                .setRetention(
                        BrokerRetention.newBuilder()
                                .setRetentionMs(commit.retention().millis())
                                .setRetentionBytes(commit.retention().bytes()));
    }
}
