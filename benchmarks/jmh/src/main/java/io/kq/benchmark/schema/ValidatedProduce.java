package io.kq.benchmark.schema;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.NewTopic;
import io.kq.client.batch.SendCallback;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.Clock;
import io.kq.runtime.Invariant;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Produce throughput without and with id validation. It uses gRPC, where validation costs most,
 * because without it the broker does not read the records at all. The disk's speed varies by more
 * than validation costs, so the result is the median ratio of adjacent rounds, whose order
 * alternates.
 */
public final class ValidatedProduce {

    private static final int WARM_UP_ROUNDS = 6;
    private static final int RECORDS_PER_CLOCK_READ = 1_000;

    private final ClientConfig client;
    private final KqAdmin admin;
    private final Duration roundTime;
    private int topics;

    private ValidatedProduce(ClientConfig client, KqAdmin admin, Duration roundTime) {
        this.roundTime = roundTime;
        this.client = client;
        this.admin = admin;
    }

    /** Arguments: bootstrap address, rounds, milliseconds of a round. */
    public static void main(String[] args) {
        ClientConfig client = ClientConfig.of(args[0]);
        try (KqAdmin admin = KqAdmin.open(client)) {
            ValidatedProduce load =
                    new ValidatedProduce(client, admin, Duration.ofMillis(Long.parseLong(args[2])));
            List.of(1024, 100)
                    .forEach(recordBytes -> load.compare(recordBytes, Integer.parseInt(args[1])));
        }
    }

    private void compare(int recordBytes, int rounds) {
        double[] plain = new double[rounds];
        double[] validated = new double[rounds];
        double[] ratios = new double[rounds];
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            int at = Math.max(0, round);
            if (round % 2 == 0) {
                plain[at] = recordsPerSecond("none", recordBytes);
                validated[at] = recordsPerSecond("id", recordBytes);
            } else {
                validated[at] = recordsPerSecond("id", recordBytes);
                plain[at] = recordsPerSecond("none", recordBytes);
            }
            ratios[at] = validated[at] / plain[at];
        }
        Arrays.sort(ratios);
        Arrays.sort(plain);
        Arrays.sort(validated);
        System.out.printf(
                Locale.ROOT,
                "produce_records_per_s bytes %d plain %.0f (%.0f-%.0f) id_validation %.0f"
                        + " (%.0f-%.0f) ratio %.3f quartiles %.3f-%.3f%n",
                recordBytes,
                plain[rounds / 2],
                plain[0],
                plain[rounds - 1],
                validated[rounds / 2],
                validated[0],
                validated[rounds - 1],
                ratios[rounds / 2],
                ratios[rounds / 4],
                ratios[3 * rounds / 4]);
    }

    private double recordsPerSecond(String validation, int recordBytes) {
        String topic = "t" + topics++;
        var unused =
                admin.createTopic(
                                new NewTopic(
                                        topic,
                                        3,
                                        1,
                                        List.of(),
                                        Map.of("value.schema.validation", validation),
                                        false,
                                        false))
                        .join();
        int id =
                admin.schemas()
                        .register(
                                NewSchema.of(
                                        topic + "-value",
                                        SchemaDefinition.of(SchemaType.AVRO, "\"bytes\"")))
                        .join()
                        .id();
        ProducerRecord record =
                ProducerRecord.of(
                        topic, ByteBuffer.allocate(recordBytes).put((byte) 0).putInt(id).array());
        long count = 0;
        Clock clock = Clock.system();
        long nanos;
        try (KqProducer producer = KqProducer.open(client, ProducerConfig.defaults())) {
            var unusedFirst = producer.send(record).join();
            Tally tally = new Tally();
            long began = clock.nanoTime();
            while (clock.nanoTime() - began < roundTime.toNanos()) {
                for (int i = 0; i < RECORDS_PER_CLOCK_READ; i++) {
                    producer.send(record, tally);
                }
                count += RECORDS_PER_CLOCK_READ;
            }
            producer.flush();
            nanos = clock.nanoTime() - began;
            Invariant.check(
                    tally.acknowledged.get() == count,
                    "%d of %d records were acknowledged",
                    tally.acknowledged.get(),
                    count);
        }
        admin.deleteTopic(topic).join();
        return count * 1e9 / nanos;
    }

    private static final class Tally implements SendCallback {
        final AtomicLong acknowledged = new AtomicLong();

        @Override
        public void onAcknowledged(int partition, long offset) {
            acknowledged.incrementAndGet();
        }

        @Override
        public void onFailed(RejectedException why) {}
    }
}
