package io.kq.broker.rpc.access;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.kq.broker.access.AccessConfig.CertificateName;
import io.kq.broker.access.CallerName;
import io.kq.broker.access.LoginPauses;
import io.kq.broker.access.TokenVerifier;
import io.kq.broker.access.VerifiedToken;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.rpc.tls.PeerCertificate;
import io.kq.runtime.Clock;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who makes a call: by its token, else by the certificate that the connection was begun
 * with. Any thread.
 */
final class Authentication {

    /** Where a TLS session keeps what its certificate says, so that it is read once. */
    private static final String KNOWN = "kq.certificate";

    /**
     * Whom a call is from.
     *
     * @param token that says so; empty: it was not one
     * @param isNode whether a certificate says so that opens the ports of nodes, too
     */
    record Identity(Principal principal, Optional<HeldToken> token, boolean isNode) {}

    /**
     * A token for as long as its stream is open: whether it still holds may have to be asked again.
     *
     * @param endsAtMillis since the epoch
     */
    record HeldToken(String text, long endsAtMillis) {

        /** It is a secret. */
        @Override
        public String toString() {
            return "token until " + endsAtMillis;
        }
    }

    /** By what a caller can say who they are; as metrics name it. */
    enum Means {
        TOKEN,
        CERTIFICATE,
        NONE
    }

    /** It could not be found out. */
    static final class FailedException extends Exception {

        private static final long serialVersionUID = 1L;

        private final Means means;
        private final RejectedException refusal;

        FailedException(Means means, RejectedException refusal) {
            super(refusal);
            this.means = means;
            this.refusal = refusal;
        }

        Means means() {
            return means;
        }

        RejectedException refusal() {
            return refusal;
        }
    }

    /**
     * What a certificate says.
     *
     * @param shown whether there is one
     * @param principal empty: there is none, or it has no name of the kind that counts
     * @param isNode whether it names a node as the node port wants it: a common name is not enough
     * @param endsAtMillis since the epoch
     */
    private record Certificate(
            boolean shown, Optional<Principal> principal, boolean isNode, long endsAtMillis) {}

    private final Optional<TokenVerifier> tokens;
    private final CertificateName named;
    private final Clock clock;

    /**
     * Authentication by what there is.
     *
     * @param tokens empty: they mean nothing here
     * @param named what of a certificate is its owner's name
     */
    Authentication(Optional<TokenVerifier> tokens, CertificateName named, Clock clock) {
        this.tokens = tokens;
        this.named = named;
        this.clock = clock;
    }

    Identity of(ServerCall<?, ?> call, Metadata headers) throws FailedException {
        String authorization = headers.get(CallHeaders.AUTHORIZATION);
        if (tokens.isPresent() && authorization != null) {
            return byToken(
                    tokens.get(), authorization, call.getAttributes().get(LoginPatience.PAUSES));
        }
        Certificate certificate =
                certificate(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        // TLS looks at it when a session begins, and not when the session is taken up again.
        if (certificate.shown() && certificate.endsAtMillis() < clock.epochMillis()) {
            throw failed(Means.CERTIFICATE, "The client's certificate has expired.");
        }
        if (certificate.principal().isPresent()) {
            return new Identity(
                    certificate.principal().get(), Optional.empty(), certificate.isNode());
        }
        if (certificate.shown()) {
            throw failed(
                    Means.CERTIFICATE,
                    "The client's certificate has no "
                            + named.words()
                            + " that is a valid principal name.");
        }
        if (tokens.isPresent()) {
            throw failed(
                    Means.NONE,
                    "Authentication is required: send a token as 'authorization: Bearer <token>'.");
        }
        return new Identity(Principal.ANONYMOUS, Optional.empty(), false);
    }

    /**
     * @param pauses of the connection; null: it comes from within this process
     */
    private Identity byToken(
            TokenVerifier tokens, String authorization, @Nullable LoginPauses pauses)
            throws FailedException {
        String scheme = CallHeaders.BEARER;
        if (!authorization.regionMatches(true, 0, scheme, 0, scheme.length())) {
            throw failed(
                    Means.TOKEN, "The 'authorization' header is not of the form 'Bearer <token>'.");
        }
        String text = authorization.substring(scheme.length()).strip();
        VerifiedToken token;
        try {
            Optional<VerifiedToken> known = tokens.known(text);
            token = known.isPresent() ? known.get() : verified(tokens, text, pauses);
        } catch (RejectedException refusal) {
            throw new FailedException(Means.TOKEN, refusal);
        }
        return new Identity(
                token.principal(), Optional.of(new HeldToken(text, token.endsAtMillis())), false);
    }

    private VerifiedToken verified(
            TokenVerifier tokens, String text, @Nullable LoginPauses pauses) {
        if (pauses == null) {
            return tokens.verify(text);
        }
        long millis = pauses.left(clock.nanoTime()).toMillis();
        if (millis > 0) {
            throw new RejectedException(
                            ErrorCode.QUOTA_EXCEEDED,
                            "Too many invalid tokens on this connection: the next one is checked in"
                                    + " "
                                    + millis
                                    + " ms.")
                    .with(RejectionCodec.RETRY_AFTER_MS, Long.toString(millis));
        }
        try {
            VerifiedToken token = tokens.verify(text);
            pauses.succeeded();
            return token;
        } catch (RejectedException refusal) {
            pauses.failed(clock.nanoTime());
            throw refusal;
        }
    }

    private static FailedException failed(Means means, String why) {
        return new FailedException(means, new RejectedException(ErrorCode.UNAUTHENTICATED, why));
    }

    private Certificate certificate(@Nullable SSLSession session) {
        if (session == null) {
            return new Certificate(false, Optional.empty(), false, 0);
        }
        if (session.getValue(KNOWN) instanceof Certificate known) {
            return known;
        }
        Optional<PeerCertificate> peer = PeerCertificate.of(session);
        Certificate found =
                new Certificate(
                        peer.isPresent(),
                        peer.flatMap(named::of).flatMap(CallerName::of),
                        peer.stream().anyMatch(shown -> !shown.nodeIds().isEmpty()),
                        peer.map(PeerCertificate::endsAtMillis).orElse(0L));
        session.putValue(KNOWN, found);
        return found;
    }
}
