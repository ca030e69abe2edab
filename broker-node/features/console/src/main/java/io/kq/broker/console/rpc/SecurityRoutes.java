package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import io.kq.v1.AclFilter;
import io.kq.v1.AclNameFilter;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.AlterMembershipsRequest;
import io.kq.v1.AlterQuotasRequest;
import io.kq.v1.AlterScramCredentialsRequest;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.DeleteAclsRequest;
import io.kq.v1.ListAclsRequest;
import io.kq.v1.ListMembershipsRequest;
import io.kq.v1.ListQuotasRequest;
import io.kq.v1.ListScramCredentialsRequest;
import io.kq.v1.QuotaServiceGrpc;
import io.kq.v1.UserServiceGrpc;
import java.util.List;

/** ACLs, SCRAM users, user groups and quotas. */
final class SecurityRoutes {

    private SecurityRoutes() {}

    static List<Route> all() {
        return List.of(
                get("acls", AclServiceGrpc.getListAclsMethod(), SecurityRoutes::acls),
                post(
                        "acls",
                        AclServiceGrpc.getCreateAclsMethod(),
                        CreateAclsRequest.getDefaultInstance()),
                post(
                        "acls/delete",
                        AclServiceGrpc.getDeleteAclsMethod(),
                        DeleteAclsRequest.getDefaultInstance()),
                get(
                        "users",
                        UserServiceGrpc.getListScramCredentialsMethod(),
                        SecurityRoutes::users),
                post(
                        "users",
                        UserServiceGrpc.getAlterScramCredentialsMethod(),
                        AlterScramCredentialsRequest.getDefaultInstance()),
                get(
                        "memberships",
                        UserServiceGrpc.getListMembershipsMethod(),
                        SecurityRoutes::memberships),
                post(
                        "memberships",
                        UserServiceGrpc.getAlterMembershipsMethod(),
                        AlterMembershipsRequest.getDefaultInstance()),
                get("quotas", QuotaServiceGrpc.getListQuotasMethod(), SecurityRoutes::quotas),
                post(
                        "quotas",
                        QuotaServiceGrpc.getAlterQuotasMethod(),
                        AlterQuotasRequest.getDefaultInstance()));
    }

    /** With {@code resource}, also the wildcard and prefix ACLs that apply to that name. */
    private static ListAclsRequest acls(ApiCall call) {
        String resource = call.parameter("resource", "");
        AclFilter.Builder filter =
                AclFilter.newBuilder().setPrincipal(call.parameter("principal", ""));
        if (!resource.isEmpty()) {
            filter.setResourceName(resource).setNameFilter(AclNameFilter.ACL_NAME_FILTER_MATCH);
        }
        return ListAclsRequest.newBuilder()
                .addFilters(filter)
                .setPageSize(call.pageSize())
                .setPageToken(call.parameter("pageToken", ""))
                .build();
    }

    private static ListScramCredentialsRequest users(ApiCall call) {
        return ListScramCredentialsRequest.newBuilder()
                .setPageSize(call.pageSize())
                .setPageToken(call.parameter("pageToken", ""))
                .build();
    }

    private static ListMembershipsRequest memberships(ApiCall call) {
        return ListMembershipsRequest.newBuilder()
                .setPageSize(call.pageSize())
                .setPageToken(call.parameter("pageToken", ""))
                .build();
    }

    private static ListQuotasRequest quotas(ApiCall call) {
        return ListQuotasRequest.newBuilder()
                .setPageSize(call.pageSize())
                .setPageToken(call.parameter("pageToken", ""))
                .build();
    }
}
