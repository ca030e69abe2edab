package io.kq.broker.rpc.forward;

import io.kq.broker.request.admin.Applied;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.protocol.rpc.AclCodec;
import io.kq.protocol.rpc.QuotaCodec;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.AlterQuotasRequest;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.DeleteAclsRequest;
import io.kq.v1.QuotaServiceGrpc;
import java.util.List;

/** How changes of ACLs and quotas are forwarded. */
final class AccessOperations {

    static final List<OperationCodec<?, ?>> ALL =
            List.of(createAcls(), deleteAcls(), alterQuotas());

    private AccessOperations() {}

    private static OperationCodec<?, ?> createAcls() {
        return OperationCodec.ofChange(
                CreateAcls.class,
                AclServiceGrpc.getCreateAclsMethod(),
                (id, operation) ->
                        CreateAclsRequest.newBuilder()
                                .setRequestId(id)
                                .addAllAcls(
                                        operation.bindings().stream()
                                                .map(AclCodec::toProto)
                                                .toList())
                                .setValidateOnly(operation.validateOnly())
                                .build(),
                (operation, response) ->
                        new Applied<>(response.getCreatedCount(), response.getVersion()));
    }

    private static OperationCodec<?, ?> deleteAcls() {
        return OperationCodec.ofChange(
                DeleteAcls.class,
                AclServiceGrpc.getDeleteAclsMethod(),
                (id, operation) ->
                        DeleteAclsRequest.newBuilder()
                                .setRequestId(id)
                                .addAllFilters(
                                        operation.filters().stream()
                                                .map(AclCodec::toProto)
                                                .toList())
                                .setValidateOnly(operation.validateOnly())
                                .build(),
                (operation, response) ->
                        new Applied<>(
                                response.getDeletedList().stream()
                                        .map(AclCodec::fromProto)
                                        .toList(),
                                response.getVersion()));
    }

    /** The response does not say how many quotas changed, so the reply is how many were named. */
    private static OperationCodec<?, ?> alterQuotas() {
        return OperationCodec.ofChange(
                AlterQuotas.class,
                QuotaServiceGrpc.getAlterQuotasMethod(),
                AccessOperations::request,
                (operation, response) ->
                        new Applied<>(operation.changes().size(), response.getVersion()));
    }

    private static AlterQuotasRequest request(String id, AlterQuotas operation) {
        AlterQuotasRequest.Builder request =
                AlterQuotasRequest.newBuilder()
                        .setRequestId(id)
                        .setEntity(QuotaCodec.toProto(operation.entity()))
                        .setValidateOnly(operation.validateOnly());
        operation
                .changes()
                .forEach((name, value) -> request.addChanges(QuotaCodec.toProto(name, value)));
        return request.build();
    }
}
