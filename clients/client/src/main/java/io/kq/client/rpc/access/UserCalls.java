package io.kq.client.rpc.access;

import io.kq.client.admin.MembershipsAltered;
import io.kq.client.rpc.Pages;
import io.kq.client.rpc.UnaryCalls;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.rpc.MembershipCodec;
import io.kq.protocol.rpc.ScramCodec;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramCredentialInfo;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.RandomSource;
import io.kq.v1.AlterMembershipsRequest;
import io.kq.v1.AlterScramCredentialsRequest;
import io.kq.v1.ListMembershipsRequest;
import io.kq.v1.ListMembershipsResponse;
import io.kq.v1.ListScramCredentialsRequest;
import io.kq.v1.ListScramCredentialsResponse;
import io.kq.v1.UserScramCredential;
import io.kq.v1.UserServiceGrpc;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SCRAM credentials and groups of users. Any thread; futures complete on the loop. */
public final class UserCalls {

    private static final Logger LOG = LoggerFactory.getLogger(UserCalls.class);

    private final UnaryCalls calls;
    private final RandomSource random;

    public UserCalls(UnaryCalls calls, RandomSource random) {
        this.calls = calls;
        this.random = random;
    }

    /** See {@code KqAdmin.alterScramCredentials}. */
    public CompletableFuture<Void> alter(
            String user,
            Collection<ScramCredential> set,
            Collection<ScramMechanism> deleted,
            boolean validateOnly) {
        String requestId = random.nextUuid().toString();
        AlterScramCredentialsRequest.Builder request =
                AlterScramCredentialsRequest.newBuilder()
                        .setRequestId(requestId)
                        .setUser(user)
                        .setValidateOnly(validateOnly);
        set.forEach(
                one -> request.addChanges(ScramCodec.toProto(one.mechanism(), Optional.of(one))));
        deleted.forEach(one -> request.addChanges(ScramCodec.toProto(one, Optional.empty())));
        return calls.call(
                        UserServiceGrpc.getAlterScramCredentialsMethod(),
                        request.build(),
                        requestId)
                .thenAccept(response -> {});
    }

    /** See {@code KqAdmin.listScramCredentials}. */
    public CompletableFuture<List<ScramCredentialInfo>> list() {
        return Pages.all(
                token ->
                        calls.call(
                                UserServiceGrpc.getListScramCredentialsMethod(),
                                ListScramCredentialsRequest.newBuilder()
                                        .setPageSize(Pages.SIZE)
                                        .setPageToken(token)
                                        .build()),
                ListScramCredentialsResponse::getNextPageToken,
                page ->
                        page.getCredentialsList().stream()
                                .filter(UserCalls::hasKnownMechanism)
                                .map(ScramCodec::fromProto));
    }

    /**
     * {@link ScramMechanism} has no UNKNOWN, because programs derive a credential for each value.
     */
    private static boolean hasKnownMechanism(UserScramCredential credential) {
        boolean known = credential.getMechanism() != io.kq.v1.ScramMechanism.UNRECOGNIZED;
        if (!known) {
            LOG.warn(
                    "Failed to list a credential whose mechanism needs a newer client user={}",
                    credential.getUser());
        }
        return known;
    }

    /** See {@code KqAdmin.alterMemberships}. */
    public CompletableFuture<MembershipsAltered> alterMemberships(
            Collection<UserMembership> added,
            Collection<UserMembership> removed,
            boolean validateOnly) {
        String requestId = random.nextUuid().toString();
        AlterMembershipsRequest request =
                AlterMembershipsRequest.newBuilder()
                        .setRequestId(requestId)
                        .addAllAdded(MembershipCodec.toProto(added))
                        .addAllRemoved(MembershipCodec.toProto(removed))
                        .setValidateOnly(validateOnly)
                        .build();
        return calls.call(UserServiceGrpc.getAlterMembershipsMethod(), request, requestId)
                .thenApply(response ->
                        new MembershipsAltered(
                                response.getChangedCount(), response.getWarningsList()));
    }

    /** See {@code KqAdmin.listMemberships}. */
    public CompletableFuture<List<UserMembership>> listMemberships() {
        return Pages.all(
                token ->
                        calls.call(
                                UserServiceGrpc.getListMembershipsMethod(),
                                ListMembershipsRequest.newBuilder()
                                        .setPageSize(Pages.SIZE)
                                        .setPageToken(token)
                                        .build()),
                ListMembershipsResponse::getNextPageToken,
                page -> MembershipCodec.fromProto(page.getMembershipsList()).stream());
    }
}
