package io.kq.broker.rpc.node;

import io.kq.broker.access.SignOuts;
import io.kq.broker.access.VerifiedToken;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.internal.v1.ControllerServiceGrpc;
import io.kq.internal.v1.StoreSignOutRequest;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.StoreSignOut;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.SignOut;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Keeps sign-outs in the metadata, so that they hold on every node and after a restart. */
public record ControllerSignOuts(ControllerCalls controller, MetadataSource metadata)
        implements SignOuts {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public boolean covers(VerifiedToken token) {
        return metadata.image()
                .users()
                .hasSignedOut(token.principal().name(), token.issuedAtMillis());
    }

    @Override
    public void add(VerifiedToken token) {
        Capability.SIGN_OUTS.require(
                metadata.image().cluster().metadataVersion(), "Revoking an ID token");
        SignOut signOut =
                new SignOut(token.principal().name(), token.issuedAtMillis(), token.endsAtMillis());
        try {
            var _ = store(signOut).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RejectedException rejection ? rejection : e;
        }
    }

    private CompletableFuture<Boolean> store(SignOut signOut) {
        StoreSignOutRequest request =
                StoreSignOutRequest.newBuilder()
                        .setUser(signOut.user())
                        .setIssuedAtMillis(signOut.issuedAtMillis())
                        .setExpiresAtMillis(signOut.expiresAtMillis())
                        .build();
        return controller.submit(
                new StoreSignOut(signOut),
                ControllerServiceGrpc.getStoreSignOutMethod(),
                request,
                response -> true,
                TIMEOUT);
    }
}
