package io.kq.client.properties;

import io.kq.protocol.Suggestion;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The keys of Kafka's clients and of kq's, and which of them take effect. */
public final class KnownKeys {

    /** Obeyed by every client, or checked by {@link TlsProperties} or {@link LoginProperties}. */
    private static final Set<String> CONNECTION =
            words(
                    """
                    bootstrap.servers bootstrap.controllers client.id request.timeout.ms
                    security.protocol tls.ca tls.cert tls.key
                    auth.token.file auth.user auth.password.file
                    ssl.truststore.location ssl.truststore.password ssl.truststore.type
                    ssl.truststore.certificates ssl.keystore.location ssl.keystore.password
                    ssl.keystore.type ssl.keystore.key ssl.keystore.certificate.chain
                    ssl.key.password ssl.endpoint.identification.algorithm
                    ssl.engine.factory.class sasl.mechanism sasl.jaas.config sasl.username
                    sasl.password sasl.oauthbearer.token.endpoint.url
                    sasl.kerberos.service.name sasl.kerberos.keytab sasl.kerberos.principal
                    """);

    private static final Set<String> CONNECTION_IGNORED =
            words(
                    """
                    client.dns.lookup config.providers connections.max.idle.ms
                    default.api.timeout.ms enable.metrics.push metadata.max.age.ms
                    bootstrap.resolve.timeout.ms metadata.cluster.check.enable
                    metadata.recovery.rebootstrap.trigger.ms metadata.recovery.strategy
                    metric.reporters metrics.num.samples metrics.recording.level
                    metrics.sample.window.ms auto.include.jmx.reporter receive.buffer.bytes
                    reconnect.backoff.max.ms reconnect.backoff.ms retries retry.backoff.max.ms
                    retry.backoff.ms security.providers send.buffer.bytes
                    socket.connection.setup.timeout.max.ms socket.connection.setup.timeout.ms
                    ssl.cipher.suites ssl.client.auth ssl.enabled.protocols
                    ssl.keymanager.algorithm ssl.protocol ssl.provider
                    ssl.secure.random.implementation ssl.trustmanager.algorithm
                    sasl.client.callback.handler.class
                    api.version.request api.version.fallback.ms broker.address.family
                    broker.version.fallback debug enable.ssl.certificate.verification
                    socket.keepalive.enable socket.timeout.ms statistics.interval.ms
                    """);

    /** Of login methods, monitoring plug-ins and schema registry serializers. */
    private static final List<String> IGNORED_PREFIXES =
            List.of(
                    "sasl.kerberos.",
                    "sasl.login.",
                    "sasl.oauthbearer.",
                    "config.providers.",
                    "metrics.context.",
                    "metrics.jmx.",
                    "default.list.",
                    "schema.registry.",
                    "basic.auth.",
                    "bearer.auth.",
                    "confluent.",
                    "apicurio.",
                    "spring.json.",
                    "spring.deserializer.");

    private static final Set<String> PRODUCER =
            words(
                    """
                    acks batch.size buffer.memory compression.type delivery.timeout.ms
                    enable.idempotence linger.ms max.block.ms transactional.id
                    transaction.timeout.ms transaction.two.phase.commit.enable
                    key.serializer value.serializer
                    """);

    private static final Set<String> PRODUCER_IGNORED =
            words(
                    """
                    compression.gzip.level compression.lz4.level compression.zstd.level
                    interceptor.classes max.in.flight.requests.per.connection max.request.size
                    metadata.max.idle.ms partitioner.adaptive.partitioning.enable
                    partitioner.availability.timeout.ms partitioner.class partitioner.ignore.keys
                    partitioner.rack.aware client.rack buffer.memory.allocation.strategy
                    key.serializer.encoding value.serializer.encoding serializer.encoding
                    auto.register.schemas use.latest.version normalize.schemas
                    latest.compatibility.strict key.subject.name.strategy
                    value.subject.name.strategy
                    message.max.bytes queue.buffering.max.messages queue.buffering.max.kbytes
                    """);

    private static final Set<String> CONSUMER =
            words(
                    """
                    auto.commit.interval.ms auto.offset.reset enable.auto.commit fetch.max.bytes
                    group.id group.instance.id group.remote.assignor isolation.level
                    max.partition.fetch.bytes max.poll.interval.ms partition.assignment.strategy
                    session.timeout.ms key.deserializer value.deserializer client.rack
                    """);

