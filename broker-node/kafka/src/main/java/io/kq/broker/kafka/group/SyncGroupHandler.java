package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.ClassicMembership;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.classic.SyncRequest;
import io.kq.metadata.classic.SyncResponse;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.protocol.RejectedException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** SyncGroup: responds with the member's assignment once the leader's is committed. */
final class SyncGroupHandler implements ApiHandler<SyncGroupRequestData> {

    private final ClassicMembership membership;

    SyncGroupHandler(ClassicMembership membership) {
        this.membership = membership;
    }

    @Override
    public ServedApi<SyncGroupRequestData> api() {
        return ServedApi.of(
                ApiKeys.SYNC_GROUP, SyncGroupRequestData.class, 0, 5, ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<SyncGroupRequestData> request) {
        SyncGroupRequestData body = request.body();
        Map<String, OpaqueBytes> assignments = new HashMap<>();
        body.assignments()
                .forEach(one -> assignments.put(one.memberId(), OpaqueBytes.of(one.assignment())));
        SyncRequest sync =
                new SyncRequest(
                        body.groupId(),
                        Fields.member(body.memberId(), body.groupInstanceId()),
                        body.generationId(),
                        Fields.orEmpty(body.protocolType()),
                        Fields.orEmpty(body.protocolName()),
                        assignments);
        CompletableFuture<Reply> reply =
                membership.sync(request.context(), sync).thenApply(SyncGroupHandler::reply);
        request.onCancel(() -> reply.complete(Reply.none()));
        return reply;
    }

    private static Reply reply(SyncResponse synced) {
        boolean failed = synced.error() != GroupError.NONE;
        return Reply.of(
                new SyncGroupResponseData()
                        .setErrorCode(GroupErrors.of(synced.error()).code())
                        .setProtocolType(failed ? null : synced.protocolType())
                        .setProtocolName(failed ? null : synced.protocolName())
                        .setAssignment(synced.assignment().toArray()));
    }

    @Override
    public Reply rejected(KafkaRequest<SyncGroupRequestData> request, RejectedException rejection) {
        return GroupErrors.reply(request, rejection);
    }
}
