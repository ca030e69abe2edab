package io.kq.cli.perf;

import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.ConsumerRecord;
import io.kq.client.KqConsumer;
import io.kq.client.KqConsumer.Position;
import io.kq.client.KqProducer;
import io.kq.client.ProducerRecord;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends records and reads them back, on one thread. Without a rate it is a closed loop: the next
 * record is sent when the last one was read and acknowledged. With one the send times are fixed
 * beforehand, as in {@link ProduceLoad}, and between them it reads.
 */
final class RoundTripLoad {

    private static final Duration WAIT_MAX = Duration.ofMillis(100);

    private final Session session;
    private final KqProducer producer;
    private final KqConsumer consumer;
    private final ProduceLoad.Plan plan;
    private final Duration timeout;
    private final Clock clock;
    private final AckTimer acks;
    private final LatencyHistogram latencies = new LatencyHistogram();

    /** Tag of the first record. Chance keeps records of other runs apart. */
    private final long firstTag = RandomSource.secure().nextLong();

    /** When each record that is not back yet should have been sent, by its tag. */
    private final Map<Long, Long> away = new HashMap<>();

    private long sent;

    /** When a record came back, or was sent while none was away. */
    private long newsNanos;

    private boolean timedOut;
    private volatile boolean stopping;

    RoundTripLoad(
            Session session,
            KqProducer producer,
            KqConsumer consumer,
            ProduceLoad.Plan plan,
            Duration timeout) {
        this.session = session;
        this.producer = producer;
        this.consumer = consumer;
        this.plan = plan;
        this.timeout = timeout;
        this.clock = session.terminal().clock();
        this.acks = new AckTimer(clock);
    }

    /** Runs until all are back, one is refused, none comes for too long, or a signal. */
    RoundTripReport run(List<TopicPartition> partitions) {
        Terminal terminal = session.terminal();
        terminal.interrupts()
                .onInterrupt(() -> {
                    stopping = true;
                    consumer.wakeup();
                    terminal.interrupts().awaitCommandEnd();
                });
        Map<TopicPartition, Position> positions = new HashMap<>();
        partitions.forEach(partition -> positions.put(partition, Position.LATEST));
        consumer.assign(positions);
        long start = clock.nanoTime();
        LiveLine live = new LiveLine(session, start);
        while ((sent < plan.recordCount() || !away.isEmpty()) && !isOver()) {
            step(start);
            if (live.secondsIfDue(clock.nanoTime()) > 0) {
                live.show(
                        "%d sent, %d back, %.3f ms avg latency, %.3f ms max",
                        sent, latencies.count(), latencies.averageMillis(), latencies.maxMillis());
            }
        }
        long elapsed = clock.nanoTime() - start;
        producer.flush();
        live.clear();
        return new RoundTripReport(plan, sent, elapsed, latencies, acks, timedOut);
    }

    private boolean isOver() {
        return stopping || timedOut || acks.failed() > 0;
    }

    /** Sends what is due, or waits for what is away. */
    private void step(long start) {
        if (sent == plan.recordCount()) {
            read(WAIT_MAX);
        } else if (plan.isPaced()) {
            long due = plan.sendTime(start, sent);
            long left = due - clock.nanoTime();
            if (left <= 0) {
                send(due);
            }
            read(Duration.ofNanos(Math.max(0, Math.min(left, WAIT_MAX.toNanos()))));
        } else if (away.isEmpty()) {
            producer.flush();
            send(clock.nanoTime());
        } else {
            read(WAIT_MAX);
        }
    }

    private void send(long begin) {
        long tag = firstTag + sent;
        byte[] value = new byte[plan.recordBytes()];
        Arrays.fill(value, (byte) 'x');
        RecordTag.write(value, tag);
        if (away.isEmpty()) {
            newsNanos = begin;
        }
        away.put(tag, begin);
        sent++;
        producer.send(ProducerRecord.of(plan.topic(), value), acks.start(begin));
    }

    private void read(Duration wait) {
        List<ConsumerRecord> records = consumer.poll(wait);
        long now = clock.nanoTime();
        for (ConsumerRecord record : records) {
            Long begin = away.remove(RecordTag.read(record.value()));
            if (begin != null) {
                latencies.record(now - begin);
                newsNanos = now;
            }
        }
        timedOut = !away.isEmpty() && now - newsNanos >= timeout.toNanos();
    }
}
