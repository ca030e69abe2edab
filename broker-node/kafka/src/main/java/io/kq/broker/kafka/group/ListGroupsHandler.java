package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupLists;
import io.kq.broker.request.group.ListedGroup;
import io.kq.kafka.shaded.common.message.ListGroupsRequestData;
import io.kq.kafka.shaded.common.message.ListGroupsResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** ListGroups: this broker's part of the list. Clients ask every broker and merge the parts. */
final class ListGroupsHandler implements ApiHandler<ListGroupsRequestData> {

    private final GroupLists lists;

    ListGroupsHandler(GroupLists lists) {
        this.lists = lists;
    }

    @Override
    public ServedApi<ListGroupsRequestData> api() {
        return ServedApi.of(
                ApiKeys.LIST_GROUPS, ListGroupsRequestData.class, 0, 5, ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ListGroupsRequestData> request) {
        Predicate<String> states = filter(request.body().statesFilter());
        Predicate<String> types = filter(request.body().typesFilter());
        return lists.own(request.context(), request.connection().listenerName())
                .thenApply(groups ->
                        groups.stream()
                                .map(ListGroupsHandler::listed)
                                .filter(group -> states.test(group.groupState()))
                                .filter(group -> types.test(group.groupType()))
                                .toList())
                .thenApply(groups -> Reply.of(new ListGroupsResponseData().setGroups(groups)));
    }

    /** An empty filter selects everything, and case does not matter. */
    private static Predicate<String> filter(List<String> values) {
        Set<String> wanted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        values.forEach(value -> wanted.add(value.strip()));
        return value -> wanted.isEmpty() || wanted.contains(value);
    }

    private static ListGroupsResponseData.ListedGroup listed(ListedGroup group) {
        return new ListGroupsResponseData.ListedGroup()
                .setGroupId(group.id())
                .setProtocolType(group.protocolType())
                .setGroupState(group.state().kafkaName())
                .setGroupType(Fields.groupType(group));
    }

    /** Clients do not expect NOT_COORDINATOR here, and would not retry it. */
    @Override
    public Reply rejected(
            KafkaRequest<ListGroupsRequestData> request, RejectedException rejection) {
        return rejection.code().isRetriable()
                ? request.errorReply(Errors.COORDINATOR_NOT_AVAILABLE, rejection.getMessage())
                : GroupErrors.reply(request, rejection);
    }
}
