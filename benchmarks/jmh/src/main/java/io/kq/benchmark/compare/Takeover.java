package io.kq.benchmark.compare;

import io.kq.benchmark.compare.Product.Batching;
import io.kq.benchmark.compare.Product.Writer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;

/**
 * Partitions that change hands: 6 of them, 20 records a second in each. A member joins another one,
 * leaves, joins again; then the first one is killed.
 */
final class Takeover {

    private static final int PARTITIONS = 6;
    private static final int PERIOD_MILLIS = 50;
    private static final long WAIT_MAX_NANOS = 90_000_000_000L;

    /** A record's partition as a member process printed it, and when that was read. */
    private record Event(long nanos, int member, int partition) {}

    private final Product product;
    private final String bootstrap;
    private final String topic;
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final List<Process> members = new ArrayList<>();

    Takeover(Product product, String bootstrap, String topic) {
        this.product = product;
        this.bootstrap = bootstrap;
        this.topic = topic;
    }

    Figures run() throws IOException, InterruptedException {
        AtomicBoolean stop = new AtomicBoolean();
        try (Writer writer = product.writer(Batching.PROMPT)) {
            Thread sender = new Thread(() -> send(writer, stop), "sender");
            sender.start();
            try {
                return changeHands();
            } finally {
                members.forEach(Process::destroyForcibly);
                stop.set(true);
                sender.join();
            }
        }
    }

    private void send(Writer writer, AtomicBoolean stop) {
        byte[] value = new byte[16];
        while (!stop.get()) {
            for (int i = 0; i < PARTITIONS; i++) {
                writer.send(topic, i, value, well -> {});
            }
            sleep(PERIOD_MILLIS);
        }
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Figures changeHands() throws IOException, InterruptedException {
        int first = spawn();
        awaitOwned(Map.of(first, PARTITIONS));
        sleep(6_000);
        long joins = System.nanoTime();
        int second = spawn();
        awaitOwned(Map.of(first, 3, second, 3));
        sleep(3_000);
        Set<Integer> moved = read(second, joins);
        double stayGap = gap(joins, p -> !moved.contains(p));
        double moveGap = gap(joins, moved::contains);
        long leaves = System.nanoTime();
        members.get(second).getOutputStream().close();
        members.get(second).waitFor();
        awaitOwned(Map.of(first, PARTITIONS));
        sleep(2_000);
        double leaveGap = gap(leaves, p -> true);
        int third = spawn();
        awaitOwned(Map.of(first, 3, third, 3));
        sleep(6_000);
        Set<Integer> lost = read(first, System.nanoTime() - 500_000_000L);
        long kill = System.nanoTime();
        members.get(first).destroyForcibly().waitFor();
        awaitOwned(Map.of(third, PARTITIONS));
        return new Figures()
                .with("stays", stayGap)
                .with("moves", moveGap)
                .with("leaves", leaveGap)
                .with(
                        "killed",
                        lost.stream().mapToDouble(p -> after(kill, third, p)).max().orElse(-1));
    }

    private int spawn() throws IOException {
        int member = members.size();
        Process process =
                new ProcessBuilder(
                                ProcessHandle.current().info().command().orElse("java"),
                                "-Xmx128m",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                product.getClass().getName(),
                                bootstrap,
                                "member",
                                topic,
                                topic + "-readers")
                        .redirectError(Redirect.INHERIT)
                        .start();
        members.add(process);
        Thread reader = new Thread(() -> readEvents(member, process), "member-" + member);
        reader.setDaemon(true);
        reader.start();
        return member;
    }

    private void readEvents(int member, Process process) {
        try (BufferedReader in =
                new BufferedReader(
                        new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                events.add(new Event(System.nanoTime(), member, Integer.parseInt(line)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Set<Integer> read(int member, long since) {
        Set<Integer> partitions = new HashSet<>();
        for (Event event : events) {
            if (event.nanos() >= since && event.member() == member) {
                partitions.add(event.partition());
            }
        }
        return partitions;
    }

    private void awaitOwned(Map<Integer, Integer> wanted) {
        long deadline = System.nanoTime() + WAIT_MAX_NANOS;
        while (System.nanoTime() < deadline) {
            long since = System.nanoTime() - 400_000_000L;
            if (wanted.entrySet().stream()
                    .allMatch(want -> read(want.getKey(), since).size() == want.getValue())) {
                return;
            }
            sleep(20);
        }
        throw new IllegalStateException("the members do not reach " + wanted);
    }

    /** How much longer than usual one of these partitions was without a record, whoever read it. */
    private double gap(long since, IntPredicate partitions) {
        Map<Integer, Long> last = new HashMap<>();
        long longest = 0;
        for (Event event : events) {
            if (partitions.test(event.partition())) {
                Long before = last.put(event.partition(), event.nanos());
                if (before != null && event.nanos() >= since) {
                    longest = Math.max(longest, event.nanos() - before);
                }
            }
        }
        return Math.max(0, longest / 1e9 - PERIOD_MILLIS / 1e3);
    }

    /** From {@code since} to the member's first record of the partition. */
    private double after(long since, int member, int partition) {
        return events.stream()
                .filter(
                        e ->
                                e.nanos() > since
                                        && e.member() == member
                                        && e.partition() == partition)
                .mapToDouble(e -> (e.nanos() - since) / 1e9)
                .findFirst()
                .orElse(-1);
    }
}
