package io.kq.system.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.ClientConfig;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.protocol.scram.PasswordFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What all clients of a workload have in common, whatever their library.
 *
 * @param tls whom they trust; empty: connections are not encrypted
 * @param login their user; empty: they are anonymous
 * @param shortTimeouts whether they give up on a node sooner than their library does by default,
 *     and so retry while a short fault lasts
 * @param slowdown multiplies the clients' pauses, so that several workloads fit one machine
 */
public record ClientProfile(
        Optional<TlsFiles> tls, Optional<PasswordFile> login, boolean shortTimeouts, int slowdown) {
    /** Anonymous and unencrypted, with short timeouts. */
    public static final ClientProfile PLAIN =
            new ClientProfile(Optional.empty(), Optional.empty(), true, 1);

    public ClientProfile withSlowdown(int factor) {
        return new ClientProfile(tls, login, shortTimeouts, factor);
    }

    /** A client's pause between two actions. */
    public Duration paced(Duration pause) {
        return pause.multipliedBy(slowdown);
    }

    /** For kq's client, with its default request timeout. */
    public ClientConfig client(List<String> nodes, String name) {
        ClientConfig.Builder client = ClientConfig.builder(String.join(",", nodes)).clientId(name);
        tls.ifPresent(client::tls);
        login.ifPresent(user -> client.password(user.user(), user.file()));
        return client.build();
    }

    /** The same with another request timeout. */
    public ClientConfig client(List<String> nodes, String name, Duration requestTimeout) {
        return client(nodes, name).to(nodes, requestTimeout);
    }

    /** For Kafka's client. The caller may add to the map. */
    public Map<String, Object> kafkaSettings(List<String> nodes, String name) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", nodes);
        settings.put("client.id", name);
        settings.put(
                "security.protocol",
                (login.isPresent() ? "SASL_" : "") + (tls.isPresent() ? "SSL" : "PLAINTEXT"));
        if (tls.isPresent()) {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.location", tls.get().authorities().toString());
        }
        if (login.isPresent()) {
            settings.put("sasl.mechanism", "SCRAM-SHA-256");
            settings.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required"
                            + " username=\""
                            + login.get().user()
                            + "\" password=\""
                            + password(login.get())
                            + "\";");
        }
        return settings;
    }

    /** These settings if the timeouts are short, and otherwise none. */
    public Map<String, Object> ifShort(Map<String, Object> timeouts) {
        return shortTimeouts ? timeouts : Map.of();
    }

    /** The value of gRPC's {@code authorization} header. */
    Optional<String> authorization() {
        return login.map(user -> (user.user() + ":" + password(user)).getBytes(UTF_8))
                .map(bytes -> "Basic " + Base64.getEncoder().encodeToString(bytes));
    }

    private static String password(PasswordFile user) {
        try {
            return Files.readString(user.file()).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
