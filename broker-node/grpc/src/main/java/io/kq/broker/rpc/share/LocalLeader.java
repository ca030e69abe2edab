package io.kq.broker.rpc.share;

import io.kq.broker.partition.core.share.Receipt;
import io.kq.broker.request.share.AcquiredRecords;
import io.kq.broker.request.share.PlainShareFetch;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.protocol.rpc.RecordMessages;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.ReceiveResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** This node as a leader. */
record LocalLeader(PlainShareFetch fetches) implements ShareLeader {

    @Override
    public CompletableFuture<ReceiveResponse> acquire(Wanted wanted, int recordsMax, int bytesMax) {
        return CancellableCalls.map(
                fetches.fetch(
                        wanted.member(),
                        wanted.partitions(),
                        recordsMax,
                        bytesMax,
                        wanted.waitMax()),
                result -> toProto(wanted, result),
                unsent -> fetches.giveBack(wanted.member(), unsent));
    }

    private ReceiveResponse toProto(Wanted wanted, PlainShareFetch.Result result) {
        String groupId = wanted.member().groupId();
        ReceiveResponse.Builder response =
                ReceiveResponse.newBuilder()
                        .setLockDurationMs((int) result.lockDuration().toMillis());
        result.failure()
                .or(() ->
                        result.partitions().isEmpty()
                                ? fetches.shares().stall(groupId, wanted.partitions())
                                : Optional.empty())
                .ifPresent(failure -> response.setError(RejectionCodec.toProto(failure)));
        for (AcquiredRecords acquired : result.partitions()) {
            String topic =
                    fetches.shares().image().topicNames().get(acquired.partition().topicId());
            if (topic == null) {
                continue; // deleted meanwhile
            }
            int ownerId = fetches.shares().ownerId(groupId, acquired.partition());
            for (AcquiredRecords.Delivered one : acquired.records()) {
                response.addDeliveriesBuilder()
                        .setTopic(topic)
                        .setPartition(acquired.partition().partition())
                        .setRecord(RecordMessages.toProto(one.record()))
                        .setDeliveryCount(one.deliveryCount())
                        .setReceipt(Receipt.of(ownerId, one.deliveryCount()))
                        .setLogAppendTime(one.logAppendTime());
            }
        }
        return response.build();
    }

    @Override
    public CompletableFuture<Boolean> await(Wanted wanted) {
        Member member = wanted.member();
        return fetches.shares()
                .session(member)
                .awaitRecords(member.context(), wanted.partitions(), wanted.waitMax());
    }

    @Override
    public CompletableFuture<?> release(Member member) {
        fetches.shares().release(member);
        return CompletableFuture.completedFuture(null);
    }
}
