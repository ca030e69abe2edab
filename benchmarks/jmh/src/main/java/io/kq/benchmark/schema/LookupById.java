package io.kq.benchmark.schema;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.Clock;
import io.kq.runtime.Invariant;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The latency of {@code GET /schemas/ids/N} for random ids, in a small and in a large registry. */
public final class LookupById {

    private static final int SMALL = 1_000;
    private static final int VERSIONS_PER_SUBJECT = 10;

    /** The registry makes one change at a time. These only keep it busy. */
    private static final int REGISTRATIONS_IN_FLIGHT = 20;

    /** Enough for the JIT compiler, which would otherwise favour the second measurement. */
    private static final int WARM_UP_FACTOR = 2;

    private final RandomSource random = RandomSource.seeded(1);
    private final String url;

    private LookupById(String url) {
        this.url = url;
    }

    /**
     * Arguments: bootstrap address, registry URL, versions of the large registry, lookups. The
     * registry must be empty.
     */
    public static void main(String[] args) throws IOException {
        LookupById lookups = new LookupById(args[1]);
        int versions = Integer.parseInt(args[2]);
        int count = Integer.parseInt(args[3]);
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(args[0]))) {
            register(admin.schemas(), 0, SMALL);
            double small = lookups.medianMicros(SMALL, count);
            register(admin.schemas(), SMALL, versions);
            double large = lookups.medianMicros(versions, count);
            System.out.printf(
                    Locale.ROOT,
                    "lookup_p50_us at_%d %.0f at_%d %.0f ratio %.2f%n",
                    SMALL,
                    small,
                    versions,
                    large,
                    large / small);
        }
    }

    /** Compatible Avro records of about 500 characters, each with an id of its own. */
    private static void register(SchemaRegistry registry, int from, int to) {
        String fields =
                IntStream.range(0, 12)
                        .mapToObj(i -> "{\"name\":\"field" + i + "\",\"type\":\"string\"}")
                        .collect(Collectors.joining(","));
        Deque<CompletableFuture<?>> inFlight = new ArrayDeque<>();
        for (int i = from; i < to; i++) {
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

    private double medianMicros(int ids, int count) throws IOException {
        Clock clock = Clock.system();
        long[] nanos = new long[count];
        for (int i = -WARM_UP_FACTOR * count; i < nanos.length; i++) {
            long began = clock.nanoTime();
            HttpURLConnection call =
                    (HttpURLConnection)
                            URI.create(url + "/schemas/ids/" + (1 + random.nextInt(ids)))
                                    .toURL()
                                    .openConnection();
            call.setRequestProperty("Accept", "application/json");
            try (InputStream body = call.getInputStream()) {
                Invariant.check(body.readAllBytes().length > 0, "the response is empty");
            }
            nanos[Math.max(0, i)] = clock.nanoTime() - began;
        }
        Arrays.sort(nanos);
        return nanos[nanos.length / 2] / 1e3;
    }
}
