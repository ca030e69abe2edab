import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Times each record from the source's acknowledgement until a consumer of the copy has it. */
record SteadyRate(Topics source, Topics target) {

    static final String TOPIC = "steady";

    private static final int RECORDS_PER_SECOND = 500;

    record Result(double p50Millis, double p99Millis) {}

    /** At a higher rate, because the JIT compilers count requests. */
    void warmUp(Copier copier) throws Exception {
        copy(copier, 4 * RECORDS_PER_SECOND, Example.IS_QUICK ? 1 : 20);
    }

    Result copy(Copier copier) throws Exception {
        return copy(copier, RECORDS_PER_SECOND, Example.IS_QUICK ? 1 : 4);
    }

    /** An additional first second, in which the clients connect, does not count. */
    private Result copy(Copier copier, int rate, int seconds) throws Exception {
        TopicPartition copy = new TopicPartition(copier.copyOf(TOPIC), 0);
        long start = source.endOffsets(TOPIC).get(new TopicPartition(TOPIC, 0));
        copier.resume();
        Example.await(
                copy + " has caught up", () -> target.endOffsets(copy.topic()).get(copy) == start);
        int count = rate * (1 + seconds);
        CompletableFuture<long[]> sent = CompletableFuture.supplyAsync(() -> send(rate, count));
        long[] received = receive(copy, start, count);
        long[] acknowledged = sent.get();
        copier.pause();
        double[] lags =
                IntStream.range(rate, count)
                        .mapToDouble(i -> (received[i] - acknowledged[i]) / 1e6)
                        .sorted()
                        .toArray();
        return new Result(lags[lags.length / 2], lags[lags.length * 99 / 100]);
    }

    private long[] send(int rate, int count) {
        long[] nanos = new long[count];
        try (var producer = source.producer(Map.of("linger.ms", 0))) {
            long dueNanos = System.nanoTime();
            for (int i = 0; i < count; i++) {
                int index = i;
                dueNanos += 1_000_000_000 / rate;
                LockSupport.parkNanos(dueNanos - System.nanoTime());
                producer.send(
                        new ProducerRecord<>(TOPIC, Integer.toString(index)),
                        (written, failure) -> nanos[index] = System.nanoTime());
            }
        }
        return nanos;
    }

    private long[] receive(TopicPartition copy, long start, int count) {
        long[] nanos = new long[count];
        long deadlineNanos = System.nanoTime() + MirrorBenchmark.ROUND_TIMEOUT.toNanos();
        try (var consumer = target.consumer(Map.of())) {
            consumer.assign(List.of(copy));
            consumer.seek(copy, start);
            for (int next = 0; next < count; ) {
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new AssertionError("Record " + next + " has not reached " + copy + ".");
                }
                for (ConsumerRecord<String, String> one : consumer.poll(Duration.ofMillis(100))) {
                    if (Integer.parseInt(one.value()) != next) {
                        throw new AssertionError("Expected record " + next + ", not " + one + ".");
                    }
                    nanos[next++] = System.nanoTime();
                }
            }
        }
        return nanos;
    }
}
