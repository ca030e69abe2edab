package io.kq.cli.consume;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.ConsumerRecord;
import io.kq.client.KqConsumer;
import io.kq.client.KqConsumer.Range;
import io.kq.client.KqReader;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One run: polls, prints, counts, until one of the ends that were asked for, a signal, or the end
 * of the topic. Output is buffered while records keep coming and handed on when they pause.
 */
final class ConsumeRun {

    private static final Duration TROUBLE_AFTER = Duration.ofSeconds(3);
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private final Session session;
    private final Terminal terminal;
    private final Clock clock;
    private final Source source;
    private final StartOptions options;
    private final RecordWriter writer;
    private final PipeContents inPipe = new PipeContents();

    /** Partitions that were read up to where they ended at the start. */
    private final Set<TopicPartition> atEnd = new HashSet<>();

    private volatile boolean stopping;
    private boolean troubleTold;
    private long troubleSinceNanos;
    private long count;

    /** Of the last poll. */
    private int printed;

    ConsumeRun(Session session, Source source, StartOptions options, RecordWriter writer) {
        this.session = session;
        this.terminal = session.terminal();
        this.clock = terminal.clock();
        this.source = source;
        this.options = options;
        this.writer = writer;
        this.troubleSinceNanos = clock.nanoTime();
    }

    /** What is read, and by whom. */
    interface Source {

        /** Opens the consumer; the run closes it. */
        KqReader open();

        /** The partitions that {@link #open}'s consumer reads. */
        ReadPartitions partitions();

        /** The one topic, if it is one. */
        Optional<String> topic();
    }

    void run() {
        try (KqReader consumer = source.open()) {
            terminal.interrupts().onInterrupt(() -> onInterrupt(consumer));
            ReadPartitions partitions = source.partitions();
            partitions.start();
            writer.begin(terminal);
            try {
                poll(consumer, partitions);
            } catch (RejectedException e) {
                throw e.code() == ErrorCode.TOPIC_NOT_FOUND ? topicGone(e) : Explanation.of(e);
            } finally {
                writer.end(terminal);
                terminal.flush();
                session.notice("Processed a total of " + count + " messages");
            }
        }
    }

    private CommandFailure topicGone(RejectedException e) {
        String topic = e.metadata().getOrDefault("name", source.topic().orElse(""));
        return CommandFailure.from(e, "Topic '" + topic + "' no longer exists.")
                .didYouMean("")
                .next("kq topics --list");
    }

    private void poll(KqReader consumer, ReadPartitions assignment) {
        Map<TopicPartition, Range> ends = ends(consumer, assignment);
        StallWatch stalls = new StallWatch(session, consumer);
        boolean idle = false;
        long lastRecord = clock.nanoTime();
        long lastRefresh = lastRecord;
        while (!isDone(consumer, assignment, ends)) {
            List<ConsumerRecord> records = next(consumer, assignment, idle);
            handOn(consumer, records, assignment);
            long now = clock.nanoTime(); // whoever reads the output may have taken its time
            consumer.takeJumps().forEach(this::tell);
            stalls.look(ends);
            tellTrouble(assignment);
            if (records.isEmpty()) {
                if (!idle) {
                    terminal.flush();
                }
                idle = true;
                if (options.timeoutMillis != null
                        && now - lastRecord >= options.timeoutMillis * 1_000_000) {
                    return;
                }
            } else {
                idle = false;
                lastRecord = now;
            }
            if (isDue(assignment, now - lastRefresh)) {
                assignment.refresh();
                lastRefresh = now;
            }
        }
    }

    private Map<TopicPartition, Range> ends(KqReader consumer, ReadPartitions assignment) {
        if (!options.stopsAtEnd()) {
            return Map.of();
        }
        return assignment.selection().orElseGet(() -> consumer.offsets(assignment.atTheStart()));
    }

    /** What came after an end was asked for lies behind it. */
    private boolean isDue(ReadPartitions assignment, long nanos) {
        return (assignment.hasPattern() || !options.stopsAtEnd())
                && assignment.refreshEvery().filter(every -> nanos >= every.toNanos()).isPresent();
    }

    private List<ConsumerRecord> next(KqReader consumer, ReadPartitions assignment, boolean idle) {
        try {
            List<ConsumerRecord> records = consumer.poll(idle ? waitMax() : Duration.ZERO);
            return assignment.selection().map(ranges -> within(ranges, records)).orElse(records);
        } catch (RejectedException e) {
            boolean followed =
                    e.code() == ErrorCode.TOPIC_NOT_FOUND
                            && assignment.hasPattern()
                            && assignment.refresh();
            if (!followed) {
                throw e;
            }
            return List.of();
        }
    }

    private static List<ConsumerRecord> within(
            Map<TopicPartition, Range> ranges, List<ConsumerRecord> records) {
        return records.stream()
                .filter(record -> {
                    Range range =
                            ranges.get(new TopicPartition(record.topic(), record.partition()));
                    return range != null && record.offset() < range.end();
                })
                .toList();
    }

