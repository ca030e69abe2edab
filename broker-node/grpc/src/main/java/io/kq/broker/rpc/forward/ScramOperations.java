package io.kq.broker.rpc.forward;

import io.kq.broker.request.admin.Applied;
import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.protocol.rpc.MembershipCodec;
import io.kq.protocol.rpc.ScramCodec;
import io.kq.v1.AlterMembershipsRequest;
import io.kq.v1.AlterScramCredentialsRequest;
import io.kq.v1.UserServiceGrpc;
import java.util.List;

/** How changes of SCRAM credentials and of memberships in user groups are forwarded. */
final class ScramOperations {

    /**
     * The response does not say how many credentials changed, so the reply is how many were named.
     */
    private static final OperationCodec<?, ?> ALTER =
            OperationCodec.ofChange(
                    AlterScramCredentials.class,
                    UserServiceGrpc.getAlterScramCredentialsMethod(),
                    (id, operation) ->
                            AlterScramCredentialsRequest.newBuilder()
                                    .setRequestId(id)
                                    .setUser(operation.user())
                                    .addAllChanges(ScramCodec.toProto(operation.changes()))
                                    .setValidateOnly(operation.validateOnly())
                                    .build(),
                    (operation, response) ->
                            new Applied<>(operation.changes().size(), response.getVersion()));

    private static final OperationCodec<?, ?> MEMBERSHIPS =
            OperationCodec.ofChange(
                    AlterMemberships.class,
                    UserServiceGrpc.getAlterMembershipsMethod(),
                    (id, operation) ->
                            AlterMembershipsRequest.newBuilder()
                                    .setRequestId(id)
                                    .addAllAdded(MembershipCodec.toProto(operation.added()))
                                    .addAllRemoved(MembershipCodec.toProto(operation.removed()))
                                    .setValidateOnly(operation.validateOnly())
                                    .build(),
                    (operation, response) ->
                            new Applied<>(response.getChangedCount(), response.getVersion()));

    static final List<OperationCodec<?, ?>> ALL = List.of(ALTER, MEMBERSHIPS);

    private ScramOperations() {}
}
