package io.kq.client;

import io.kq.protocol.kerberos.KerberosLogin;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.protocol.scram.PasswordFile;
import io.kq.runtime.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The connection settings that all kq clients share. Instances are immutable.
 *
 * @param bootstrapServers nodes of the cluster as {@code host:port}; one reachable node is enough
 * @param clientId identifies the client in broker logs and quotas
 * @param requestTimeout the timeout for one call, and for the initial connection to the cluster
 * @param tls the certificates to trust and to present; if empty, connections are not encrypted
 * @param token a file with a token (JWT) that authenticates the client, which is read again when it
 *     is replaced; if empty, no token is sent
 * @param traceParent the W3C Trace Context header of the span that the client's calls belong to,
 *     which brokers record in their audit log; empty for none
 * @param autoCreateTopics see {@link #withAutoCreateTopics}
 * @param password the user to log in as, instead of a token; the password file is read again when
 *     it is replaced. It also holds a {@linkplain #withKerberos Kerberos login}.
 */
public record ClientConfig(
        List<String> bootstrapServers,
        String clientId,
        Duration requestTimeout,
        Optional<TlsFiles> tls,
        Optional<Path> token,
        Optional<String> traceParent,
        boolean autoCreateTopics,
        Optional<PasswordFile> password) {

    private static final Pattern TRACE_PARENT =
            Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");

    public ClientConfig {
        bootstrapServers = List.copyOf(bootstrapServers);
        if (bootstrapServers.isEmpty()) {
            throw new IllegalArgumentException(
                    "bootstrapServers is empty; specify at least one host:port");
        }
        requestTimeout = Waits.bounded("requestTimeout", requestTimeout);
        if (requestTimeout.isZero()) {
            throw new IllegalArgumentException("requestTimeout is 0; it must be positive");
        }
        if (token.isPresent() && password.isPresent()) {
            throw new IllegalArgumentException(
                    "a token and a password are both set; use one of them");
        }
        if (traceParent.isPresent() && !isTraceParent(traceParent.get())) {
            throw new IllegalArgumentException(
                    "traceParent '"
                            + traceParent.get()
                            + "' is not VERSION-TRACE-SPAN-FLAGS in lower-case hexadecimal digits");
        }
    }

    /** Creates a config without automatic topic creation and without a password. */
    public ClientConfig(
            List<String> bootstrapServers,
            String clientId,
            Duration requestTimeout,
            Optional<TlsFiles> tls,
            Optional<Path> token,
            Optional<String> traceParent) {
        this(
                bootstrapServers,
                clientId,
                requestTimeout,
                tls,
                token,
                traceParent,
                false,
                Optional.empty());
    }

    /** Creates a config without TLS or authentication. */
    public ClientConfig(List<String> bootstrapServers, String clientId, Duration requestTimeout) {
        this(
                bootstrapServers,
                clientId,
                requestTimeout,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a copy that connects over TLS. */
    public ClientConfig withTls(TlsFiles files) {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                requestTimeout,
                Optional.of(files),
                token,
                traceParent,
                autoCreateTopics,
                password);
    }

    /**
     * Returns a copy that authenticates with the token in this file. Without TLS, the client sends
     * it only to the local machine.
     */
    public ClientConfig withToken(Path file) {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                requestTimeout,
                tls,
                Optional.of(file),
                traceParent,
                autoCreateTopics,
                password);
    }

    /**
     * Returns a copy that logs in as one of the cluster's SCRAM users, with the password in this
     * file. Without TLS, the client sends it only to the local machine.
     */
    public ClientConfig withPassword(String user, Path file) {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                requestTimeout,
                tls,
                token,
                traceParent,
                autoCreateTopics,
                Optional.of(new PasswordFile(user, file)));
    }

    /**
     * Returns a copy that logs in with Kerberos, instead of a password, when a client is opened.
     * Without TLS, the client sends its tokens only to the local machine.
     */
    public ClientConfig withKerberos(KerberosLogin login) {
        return toBuilder().kerberos(login).build();
    }

    /** Returns a copy whose calls belong to the span with this W3C {@code traceparent} header. */
    public ClientConfig withTraceParent(String value) {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                requestTimeout,
                tls,
                token,
                Optional.of(value),
                autoCreateTopics,
                password);
    }

    /**
     * Returns a copy with which a {@link KqProducer} or {@link KqConsumer} creates a missing topic
     * on first use, with the cluster's defaults. This needs {@code auto.create.topics.enable} on
     * the broker, and permission to create the topic.
     */
    public ClientConfig withAutoCreateTopics() {
        return new ClientConfig(
                bootstrapServers,
                clientId,
                requestTimeout,
                tls,
                token,
                traceParent,
                true,
                password);
    }

    /** Returns a copy with other bootstrap servers and another request timeout. */
    public ClientConfig to(List<String> servers, Duration timeout) {
        return new ClientConfig(
                servers, clientId, timeout, tls, token, traceParent, autoCreateTopics, password);
    }

    /** Returns whether {@link #withTraceParent} accepts this value. */
    public static boolean isTraceParent(String value) {
        return TRACE_PARENT.matcher(value).matches();
    }

    /**
     * Returns a config for these comma-separated nodes, with the client id {@code kq-client} and a
     * request timeout of 10 s.
     */
    public static ClientConfig of(String bootstrapServers) {
        return new ClientConfig(
                List.of(bootstrapServers.split(",")), "kq-client", Duration.ofSeconds(10));
    }

    /** A builder that starts from {@link #of}. */
    public static Builder builder(String bootstrapServers) {
        return of(bootstrapServers).toBuilder();
    }

    /** A builder that starts from these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Builds a {@link ClientConfig}. Not thread-safe. */
    public static final class Builder {

        private List<String> bootstrapServers;
        private String clientId;
        private Duration requestTimeout;
        private Optional<TlsFiles> tls;
        private Optional<Path> token;
        private Optional<String> traceParent;
        private boolean autoCreateTopics;
        private Optional<PasswordFile> password;

        private Builder(ClientConfig from) {
            bootstrapServers = from.bootstrapServers;
            clientId = from.clientId;
            requestTimeout = from.requestTimeout;
            tls = from.tls;
            token = from.token;
            traceParent = from.traceParent;
            autoCreateTopics = from.autoCreateTopics;
            password = from.password;
        }

        /** {@code bootstrap.servers} */
        public Builder bootstrapServers(List<String> value) {
            bootstrapServers = List.copyOf(value);
            return this;
        }

        /** {@code client.id} */
        public Builder clientId(String value) {
            clientId = Objects.requireNonNull(value);
            return this;
        }

        /** {@code request.timeout.ms} */
        public Builder requestTimeout(Duration value) {
            requestTimeout = Objects.requireNonNull(value);
            return this;
        }

        /** See {@link ClientConfig#withTls}. */
        public Builder tls(TlsFiles value) {
            tls = Optional.of(value);
            return this;
        }

        /** See {@link ClientConfig#withToken}. */
        public Builder token(Path value) {
            token = Optional.of(value);
            return this;
        }

        /** See {@link ClientConfig#withPassword}. */
        public Builder password(String user, Path file) {
            password = Optional.of(new PasswordFile(user, file));
            return this;
        }

        /** See {@link ClientConfig#withKerberos}. */
        public Builder kerberos(KerberosLogin login) {
            password = Optional.of(PasswordFile.ofKerberos(login, false));
            return this;
        }

        /** See {@link ClientConfig#withTraceParent}. */
        public Builder traceParent(String value) {
            traceParent = Optional.of(value);
            return this;
        }

        /** See {@link ClientConfig#withAutoCreateTopics}. */
        public Builder autoCreateTopics(boolean value) {
            autoCreateTopics = value;
            return this;
        }

        /**
         * Builds the config.
         *
         * @throws IllegalArgumentException if a setting is out of range, or two settings conflict
         */
        public ClientConfig build() {
            return new ClientConfig(
                    bootstrapServers,
                    clientId,
                    requestTimeout,
                    tls,
                    token,
                    traceParent,
                    autoCreateTopics,
                    password);
        }
    }
}
