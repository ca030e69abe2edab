package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.ClassicMembership;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupResponseData;
import io.kq.kafka.shaded.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.classic.JoinResponse;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** JoinGroup: responds when the group's next generation is formed. */
final class JoinGroupHandler implements ApiHandler<JoinGroupRequestData> {

    private static final int FIRST_VERSION_WITH_NULLABLE_PROTOCOL = 7;

    private final ClassicMembership membership;

    JoinGroupHandler(ClassicMembership membership) {
        this.membership = membership;
    }

    @Override
    public ServedApi<JoinGroupRequestData> api() {
        return ServedApi.of(
                ApiKeys.JOIN_GROUP, JoinGroupRequestData.class, 0, 9, ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<JoinGroupRequestData> request) {
        JoinGroupRequestData body = request.body();
        short version = request.version();
        int session = body.sessionTimeoutMs();
        ClassicMembership.Join join =
                new ClassicMembership.Join(
                        body.groupId(),
                        Fields.member(body.memberId(), body.groupInstanceId()),
                        body.protocolType(),
                        body.protocols().stream()
                                .map(one ->
                                        new ClassicMember.Protocol(
                                                one.name(), OpaqueBytes.of(one.metadata())))
                                .toList(),
                        new Timeouts(session, version == 0 ? session : body.rebalanceTimeoutMs()),
                        version,
                        Fields.orEmpty(body.reason()));
        CompletableFuture<Reply> reply =
                membership
                        .join(request.context(), join)
                        .thenApply(joined -> Reply.of(response(joined, version)));
        request.onCancel(() -> reply.complete(Reply.none()));
        return reply;
    }

    private static JoinGroupResponseData response(JoinResponse joined, short version) {
        JoinGroupResponseData response =
                new JoinGroupResponseData()
                        .setErrorCode(GroupErrors.of(joined.error()).code())
                        .setMemberId(joined.memberId())
                        .setGenerationId(joined.generation())
                        .setProtocolType(Fields.orNull(joined.protocolType()))
                        .setProtocolName(
                                version >= FIRST_VERSION_WITH_NULLABLE_PROTOCOL
                                                && joined.error() != GroupError.NONE
                                        ? null
                                        : joined.protocolName())
                        .setLeader(joined.leaderId())
                        .setSkipAssignment(joined.skipAssignment());
        for (JoinResponse.Member member : joined.members()) {
            response.members()
                    .add(
                            new JoinGroupResponseMember()
                                    .setMemberId(member.memberId())
                                    .setGroupInstanceId(Fields.orNull(member.instanceId()))
                                    .setMetadata(member.metadata().toArray()));
        }
        return response;
    }

    @Override
    public Reply rejected(KafkaRequest<JoinGroupRequestData> request, RejectedException rejection) {
        // The id is that of a share group.
        if (rejection.code() == ErrorCode.GROUP_NOT_FOUND) {
            return request.errorReply(Errors.INCONSISTENT_GROUP_PROTOCOL, rejection.getMessage());
        }
        Errors error = GroupErrors.of(rejection);
        if (error != Errors.INVALID_GROUP_ID && error != Errors.INVALID_SESSION_TIMEOUT) {
            return GroupErrors.reply(request, rejection);
        }
        // Kafka repeats the member id with these errors.
        return Reply.of(
                new JoinGroupResponseData()
                        .setErrorCode(error.code())
                        .setMemberId(request.body().memberId())
                        .setProtocolName(
                                request.version() >= FIRST_VERSION_WITH_NULLABLE_PROTOCOL
                                        ? null
                                        : ""));
    }
}
