package io.kq.client;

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
 * How a client reaches a cluster.
 *
 * @param bootstrapServers any nodes of it, {@code host:port}; one that answers is enough
 * @param clientId for logs and quotas of the brokers
 * @param requestTimeout bound of one call, and of finding the cluster
 * @param tls whom to trust and what to show; empty: connections are not encrypted
 * @param token a file with a token (JWT) that says who the client is, read again when it is
 *     replaced; empty: it sends none
 * @param traceParent the span that its calls belong to, as the header of W3C Trace Context; brokers
 *     name it in their audit log. Empty: they belong to none
 * @param autoCreateTopics see {@link #withAutoCreateTopics}
 * @param password the user to log in as, in place of a token; the file is read again when it is
 *     replaced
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

    /** Without automatic topic creation and without a password. */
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

    /** Without encryption. */
    public ClientConfig(List<String> bootstrapServers, String clientId, Duration requestTimeout) {
        this(
                bootstrapServers,
                clientId,
                requestTimeout,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The same over TLS. */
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

    /** The same with a token. Without TLS it goes to this machine only. */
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

    /** The same as one of the cluster's SCRAM users. Without TLS it goes to this machine only. */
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

    /** The same as a part of the caller's trace. */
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
     * The same, except that a {@link KqProducer} or {@link KqConsumer} has a missing topic created
     * with the cluster's defaults when it first uses it. That needs {@code
     * auto.create.topics.enable} on the broker, and the permission to create the topic.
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

    /** The same to other nodes and with another patience. */
    public ClientConfig to(List<String> servers, Duration timeout) {
        return new ClientConfig(
                servers, clientId, timeout, tls, token, traceParent, autoCreateTopics, password);
    }

    /** Whether it is one, as {@link #withTraceParent} takes it. */
    public static boolean isTraceParent(String value) {
        return TRACE_PARENT.matcher(value).matches();
    }

    /** The given nodes (comma separated), client id {@code kq-client}, 10 s. */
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

    /** Sets the components by name. One thread at a time. */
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
         * The settings so far.
         *
         * @throws IllegalArgumentException if one is out of range, or two contradict each other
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
