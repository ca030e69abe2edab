package io.kq.client.rpc.login;

import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.kerberos.KerberosLogin;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.protocol.scram.PasswordFile;
import io.kq.runtime.Clock;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What a client trusts and shows.
 *
 * @param tls empty: connections are not encrypted
 * @param token a token or a password; empty: it sends neither
 * @param scheme of the {@code authorization} header that carries it
 * @param allowsPlaintext whether it is sent to other machines without TLS
 * @param tickets empty: it has no Kerberos login
 */
public record Credentials(
        Optional<TlsCredentials> tls,
        Optional<Supplier<String>> token,
        String scheme,
        boolean allowsPlaintext,
        Optional<KerberosTickets> tickets) {

    private static final Pattern JWT = Pattern.compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+");

    /** Trusts anybody, and is nobody. */
    public static final Credentials NONE =
            new Credentials(
                    Optional.empty(),
                    Optional.empty(),
                    CallHeaders.BEARER,
                    false,
                    Optional.empty());

    /**
     * Reads the files. A Kerberos login may ask the KDC, and throws if it fails.
     *
     * @param nodes that the client will speak with first
     * @throws RejectedException INVALID_ARGUMENT if a file cannot be used, or the secret would go
     *     over the net for all to see
     */
    public static Credentials read(
            Optional<TlsFiles> tls,
            Optional<Path> token,
            Optional<PasswordFile> password,
            List<NodeAddress> nodes) {
        boolean plaintext = password.filter(PasswordFile::allowsPlaintext).isPresent();
        Optional<KerberosLogin> kerberos = password.flatMap(PasswordFile::kerberos);
        if (tls.isEmpty() && !plaintext && (token.isPresent() || password.isPresent())) {
            String ofSasl = kerberos.isPresent() ? "Kerberos ticket" : "password";
            requireLoopback(nodes, token.isPresent() ? "token" : ofSasl, token.isEmpty());
        }
        if (kerberos.isPresent()) {
            return new Credentials(
                    tls.map(Credentials::loaded),
                    Optional.empty(),
                    CallHeaders.NEGOTIATE,
                    plaintext,
                    Optional.of(new KerberosTickets(kerberos.get(), Clock.system())));
        }
        // As over Kafka's protocol, the password of SASL PLAIN may be a token.
        Optional<String> inlineToken =
                password.flatMap(PasswordFile::inline).filter(JWT.asMatchPredicate());
        Optional<String> problem = inlineToken.flatMap(TokenFile::whyTooLong);
        if (problem.isPresent()) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "The token " + problem.get() + ".");
        }
        if (inlineToken.isPresent()) {
            return new Credentials(
                    tls.map(Credentials::loaded),
                    Optional.of(inlineToken::get),
                    CallHeaders.BEARER,
                    plaintext,
                    Optional.empty());
        }
        return new Credentials(
                tls.map(Credentials::loaded),
                token.map(file -> reloading(TokenFile.open(file)))
                        .or(() -> password.map(Credentials::basic)),
                password.isPresent() ? CallHeaders.BASIC : CallHeaders.BEARER,
                plaintext,
                Optional.empty());
    }

    private static void requireLoopback(List<NodeAddress> nodes, String secret, boolean isSasl) {
        for (NodeAddress node : nodes) {
            if (!node.isLoopback()) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "Refusing to send the "
                                + secret
                                + " to "
                                + node
                                + " without encryption: configure a trusted CA and connect over"
                                + (isSasl
                                        ? " TLS, or set security.protocol=SASL_PLAINTEXT."
                                        : " TLS."));
            }
        }
    }

    private static Supplier<String> basic(PasswordFile password) {
        if (password.inline().isEmpty()) {
            return reloading(TokenFile.open(password));
        }
        String value = TokenFile.basic(password.user(), password.inline().get());
        return () -> value;
    }

    private static Supplier<String> reloading(TokenFile file) {
        return file::value;
    }

    private static TlsCredentials loaded(TlsFiles files) {
        try {
            return TlsCredentials.ofClient(files);
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "TLS cannot be used: " + FileProblem.of(e));
        }
    }

    /** Adds what a call to {@code node} says of its caller. On the client's loop. */
    public void sign(Metadata headers, NodeAddress node) {
        if (token.isPresent() && maySendTo(node)) {
            headers.put(CallHeaders.AUTHORIZATION, scheme + token.get().get());
        }
    }

    /** Adds the credentials that must not be created on the client's loop. */
    public CallOptions sign(CallOptions options, NodeAddress node) {
        return tickets.isPresent() && maySendTo(node)
                ? options.withCallCredentials(tickets.get().forHost(node.host()))
                : options;
    }

    private boolean maySendTo(NodeAddress node) {
        return tls.isPresent() || allowsPlaintext || node.isLoopback();
    }
}
