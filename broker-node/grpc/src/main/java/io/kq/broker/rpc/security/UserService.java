package io.kq.broker.rpc.security;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.admin.RequestIds;
import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.rpc.MembershipCodec;
import io.kq.protocol.rpc.ScramCodec;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramCredentialInfo;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.v1.AlterMembershipsRequest;
import io.kq.v1.AlterMembershipsResponse;
import io.kq.v1.AlterScramCredentialsRequest;
import io.kq.v1.AlterScramCredentialsResponse;
import io.kq.v1.ListMembershipsRequest;
import io.kq.v1.ListMembershipsResponse;
import io.kq.v1.ListScramCredentialsRequest;
import io.kq.v1.ListScramCredentialsResponse;
import io.kq.v1.ScramCredentialChange;
import io.kq.v1.UserServiceGrpc.UserServiceImplBase;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** {@code kq.v1.UserService}. */
public final class UserService extends UserServiceImplBase {

    private final SecurityAdmin admin;

    public UserService(SecurityAdmin admin) {
        this.admin = admin;
    }

    @Override
    public void alterScramCredentials(
            AlterScramCredentialsRequest request,
            StreamObserver<AlterScramCredentialsResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        Map<ScramMechanism, Optional<ScramCredential>> changes =
                new EnumMap<>(ScramMechanism.class);
        for (ScramCredentialChange change : request.getChangesList()) {
            ScramMechanism mechanism = ScramCodec.fromProto(change.getMechanism());
            if (changes.put(mechanism, ScramCodec.credential(change)) != null) {
                throw new RejectedException(
                                ErrorCode.INVALID_ARGUMENT,
                                mechanism.saslName() + " is specified twice.")
                        .with("field", "changes");
            }
        }
        AlterScramCredentials operation =
                new AlterScramCredentials(request.getUser(), changes, request.getValidateOnly());
        Answers.unary(
                observer,
                () -> admin.users().alter(Access.current().context(), id, operation),
                applied ->
                        AlterScramCredentialsResponse.newBuilder()
                                .setVersion(applied.version())
                                .build());
    }

    @Override
    public void listScramCredentials(
            ListScramCredentialsRequest request,
            StreamObserver<ListScramCredentialsResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        List<List<ScramCredentialInfo>> users =
                admin.users()
                        .list(Access.current().context(), PageToken.parse(request.getPageToken()))
                        .limit(size + 1L)
                        .toList();
        ListScramCredentialsResponse.Builder response = ListScramCredentialsResponse.newBuilder();
        users.stream()
                .limit(size)
                .flatMap(List::stream)
                .map(ScramCodec::toProto)
                .forEach(response::addCredentials);
        if (users.size() > size) {
            response.setNextPageToken(PageToken.after(users.get(size - 1).get(0).user()));
        }
        Answers.one(observer, response.build());
    }

    @Override
    public void alterMemberships(
            AlterMembershipsRequest request, StreamObserver<AlterMembershipsResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        AlterMemberships operation =
                new AlterMemberships(
                        MembershipCodec.fromProto(request.getAddedList()),
                        MembershipCodec.fromProto(request.getRemovedList()),
                        request.getValidateOnly());
        List<String> warnings =
                admin.acls().isEnforced()
                        ? admin.memberships().warning().stream().toList()
                        : List.of(AclService.NOT_ENFORCED);
        Answers.unary(
                observer,
                () -> admin.memberships().alter(Access.current().context(), id, operation),
                applied ->
                        AlterMembershipsResponse.newBuilder()
                                .setVersion(applied.version())
                                .setChangedCount(applied.reply())
                                .addAllWarnings(warnings)
                                .build());
    }

    @Override
    public void listMemberships(
            ListMembershipsRequest request, StreamObserver<ListMembershipsResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        List<UserMembership> found =
                admin.memberships()
                        .list(Access.current().context(), after(request.getPageToken()))
                        .limit(size + 1L)
                        .toList();
        ListMembershipsResponse.Builder response =
                ListMembershipsResponse.newBuilder()
                        .addAllMemberships(
                                MembershipCodec.toProto(found.stream().limit(size).toList()));
        if (found.size() > size) {
            UserMembership last = found.get(size - 1);
            response.setNextPageToken(PageToken.after(last.group() + "\t" + last.user()));
        }
        Answers.one(observer, response.build());
    }

    private static Optional<UserMembership> after(String pageToken) {
        if (pageToken.isEmpty()) {
            return Optional.empty();
        }
        String[] names = PageToken.parse(pageToken).split("\t", -1);
        if (names.length != 2) {
            throw PageToken.unknown();
        }
        return Optional.of(new UserMembership(names[0], names[1]));
    }
}
