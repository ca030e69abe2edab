package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.Operation;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.kafka.shaded.common.message.DescribeAclsRequestData;
import io.kq.kafka.shaded.common.message.DescribeAclsResponseData;
import io.kq.kafka.shaded.common.message.DescribeAclsResponseData.AclDescription;
import io.kq.kafka.shaded.common.message.DescribeAclsResponseData.DescribeAclsResource;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.ResourceType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** DescribeAcls: the ACLs that match a filter, grouped by resource pattern. */
record DescribeAclsHandler(SecurityAdmin admin) implements ApiHandler<DescribeAclsRequestData> {

    private record ResourcePattern(ResourceType type, String name, PatternType pattern) {}

    @Override
    public ServedApi<DescribeAclsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_ACLS, DescribeAclsRequestData.class, 1, 3, ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeAclsRequestData> request) {
        request.context().require(Operation.DESCRIBE_ACLS);
        if (!admin.acls().isEnforced()) {
            return response(Outcome.SECURITY_DISABLED, List.of()).now();
        }
        DescribeAclsRequestData body = request.body();
        Optional<AclFilter> filter =
                AclCodes.filter(
                        new AclCodes.Fields(
                                body.resourceTypeFilter(),
                                body.resourceNameFilter(),
                                body.patternTypeFilter(),
                                body.principalFilter(),
                                body.hostFilter(),
                                body.operation(),
                                body.permissionType()));
        Map<ResourcePattern, DescribeAclsResource> resources = new LinkedHashMap<>();
        filter.stream()
                .flatMap(
                        one -> admin.acls().list(request.context(), List.of(one), Optional.empty()))
                .filter(acl -> AclCodes.isKafkas(acl.type()))
                .forEach(acl ->
                        resources
                                .computeIfAbsent(
                                        new ResourcePattern(acl.type(), acl.name(), acl.pattern()),
                                        DescribeAclsHandler::resource)
                                .acls()
                                .add(description(acl)));
        return response(Outcome.OK, List.copyOf(resources.values())).now();
    }

    /** Kafka's own error response cannot be built for a filter that it considers invalid. */
    @Override
    public Reply rejected(
            KafkaRequest<DescribeAclsRequestData> request, RejectedException rejection) {
        return response(Outcome.of(rejection), List.of());
    }

    private static DescribeAclsResource resource(ResourcePattern resource) {
        return new DescribeAclsResource()
                .setResourceType(AclCodes.code(resource.type()))
                .setResourceName(resource.name())
                .setPatternType(AclCodes.code(resource.pattern()));
    }

    private static AclDescription description(AclBinding acl) {
        return new AclDescription()
                .setPrincipal(acl.principal().toString())
                .setHost(acl.host())
                .setOperation(AuthorizedOperations.code(acl.operation()))
                .setPermissionType(AclCodes.code(acl.permission()));
    }

    private static Reply response(Outcome outcome, List<DescribeAclsResource> resources) {
        return Reply.of(
                new DescribeAclsResponseData()
                        .setErrorCode(outcome.code())
                        .setErrorMessage(outcome.message())
                        .setResources(resources));
    }
}
