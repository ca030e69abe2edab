package io.kq.benchmark.compare.load;

import io.kq.client.KqAdmin;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.Invariant;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * The latency of {@code GET /schemas/ids/N} for random ids, as {@code p50} in microseconds.
 *
 * @param versions in the registry, which the first round fills
 */
public record SchemaLookupLoad(int versions) implements Load {

    private static final int VERSIONS_PER_SUBJECT = 10;

    /** The registry makes one change at a time. These only keep it busy. */
    private static final int REGISTRATIONS_IN_FLIGHT = 20;

    @Override
    public Map<String, Double> run(Round round) throws IOException {
        if (lookup(round, versions).getResponseCode() != HttpURLConnection.HTTP_OK) {
            try (KqAdmin admin = KqAdmin.open(round.grpcClient().config())) {
                register(admin.schemas());
            }
        }
        RandomSource random = RandomSource.seeded(round.number());
        Histogram nanos = new Histogram(3);
        long end = System.nanoTime() + round.length().toNanos();
        for (long began = System.nanoTime(); began < end; began = System.nanoTime()) {
            try (InputStream body = lookup(round, 1 + random.nextInt(versions)).getInputStream()) {
                Invariant.check(body.readAllBytes().length > 0, "the response is empty");
            }
            nanos.recordValue(System.nanoTime() - began);
        }
        return Map.of("p50", nanos.getValueAtPercentile(50) / 1e3);
    }

    /** Compatible Avro records of about 500 characters, each with an id of its own. */
    private void register(SchemaRegistry registry) {
        String fields =
                IntStream.range(0, 12)
                        .mapToObj(i -> "{\"name\":\"field" + i + "\",\"type\":\"string\"}")
                        .collect(Collectors.joining(","));
        Deque<CompletableFuture<?>> inFlight = new ArrayDeque<>();
        for (int i = 0; i < versions; i++) {
            String text =
                    "{\"type\":\"record\",\"name\":\"Event\",\"doc\":\""
                            + i
                            + "\",\"fields\":["
                            + fields
                            + "]}";
            inFlight.add(
                    registry.register(
                            NewSchema.of(
                                    "subject-" + i / VERSIONS_PER_SUBJECT,
                                    SchemaDefinition.of(SchemaType.AVRO, text))));
            if (inFlight.size() == REGISTRATIONS_IN_FLIGHT) {
                inFlight.remove().join();
            }
        }
        inFlight.forEach(CompletableFuture::join);
    }

    private static HttpURLConnection lookup(Round round, int id) throws IOException {
        return round.cluster().get(0, "/schemas/ids/" + id);
    }
}
