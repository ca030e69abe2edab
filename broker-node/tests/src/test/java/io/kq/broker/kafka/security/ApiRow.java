package io.kq.broker.kafka.security;

import io.kq.broker.request.Resource;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.acl.AclOperation;
import java.util.List;
import java.util.function.IntFunction;

/**
 * One use of a Kafka API, and the ACLs that it needs. The ACLs are spelled out here, and not taken
 * from the product's table, so that a mistake in that table shows.
 *
 * @param request a harmless request for each version
 * @param needs without any one of them, the request is denied
 * @param reveals if not empty, a missing ACL is no error: the response only omits this text
 */
record ApiRow(
        ApiKeys api,
        IntFunction<ApiMessage> request,
        List<Need> needs,
        String reveals,
        int versionMin) {

    static final String TOPIC = "hidden-topic";
    static final String GROUP = "hidden-group";

    /** One ACL. */
    record Need(AclOperation operation, Resource resource, Errors denial) {}

    static ApiRow row(ApiKeys api, IntFunction<ApiMessage> request, Need... needs) {
        return new ApiRow(api, request, List.of(needs), "", 0);
    }

    static Need topic(AclOperation operation) {
        return topic(operation, TOPIC);
    }

    static Need topic(AclOperation operation, String name) {
        return new Need(operation, Resource.topic(name), Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    static Need group(AclOperation operation) {
        return group(operation, GROUP);
    }

    static Need group(AclOperation operation, String id) {
        return new Need(operation, Resource.group(id), Errors.GROUP_AUTHORIZATION_FAILED);
    }

    static Need cluster(AclOperation operation) {
        return new Need(operation, Resource.CLUSTER, Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    ApiRow filtering(String text) {
        return new ApiRow(api, request, needs, text, versionMin);
    }

    /** For a request that older versions cannot express. */
    ApiRow from(int version) {
        return new ApiRow(api, request, needs, reveals, version);
    }
}
