package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.ClassicMembership;
import io.kq.kafka.shaded.common.message.LeaveGroupRequestData;
import io.kq.kafka.shaded.common.message.LeaveGroupResponseData;
import io.kq.kafka.shaded.common.message.LeaveGroupResponseData.MemberResponse;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.group.GroupError;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** LeaveGroup: a member leaves, or an administrator removes several (KIP-345). */
final class LeaveGroupHandler implements ApiHandler<LeaveGroupRequestData> {

    private static final int FIRST_BATCHED_VERSION = 3;

    private final ClassicMembership membership;

    LeaveGroupHandler(ClassicMembership membership) {
        this.membership = membership;
    }

    @Override
    public ServedApi<LeaveGroupRequestData> api() {
        return ServedApi.of(
                ApiKeys.LEAVE_GROUP, LeaveGroupRequestData.class, 0, 5, ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<LeaveGroupRequestData> request) {
        LeaveGroupRequestData body = request.body();
        boolean batched = request.version() >= FIRST_BATCHED_VERSION;
        List<MemberIdentity> members =
                batched
                        ? body.members().stream()
                                .map(one -> Fields.member(one.memberId(), one.groupInstanceId()))
                                .toList()
                        : List.of(Fields.member(body.memberId(), ""));
        return membership
                .leave(request.context(), body.groupId(), members)
                .thenApply(outcomes -> Reply.of(batched ? each(body, outcomes) : single(outcomes)));
    }

    private static LeaveGroupResponseData single(List<GroupError> outcomes) {
        return new LeaveGroupResponseData().setErrorCode(GroupErrors.of(outcomes.get(0)).code());
    }

    private static LeaveGroupResponseData each(
            LeaveGroupRequestData request, List<GroupError> outcomes) {
        LeaveGroupResponseData response = new LeaveGroupResponseData();
        for (int i = 0; i < outcomes.size(); i++) {
            LeaveGroupRequestData.MemberIdentity member = request.members().get(i);
            response.members()
                    .add(
                            new MemberResponse()
                                    .setMemberId(member.memberId())
                                    .setGroupInstanceId(member.groupInstanceId())
                                    .setErrorCode(GroupErrors.of(outcomes.get(i)).code()));
        }
        return response;
    }

    @Override
    public Reply rejected(
            KafkaRequest<LeaveGroupRequestData> request, RejectedException rejection) {
        return GroupErrors.reply(request, rejection);
    }
}
