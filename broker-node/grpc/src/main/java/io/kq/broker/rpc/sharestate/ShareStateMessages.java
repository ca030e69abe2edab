package io.kq.broker.rpc.sharestate;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.UnsentRecords;
import io.kq.broker.share.codec.DeferredCodec;
import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.codec.StateCodec;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateCommand;
import io.kq.internal.v1.DescribeSharePartitionsResponse;
import io.kq.internal.v1.ReturnUnsentRecordsRequest;
import io.kq.internal.v1.ShareStateCommand;
import io.kq.internal.v1.ShareStateResult;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;

/** Translates the messages of {@code share_state.proto}. */
final class ShareStateMessages {

    private ShareStateMessages() {}

    static ShareStateCommand toProto(StateCommand command) {
        ShareStateCommand.Kind kind =
                switch (command.kind()) {
                    case READ -> ShareStateCommand.Kind.KIND_READ;
                    case CLAIM -> ShareStateCommand.Kind.KIND_CLAIM;
                    case READ_PAGES -> ShareStateCommand.Kind.KIND_READ_PAGES;
                    case WRITE -> ShareStateCommand.Kind.KIND_WRITE;
                    case DELETE -> ShareStateCommand.Kind.KIND_DELETE;
                };
        return ShareStateCommand.newBuilder()
                .setKind(kind)
                .setFirstPage(command.firstPage())
                .setKey(command.key().text())
                .setState(StateCodec.toProto(command.state()))
                .build();
    }

    static StateCommand command(ShareStateCommand proto) {
        StateCommand.Kind kind =
                switch (proto.getKind()) {
                    case KIND_READ -> StateCommand.Kind.READ;
                    case KIND_CLAIM -> StateCommand.Kind.CLAIM;
                    case KIND_READ_PAGES -> StateCommand.Kind.READ_PAGES;
                    case KIND_WRITE -> StateCommand.Kind.WRITE;
                    case KIND_DELETE -> StateCommand.Kind.DELETE;
                    case KIND_UNSPECIFIED, UNRECOGNIZED ->
                            throw new RejectedException(
                                    ErrorCode.UNSUPPORTED,
                                    "This node does not know the share state command.");
                };
        return new StateCommand(
                kind,
                ShareKey.parse(proto.getKey()),
                StateCodec.fromProto(proto.getState()),
                proto.getFirstPage());
    }

    static ShareStateResult toProto(StateCommand.Result result) {
        RejectedException failure = result.failure();
        return failure == null
                ? ShareStateResult.newBuilder().setState(StateCodec.toProto(result.state())).build()
                : ShareStateResult.newBuilder().setError(RejectionCodec.toProto(failure)).build();
    }

    static ReturnUnsentRecordsRequest request(UnsentRecords unsent) {
        ReturnUnsentRecordsRequest.Builder proto =
                ReturnUnsentRecordsRequest.newBuilder()
                        .setKey(unsent.key().text())
                        .setLeaderEpoch(unsent.leaderEpoch())
                        .setMemberId(unsent.memberId());
        for (AcquiredRange range : unsent.ranges()) {
            proto.addRangesBuilder()
                    .setFirstOffset(range.firstOffset())
                    .setLastOffset(range.lastOffset())
                    .setDeliveryCount(range.deliveryCount());
        }
        return proto.build();
    }

    static UnsentRecords unsent(ReturnUnsentRecordsRequest proto) {
        return new UnsentRecords(
                ShareKey.parse(proto.getKey()),
                proto.getLeaderEpoch(),
                proto.getMemberId(),
                proto.getRangesList().stream()
                        .map(one ->
                                new AcquiredRange(
                                        one.getFirstOffset(),
                                        one.getLastOffset(),
                                        one.getDeliveryCount()))
                        .toList());
    }

    static StateCommand.Result result(ShareStateResult proto) {
        return new StateCommand.Result(
                StateCodec.fromProto(proto.getState()),
                proto.hasError() ? RejectionCodec.fromProto(proto.getError()) : null);
    }

    static DescribeSharePartitionsResponse.Partition toProto(ShareDescription description) {
        DescribeSharePartitionsResponse.Partition.Builder proto =
                DescribeSharePartitionsResponse.Partition.newBuilder();
        ShareBacklog known = description.backlog();
        if (known == null) {
            return proto.setError(RejectionCodec.toProto(requireNonNull(description.failure())))
                    .build();
        }
        return proto.setStartOffset(known.startOffset())
                .setEndOffset(known.endOffset())
                .setLeaderEpoch(known.leaderEpoch())
                .setBacklog(known.backlog())
                .setAcquired(known.acquired())
                .setWaiting(known.waiting())
                .setArchiving(known.archiving())
                .setDeferred(DeferredCodec.toProto(known.deferred(), true))
                .setTotals(SnapshotCodec.toProto(known.totals()))
                .build();
    }

    static ShareDescription description(DescribeSharePartitionsResponse.Partition proto) {
        if (proto.hasError()) {
            return ShareDescription.failed(RejectionCodec.fromProto(proto.getError()));
        }
        return ShareDescription.of(
                new ShareBacklog(
                        proto.getStartOffset(),
                        proto.getEndOffset(),
                        proto.getLeaderEpoch(),
                        proto.getBacklog(),
                        proto.getAcquired(),
                        proto.getWaiting(),
                        proto.getArchiving(),
                        SnapshotCodec.fromProto(proto.getTotals()),
                        -1,
                        DeferredCodec.fromProto(proto.getDeferred())));
    }
}
