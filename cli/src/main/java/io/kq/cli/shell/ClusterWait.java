package io.kq.cli.shell;

import io.kq.client.ClientConfig;
import io.kq.client.ClientProperties;
import io.kq.client.ConsumerConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.function.BooleanSupplier;

/**
 * Waits for a cluster that is still starting, or for a topic. Scripts rely on Kafka's tools for
 * that, whereas kq's client gives up after a few seconds. Only lookups are repeated, never the
 * command's own requests.
 */
public final class ClusterWait {

    /**
     * The default of {@code default.api.timeout.ms} and {@code max.block.ms} in Kafka's clients.
     */
    static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(60);

    static final String API_TIMEOUT = "default.api.timeout.ms";
    static final String AUTO_CREATE = "allow.auto.create.topics";

    private static final Duration GROUP_TOOLS_TIMEOUT = Duration.ofSeconds(30);

    /** The client searches this long by itself. */
    private static final Duration CLIENT_SEARCH = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Session session;
    private final Clients clients;
    private final long startNanos;
    private Duration limit;
    private boolean announced;

    ClusterWait(Session session, Clients clients, Duration limit) {
        this.session = session;
        this.clients = clients;
        this.limit = limit;
        this.startNanos = session.terminal().clock().nanoTime();
    }

    /** How long the tool waits unless {@code --request-timeout} is given. */
    static Duration limitOf(Dialect dialect, ClientProperties properties) {
        return switch (dialect.tool()) {
            case "", "kafka-broker-api-versions" -> Duration.ZERO;
            case "kafka-console-consumer", "kafka-console-share-consumer" ->
                    ChronoUnit.FOREVER.getDuration();
            case "kafka-console-producer", "kafka-producer-perf-test" ->
                    setting(properties, "max.block.ms");
            case "kafka-consumer-groups", "kafka-share-groups", "kafka-streams-groups" ->
                    GROUP_TOOLS_TIMEOUT;
            default -> setting(properties, API_TIMEOUT);
        };
    }

    static Duration setting(ClientProperties properties, String key) {
        return properties.values().duration(key, 0, Long.MAX_VALUE).orElse(KAFKA_TIMEOUT);
    }

    /** For a command with a timeout of its own. */
    public void limitTo(Duration timeout) {
        limit = timeout;
    }

    boolean outlastsClient() {
        return limit.compareTo(CLIENT_SEARCH) > 0;
    }

    /** Returns once a node answers. */
    void forNode(KqAdmin admin) {
        while (true) {
            try {
                session.await(admin.askNode());
                return;
            } catch (RejectedException e) {
                if (e.code() == ErrorCode.PERMISSION_DENIED) {
                    return;
                }
                String reasons = String.join("; ", e.metadata().values());
                boolean absent = e.code() == ErrorCode.UNREACHABLE && !reasons.contains("TLS");
                if (!absent || !pause("a broker: " + reasons)) {
                    throw e;
                }
            }
        }
    }

    /**
     * A new node answers over gRPC a moment before it can host partitions. Kafka's tools never see
     * that state.
     */
    public void forActiveBroker() {
        if (session.isKafkaTool()) {
            until("an active broker", () -> !lacksActiveBroker());
        }
    }

    private boolean lacksActiveBroker() {
        try {
            return session.await(session.admin().describeCluster()).replicaHosts().stream()
                    .noneMatch(BrokerDescription::up);
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.PERMISSION_DENIED) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Under a Kafka name, has a missing topic created if the cluster allows it, and otherwise waits
     * for it.
     *
     * @return false if the wait has timed out
     */
    public boolean forTopic(String topic) {
        if (!session.isKafkaTool()
                || finds(() -> session.await(session.admin().describeTopic(topic)))) {
            return true;
        }
        forActiveBroker();
        ClientConfig config =
                session.settings().client().toBuilder().autoCreateTopics(mayCreate()).build();
        try (KqConsumer lookup = clients.consumer(config, ConsumerConfig.defaults())) {
            return until(
                    "topic '" + topic + "', which does not exist",
                    () -> finds(() -> lookup.partitionsOf(topic)));
        }
    }

    /** Repeats an attempt until it succeeds; false if the wait has timed out. */
    public boolean until(String awaited, BooleanSupplier attempt) {
        while (!attempt.getAsBoolean()) {
            if (!pause(awaited)) {
                return false;
            }
        }
        return true;
    }

    /** Producers ignore the consumers' setting, also in a file that both use. */
    private boolean mayCreate() {
        return !session.dialect().tool().contains("consumer")
                || session.settings()
                        .properties()
                        .get(AUTO_CREATE)
                        .map(Boolean::parseBoolean)
                        .orElse(true);
    }

    private static boolean finds(Runnable lookup) {
        try {
            lookup.run();
            return true;
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.TOPIC_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** False if there is no time for another attempt. */
    private boolean pause(String awaited) {
        Terminal terminal = session.terminal();
        Duration elapsed = Duration.ofNanos(terminal.clock().nanoTime() - startNanos);
        if (elapsed.compareTo(limit) >= 0 || terminal.interrupts().requested()) {
            return false;
        }
        if (!announced && session.isKafkaTool()) {
            announced = true;
            session.notice("Waiting for " + awaited + ".");
        }
        terminal.interrupts().pause(PAUSE);
        return true;
    }
}
