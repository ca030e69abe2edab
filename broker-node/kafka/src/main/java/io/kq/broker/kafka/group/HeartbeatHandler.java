package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.ClassicMembership;
import io.kq.kafka.shaded.common.message.HeartbeatRequestData;
import io.kq.kafka.shaded.common.message.HeartbeatResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletionStage;

/** Heartbeat: keeps a classic member's session alive, and tells it of a rebalance. */
final class HeartbeatHandler implements ApiHandler<HeartbeatRequestData> {

    private final ClassicMembership membership;

    HeartbeatHandler(ClassicMembership membership) {
        this.membership = membership;
    }

    @Override
    public ServedApi<HeartbeatRequestData> api() {
        return ServedApi.of(
                ApiKeys.HEARTBEAT, HeartbeatRequestData.class, 0, 4, ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<HeartbeatRequestData> request) {
        HeartbeatRequestData body = request.body();
        return membership
                .heartbeat(
                        request.context(),
                        body.groupId(),
                        Fields.member(body.memberId(), body.groupInstanceId()),
                        body.generationId())
                .thenApply(error ->
                        Reply.of(
                                new HeartbeatResponseData()
                                        .setErrorCode(GroupErrors.of(error).code())));
    }

    @Override
    public Reply rejected(KafkaRequest<HeartbeatRequestData> request, RejectedException rejection) {
        return GroupErrors.reply(request, rejection);
    }
}
