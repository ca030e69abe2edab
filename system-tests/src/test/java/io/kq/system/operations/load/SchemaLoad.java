package io.kq.system.operations.load;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.NewTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.system.check.Verdict;
import io.kq.system.check.ledger.Findings;
import io.kq.system.harness.Companion;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Registers schemas, and writes a valid and an invalid record with each to a validated topic. V1:
 * an acknowledged schema keeps its id. V2: brokers accept the valid record and never the invalid
 * one.
 */
public final class SchemaLoad implements Companion {
    private static final String TOPIC = "validated";

    private final KqAdmin admin;
    private final KqProducer producer;
    private final Repeater repeater = new Repeater();
    private final Map<Integer, String> registered = new ConcurrentHashMap<>();
    private final AtomicLong rounds = new AtomicLong();

    /** Guarded by itself. */
    private final Findings findings = new Findings();

    private volatile boolean resting;
    private int attempts;

    public SchemaLoad(ClientConfig client) {
        admin = KqAdmin.open(client);
        producer = KqProducer.open(client, ProducerConfig.defaults());
    }

    @Override
    public void start() {
        Map<String, String> configs = Map.of("value.schema.validation", "payload");
        admin.createTopic(new NewTopic(TOPIC, 3, 3, List.of(), configs, true, false)).join();
        repeater.every(Duration.ofSeconds(1), "schemas", this::round);
    }

    private synchronized void round() {
        if (resting) {
            return;
        }
        // Versions differ in a default, so each is compatible with the last.
        String tag = "\"attempt-" + ++attempts + "\"";
        String text =
                """
                {"type":"record","name":"Tick","fields":[{"name":"n","type":"string","default":%s}]}
                """
                        .formatted(tag);
        int id =
                admin.schemas()
                        .register(
                                NewSchema.of(
                                        TOPIC + "-value",
                                        SchemaDefinition.of(SchemaType.AVRO, text)))
                        .join()
                        .id();
        require(registered.putIfAbsent(id, tag) == null, "V1", id, "was assigned twice");
        require(isAccepted(id, 0), "V2", id, "rejects a valid record");
        require(!isAccepted(id, 5), "V2", id, "accepts an invalid record");
        rounds.incrementAndGet();
    }

    /** Sends an empty string that claims to have this length. */
    private boolean isAccepted(int id, int length) {
        byte[] value =
                ByteBuffer.allocate(6).put((byte) 0).putInt(id).put((byte) (2 * length)).array();
        try {
            producer.send(ProducerRecord.to(TOPIC, attempts % 3, null, value)).join();
            return true;
        } catch (CompletionException e) {
            if (Repeater.codeOf(e) != ErrorCode.INVALID_RECORD) {
                throw e;
            }
            return false;
        }
    }

    private void require(boolean holds, String rule, int id, String problem) {
        if (!holds) {
            synchronized (findings) {
                findings.violation(rule, "schema %d %s", id, problem);
            }
        }
    }

    @Override
    public Map<String, Long> counters() {
        return resting ? Map.of() : Map.of("registrations and validations", rounds.get());
    }

    @Override
    public synchronized void suspend() {
        resting = true;
    }

    @Override
    public void resume() {
        resting = false;
    }

    @Override
    public void finish() {
        resting = true;
        repeater.finish();
        registered.forEach((id, tag) -> {
            String text =
                    admin.schemas()
                            .schema(id)
                            .thenApply(SchemaDefinition::text)
                            .exceptionally(Throwable::toString)
                            .join();
            require(text.contains(tag), "V1", id, "was " + tag + ", and is now " + text);
        });
    }

    @Override
    public Map<String, Verdict> check() {
        synchronized (findings) {
            return Map.of(
                    "schemas",
                    Verdict.of(
                            findings,
                            List.of(),
                            registered.size() + " schemas; " + rounds + " pairs of records"));
        }
    }

    @Override
    public void close() {
        repeater.close();
        producer.close();
        admin.close();
    }
}
