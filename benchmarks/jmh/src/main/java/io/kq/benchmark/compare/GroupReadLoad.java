package io.kq.benchmark.compare;

import io.kq.benchmark.compare.Product.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Several new consumer groups, of one member and one thread each, that read the same topic from its
 * start. Timing begins when every member has its first records, so that it excludes the join: Kafka
 * delays a new group's first rebalance by three seconds.
 */
final class GroupReadLoad {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

    private final Product product;
    private final String topic;
    private final long recordCount;

    /**
     * @param recordCount of the topic; a group that reads more or fewer fails the measurement
     */
    GroupReadLoad(Product product, String topic, long recordCount) {
        this.product = product;
        this.topic = topic;
        this.recordCount = recordCount;
    }

    /** The rate is that of all groups together, in MiB/s. */
    Figures run(String groupPrefix, int groupCount, List<Long> nodes) throws InterruptedException {
        List<Group> groups = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(groupCount);
        try {
            for (int i = 0; i < groupCount; i++) {
                groups.add(new Group(groupPrefix + i));
            }
            inParallel(threads, groups, group -> group.readAtLeast(1));
            long bytes = -bytesRead(groups);
            CpuTime before = CpuTime.now(nodes);
            long nanos = -System.nanoTime();
            inParallel(threads, groups, group -> group.readAtLeast(recordCount));
            nanos += System.nanoTime();
            CpuTime after = CpuTime.now(nodes);
            bytes += bytesRead(groups);
            inParallel(threads, groups, Group::verifyEnd);
            return new Figures()
                    .with("rate", bytes * 1e9 / nanos / (1 << 20))
                    .with(after.perGigabyte(before, (double) bytes));
        } finally {
            threads.shutdownNow();
            groups.forEach(group -> group.reader.close());
        }
    }

    private static long bytesRead(List<Group> groups) {
        return groups.stream().mapToLong(group -> group.bytes).sum();
    }

    private static void inParallel(
            ExecutorService threads, List<Group> groups, Consumer<Group> step)
            throws InterruptedException {
        List<Callable<Object>> tasks =
                groups.stream().map(group -> Executors.callable(() -> step.accept(group))).toList();
        try {
            for (Future<Object> task : threads.invokeAll(tasks)) {
                task.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    /** A group's only member. One thread at a time. */
    private final class Group {
        private final String id;
        private final Reader reader;
        private long records;
        private long bytes;

        Group(String id) {
            this.id = id;
            this.reader = product.memberFromStart(topic, id);
        }

        void readAtLeast(long count) {
            long progressNanos = System.nanoTime();
            while (records < count) {
                long before = records;
                reader.poll(POLL, this::count);
                long nowNanos = System.nanoTime();
                if (records > before) {
                    progressNanos = nowNanos;
                } else if (nowNanos - progressNanos > SILENCE_MAX.toNanos()) {
                    throw mismatch();
                }
            }
        }

        void verifyEnd() {
            reader.poll(POLL, this::count);
            if (records != recordCount) {
                throw mismatch();
            }
        }

        private void count(int partition, byte[] value) {
            records++;
            bytes += value.length;
        }

        private IllegalStateException mismatch() {
            return new IllegalStateException(
                    "group %s read %d records of %d in %s"
                            .formatted(id, records, recordCount, topic));
        }
    }
}