    private Duration waitMax() {
        Long timeout = options.timeoutMillis;
        return timeout == null || timeout > WAIT_MAX.toMillis()
                ? WAIT_MAX
                : Duration.ofMillis(Math.max(1, timeout));
    }

    private boolean isDone(
            KqReader consumer, ReadPartitions assignment, Map<TopicPartition, Range> ends) {
        if (stopping || (options.maxMessages != null && count >= options.maxMessages)) {
            return true;
        }
        if (!options.stopsAtEnd()) {
            return false;
        }
        Set<TopicPartition> read = assignment.partitions();
        return read.isEmpty()
                ? assignment.areReadByOthers(ends)
                : read.stream().allMatch(partition -> isAtEnd(consumer, partition, ends));
    }

    private boolean isAtEnd(
            KqReader consumer, TopicPartition partition, Map<TopicPartition, Range> ends) {
        Range range = ends.get(partition);
        if (range == null || atEnd.contains(partition)) {
            return true;
        }
        long position = consumer.position(partition);
        boolean reached =
                position == range.end()
                        || (position > range.end() && exists(consumer, partition, position));
        if (reached) {
            atEnd.add(partition);
        }
        return reached;
    }

    /** A group may be behind the end because records were lost: then it goes back, and reads on. */
    private static boolean exists(KqReader consumer, TopicPartition partition, long position) {
        Range now = consumer.offsets(Set.of(partition)).get(partition);
        return now == null || position <= now.end();
    }

    /**
     * What a full disk or a closed pipe did not take counts as not read: a group gives it again.
     */
    private void handOn(
            KqReader consumer, List<ConsumerRecord> records, ReadPartitions assignment) {
        try {
            print(consumer, records, assignment.commits());
            if (assignment.commits() && !records.isEmpty()) {
                terminal.flush();
            }
            if (records.isEmpty()) {
                terminal.requireReader();
            }
        } catch (Terminal.OutputClosedException e) {
            putBack(consumer, records.subList(printed, records.size()));
            Map<TopicPartition, Long> unseen = inPipe.firstOffsets();
            unseen.keySet().retainAll(assignment.partitions());
            unseen.forEach((at, offset) -> consumer.seek(at, KqConsumer.Position.offset(offset)));
            throw e;
        } catch (RuntimeException e) {
            putBack(consumer, records);
            throw e;
        }
    }

    /** What is not asked for any more counts as not read too. */
    private void print(KqReader consumer, List<ConsumerRecord> records, boolean ofGroup) {
        printed = 0;
        for (int i = 0; i < records.size(); i++) {
            if (options.maxMessages != null && count >= options.maxMessages) {
                putBack(consumer, records.subList(i, records.size()));
                return;
            }
            long before = terminal.bytesWritten();
            writer.write(terminal, records.get(i));
            if (ofGroup) {
                inPipe.add(records.get(i), before, terminal.bytesWritten());
            }
            count++;
            printed++;
        }
    }

    private static void putBack(KqReader consumer, List<ConsumerRecord> records) {
        Set<TopicPartition> sought = new HashSet<>();
        for (ConsumerRecord record : records) {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            if (sought.add(partition)) {
                consumer.seek(partition, KqConsumer.Position.offset(record.offset()));
            }
        }
    }

    private void tell(KqReader.Jump jump) {
        atEnd.remove(jump.partition());
        session.notice(
                jump.from() < jump.to()
                        ? String.format(
                                Locale.ROOT,
                                "WARNING: offsets %d to %d of %s were deleted before they were"
                                        + " read.",
                                jump.from(),
                                jump.to() - 1,
                                jump.partition())
                        : String.format(
                                Locale.ROOT,
                                "WARNING: records of %s were lost: resuming at offset %d instead of"
                                        + " %d.",
                                jump.partition(),
                                jump.to(),
                                jump.from()));
    }

    /** Said once for each reason, and not at once: a coordinator that moves is not worth a word. */
    private void tellTrouble(ReadPartitions assignment) {
        Optional<String> now = assignment.trouble();
        long nanos = clock.nanoTime();
        if (now.isEmpty()) {
            if (troubleTold) {
                session.notice("Rejoined the group.");
            }
            troubleTold = false;
            troubleSinceNanos = nanos;
        } else if (!troubleTold && nanos - troubleSinceNanos >= TROUBLE_AFTER.toNanos()) {
            troubleTold = true;
            session.notice("WARNING: disconnected from the group, retrying: " + now.get());
        }
    }

    /** On the signal's thread: the command ends by itself, after the record it is in. */
    private void onInterrupt(KqReader consumer) {
        stopping = true;
        consumer.wakeup();
        terminal.interrupts().awaitCommandEnd();
    }
}
