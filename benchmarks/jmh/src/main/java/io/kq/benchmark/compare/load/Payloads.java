package io.kq.benchmark.compare.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keys and values that are generated before timing starts, and used in turn. */
public final class Payloads {

    private static final List<String> STATES = List.of("created", "paid", "shipped", "delivered");

    /** Empty: records have no key. */
    private final List<byte[]> keys;

    private final List<byte[]> values;

    private Payloads(List<byte[]> keys, List<byte[]> values) {
        this.keys = keys;
        this.values = values;
    }

    /** Random bytes without keys. */
    public static Payloads random(int valueBytes) {
        Random random = new Random(1);
        List<byte[]> values = Stream.generate(() -> new byte[valueBytes]).limit(4096).toList();
        values.forEach(random::nextBytes);
        return new Payloads(List.of(), values);
    }

    /** JSON documents of about 500 bytes, with 10,000 keys of 16 bytes. */
    public static Payloads keyedJson() {
        Random random = new Random(1);
        int count = 10_000;
        return new Payloads(
                IntStream.range(0, count)
                        .mapToObj(i -> String.format(Locale.ROOT, "customer-%07d", i))
                        .map(key -> key.getBytes(US_ASCII))
                        .toList(),
                IntStream.range(0, count)
                        .mapToObj(i -> order(i, random).getBytes(US_ASCII))
                        .toList());
    }

    private static String order(int customer, Random random) {
        return String.format(
                Locale.ROOT,
                """
                {"orderId":"%016x","customerId":"customer-%07d","status":"%s","createdAt":%d,\
                "currency":"EUR","shipping":{"method":"standard","postalCode":"%05d","country":"DE"},\
                "items":[%s]}\
                """,
                random.nextLong(),
                customer,
                STATES.get(random.nextInt(STATES.size())),
                1_700_000_000_000L + random.nextInt(1_000_000_000),
                random.nextInt(100_000),
                String.join(",", Stream.generate(() -> item(random)).limit(4).toList()));
    }

    private static String item(Random random) {
        return String.format(
                Locale.ROOT,
                "{\"sku\":\"SKU-%06d\",\"quantity\":%d,\"unitPriceCents\":%d,\"warehouse\":\"W%02d\"}",
                random.nextInt(1_000_000),
                1 + random.nextInt(5),
                random.nextInt(20_000),
                random.nextInt(20));
    }

    byte @Nullable [] key(long number) {
        return keys.isEmpty() ? null : keys.get((int) (number % keys.size()));
    }

    byte[] value(long number) {
        return values.get((int) (number % values.size()));
    }

    double meanValueBytes() {
        return values.stream().mapToInt(value -> value.length).average().orElseThrow();
    }
}