    private static final Set<String> CONSUMER_IGNORED =
            words(
                    """
                    allow.auto.create.topics check.crcs exclude.internal.topics
                    fetch.max.wait.ms fetch.min.bytes group.protocol heartbeat.interval.ms
                    interceptor.classes internal.leave.group.on.close
                    internal.throw.on.fetch.stable.offset.unsupported max.poll.records
                    rebalance.timeout.ms share.acknowledgement.mode share.acquire.mode
                    key.deserializer.encoding value.deserializer.encoding deserializer.encoding
                    specific.avro.reader specific.protobuf.key.type specific.protobuf.value.type
                    json.key.type json.value.type enable.partition.eof fetch.wait.max.ms
                    """);

    private static final Set<String> SHARE_CONSUMER =
            words(
                    "group.id max.poll.interval.ms max.poll.records key.deserializer"
                            + " value.deserializer");

    /** librdkafka's names, as in the files that hosted services offer for download. */
    private static final Map<String, String> ALIASES =
            Map.of(
                    "metadata.broker.list", "bootstrap.servers",
                    "sasl.mechanisms", "sasl.mechanism",
                    "ssl.ca.location", "tls.ca",
                    "ssl.certificate.location", "tls.cert",
                    "ssl.key.location", "tls.key",
                    "request.required.acks", "acks",
                    "compression.codec", "compression.type",
                    "queue.buffering.max.ms", "linger.ms",
                    "message.timeout.ms", "delivery.timeout.ms",
                    "message.send.max.retries", "retries");

    private static final int PREFIX_CHARACTERS_MIN = 4;

    private KnownKeys() {}

    private static Set<String> words(String text) {
        return Set.of(text.strip().replace('\n', ' ').split(" "));
    }

    /** The name under which a setting is looked up. */
    static String canonical(String key) {
        return ALIASES.getOrDefault(key, key);
    }

    /** Whether any client has this key. */
    public static boolean isKnown(String key) {
        return belongsTo(ClientRole.PRODUCER, key) || belongsTo(ClientRole.CONSUMER, key);
    }

    /** Whether this kind of client has it. */
    public static boolean belongsTo(ClientRole role, String key) {
        return takesEffect(role, key)
                || CONNECTION_IGNORED.contains(key)
                || IGNORED_PREFIXES.stream().anyMatch(key::startsWith)
                || (role == ClientRole.PRODUCER && PRODUCER_IGNORED.contains(key))
                || (role == ClientRole.CONSUMER && CONSUMER_IGNORED.contains(key))
                || (role == ClientRole.SHARE_CONSUMER && belongsTo(ClientRole.CONSUMER, key));
    }

    /** Whether kq's client of this kind uses it. */
    public static boolean takesEffect(ClientRole role, String key) {
        return CONNECTION.contains(key)
                || (role == ClientRole.PRODUCER && PRODUCER.contains(key))
                || (role == ClientRole.CONSUMER && CONSUMER.contains(key))
                || (role == ClientRole.SHARE_CONSUMER && SHARE_CONSUMER.contains(key));
    }

    /** Whether it is about encryption. */
    public static boolean isTls(String key) {
        return key.equals("security.protocol") || key.startsWith("ssl.") || key.startsWith("tls.");
    }

    /** The key that an unknown one was probably meant to be. */
    public static Optional<String> meant(String key) {
        TreeSet<String> all = new TreeSet<>();
        Stream.of(
                        CONNECTION,
                        CONNECTION_IGNORED,
                        PRODUCER,
                        PRODUCER_IGNORED,
                        CONSUMER,
                        CONSUMER_IGNORED)
                .forEach(all::addAll);
        // Frameworks and container images add a prefix and write - or _ for the dots.
        String dotted = "." + key.replace('_', '.').replace('-', '.');
        return all.stream()
                .filter(known -> dotted.endsWith("." + known))
                .max(Comparator.comparingInt(String::length))
                .or(() -> completion(all, key))
                .or(() -> Suggestion.nearest(key, all));
    }

    private static Optional<String> completion(Set<String> all, String start) {
        return all.stream()
                .filter(key -> start.length() >= PREFIX_CHARACTERS_MIN && key.startsWith(start))
                .min(Comparator.comparingInt(String::length));
    }
}
