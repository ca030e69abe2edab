package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupAdmin;
import io.kq.kafka.shaded.common.message.DeleteGroupsRequestData;
import io.kq.kafka.shaded.common.message.DeleteGroupsResponseData;
import io.kq.kafka.shaded.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.concurrent.CompletionStage;

/** DeleteGroups: removes groups that have no members, with their offsets. */
final class DeleteGroupsHandler implements ApiHandler<DeleteGroupsRequestData> {

    private final GroupAdmin admin;

    DeleteGroupsHandler(GroupAdmin admin) {
        this.admin = admin;
    }

    @Override
    public ServedApi<DeleteGroupsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DELETE_GROUPS,
                DeleteGroupsRequestData.class,
                0,
                3,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DeleteGroupsRequestData> request) {
        return Items.each(
                        request.body().groupsNames().stream().distinct().toList(),
                        id ->
                                admin.delete(request.context(), id)
                                        .thenApply(deleted -> result(id, Errors.NONE)),
                        (id, rejection) ->
                                result(id, GroupErrors.of(rejection))
                                        .setErrorMessage(rejection.getMessage()))
                .thenApply(results -> {
                    DeleteGroupsResponseData response = new DeleteGroupsResponseData();
                    response.results().addAll(results);
                    return Reply.of(response);
                });
    }

    private static DeletableGroupResult result(String id, Errors error) {
        return new DeletableGroupResult().setGroupId(id).setErrorCode(error.code());
    }
}
