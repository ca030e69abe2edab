package io.kq.client;

import io.kq.client.ProducerConfig.Acks;
import io.kq.client.ProducerConfig.Compression;
import io.kq.client.properties.PropertyValues;
import java.util.Map;
import java.util.Optional;

/** Translates the properties of Kafka's producer. */
final class ProducerTranslation {

    private static final String IDEMPOTENCE = "enable.idempotence";
    private static final String PARTITIONER = "partitioner.class";
    private static final String TWO_PHASE = "transaction.two.phase.commit.enable";

    /** Some tutorials write {@code 2} for {@code all}: the leader and its replicas. */
    private static final Map<String, Acks> ACKS =
            Map.of(
                    "0",
                    Acks.NONE,
                    "1",
                    Acks.LEADER,
                    "2",
                    Acks.ALL,
                    "all",
                    Acks.ALL,
                    "-1",
                    Acks.ALL);

    private static final Map<String, Compression> CODECS =
            Map.of(
                    "none", Compression.NONE,
                    "gzip", Compression.GZIP,
                    "snappy", Compression.SNAPPY,
                    "lz4", Compression.LZ4,
                    "zstd", Compression.ZSTD);

    private ProducerTranslation() {}

    static ProducerConfig producer(PropertyValues values) {
        requireBuiltInPartitioner(values);
        ProducerConfig defaults = ProducerConfig.defaults();
        Acks acks = values.choice("acks", ACKS, "0, 1, all or -1").orElse(defaults.acks());
        boolean idempotent = values.flag(IDEMPOTENCE).orElse(acks == Acks.ALL);
        if (idempotent && acks != Acks.ALL) {
            throw values.invalid(IDEMPOTENCE, IDEMPOTENCE + "=true requires acks=all", "");
        }
        long batchBytes =
                values.bytes("batch.size", 0, 64 << 20).orElse((long) defaults.batchBytesMax());
        return new ProducerConfig(
                acks,
                idempotent,
                values.duration("linger.ms", 0, Long.MAX_VALUE).orElse(defaults.linger()),
                (int) Math.max(1, batchBytes), // to Kafka, 0 means a batch for each record
                values.bytes("buffer.memory", 1 << 20, 1L << 40).orElse(defaults.bufferBytesMax()),
                values.duration("max.block.ms", 0, Long.MAX_VALUE).orElse(defaults.blockMax()),
                values.duration("delivery.timeout.ms", 0, Long.MAX_VALUE)
                        .orElse(defaults.deliveryTimeout()),
                values.choice("compression.type", CODECS, "none, gzip, snappy, lz4 or zstd")
                        .orElse(defaults.compression()));
    }

    /** Ignoring an application's own would put a key's records into two partitions. */
    private static void requireBuiltInPartitioner(PropertyValues values) {
        Optional<String> name = values.text(PARTITIONER);
        if (name.isPresent() && !name.get().startsWith("org.apache.kafka.clients.producer.")) {
            throw values.unsupported(
                    PARTITIONER,
                    PARTITIONER + "=" + name.get() + " is not supported",
                    "remove it to partition by the key's hash, or give each record a partition");
        }
    }

    static Optional<TransactionConfig> transaction(PropertyValues values) {
        if (values.flag(TWO_PHASE).orElse(false)) {
            throw values.unsupported(TWO_PHASE, "two-phase commit is not supported", "");
        }
        return values.text("transactional.id")
                .map(id ->
                        values.duration("transaction.timeout.ms", 1, Integer.MAX_VALUE)
                                .map(timeout -> new TransactionConfig(id, timeout))
                                .orElse(TransactionConfig.of(id)));
    }
}
