package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.Operation;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.kafka.shaded.common.message.DeleteAclsRequestData;
import io.kq.kafka.shaded.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import io.kq.kafka.shaded.common.message.DeleteAclsResponseData;
import io.kq.kafka.shaded.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import io.kq.kafka.shaded.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** DeleteAcls. All filters apply atomically; an ACL is reported under the first that matches it. */
record DeleteAclsHandler(SecurityAdmin admin) implements ApiHandler<DeleteAclsRequestData> {

    private record Selection(AclFilter filter, DeleteAclsFilterResult result) {}

    @Override
    public ServedApi<DeleteAclsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DELETE_ACLS, DeleteAclsRequestData.class, 1, 3, ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DeleteAclsRequestData> request) {
        request.context().require(Operation.ALTER_ACLS);
        if (!admin.acls().isEnforced()) {
            return failAll(request, Outcome.SECURITY_DISABLED).now();
        }
        DeleteAclsResponseData response = new DeleteAclsResponseData();
        List<Selection> selections = new ArrayList<>();
        for (DeleteAclsFilter wanted : request.body().filters()) {
            DeleteAclsFilterResult result = result(Outcome.OK);
            try {
                Optional<AclFilter> filter = AclCodes.filter(fields(wanted));
                if (filter.isPresent()) {
                    selections.add(new Selection(filter.get(), result));
                }
            } catch (RejectedException rejection) {
                result = result(Outcome.of(rejection));
            }
            response.filterResults().add(result);
        }
        if (selections.isEmpty()) {
            return Reply.of(response).now();
        }
        DeleteAcls operation =
                new DeleteAcls(
                        selections.stream()
                                .map(Selection::filter)
                                .flatMap(AclCodes::visible)
                                .toList(),
                        false);
        // The change completes on the controller's thread, which must not do the matching.
        return admin.acls()
                .delete(request.context(), admin.changes().newRequestId(), operation)
                .thenApplyAsync(
                        applied -> {
                            applied.reply().forEach(acl -> report(acl, selections));
                            return Reply.of(response);
                        },
                        request.connection().eventLoop());
    }

    /** Kafka's own error response cannot be built for a filter that it considers invalid. */
    @Override
    public Reply rejected(
            KafkaRequest<DeleteAclsRequestData> request, RejectedException rejection) {
        return failAll(request, Outcome.of(rejection));
    }

    private static Reply failAll(KafkaRequest<DeleteAclsRequestData> request, Outcome outcome) {
        return Reply.of(
                new DeleteAclsResponseData()
                        .setFilterResults(
                                Collections.nCopies(
                                        request.body().filters().size(), result(outcome))));
    }

    private static DeleteAclsFilterResult result(Outcome outcome) {
        return new DeleteAclsFilterResult()
                .setErrorCode(outcome.code())
                .setErrorMessage(outcome.message());
    }

    private static AclCodes.Fields fields(DeleteAclsFilter filter) {
        return new AclCodes.Fields(
                filter.resourceTypeFilter(),
                filter.resourceNameFilter(),
                filter.patternTypeFilter(),
                filter.principalFilter(),
                filter.hostFilter(),
                filter.operation(),
                filter.permissionType());
    }

    private static void report(AclBinding acl, List<Selection> selections) {
        Selection first =
                selections.stream().filter(one -> one.filter().test(acl)).findFirst().orElseThrow();
        first.result()
                .matchingAcls()
                .add(
                        new DeleteAclsMatchingAcl()
                                .setErrorMessage(null)
                                .setResourceType(AclCodes.code(acl.type()))
                                .setResourceName(acl.name())
                                .setPatternType(AclCodes.code(acl.pattern()))
                                .setPrincipal(acl.principal().toString())
                                .setHost(acl.host())
                                .setOperation(AuthorizedOperations.code(acl.operation()))
                                .setPermissionType(AclCodes.code(acl.permission())));
    }
}
