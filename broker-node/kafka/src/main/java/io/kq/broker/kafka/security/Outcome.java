package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ErrorMapping;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The result of one item of a request.
 *
 * @param message null on success
 */
record Outcome(Errors error, @Nullable String message) {

    static final Outcome OK = new Outcome(Errors.NONE, null);

    /**
     * The gRPC API warns instead, but Kafka's has no warnings, and an ACL must not seem to apply.
     */
    static final Outcome SECURITY_DISABLED =
            new Outcome(
                    Errors.SECURITY_DISABLED,
                    "ACLs are not enforced: authorization.enabled is false. Use 'kq acls' to"
                            + " prepare ACLs before enabling it.");

    static Outcome of(RejectedException rejection) {
        return new Outcome(ErrorMapping.CLUSTER.of(rejection), rejection.getMessage());
    }

    /** Of a change. Only a bug fails the returned stage. */
    static CompletableFuture<Outcome> of(CompletableFuture<?> change) {
        return change.handle((applied, failure) ->
                failure == null
                        ? OK
                        : of(
                                ErrorMapping.rejectionIn(failure)
                                        .orElseThrow(() -> new CompletionException(failure))));
    }

    short code() {
        return error.code();
    }
}
