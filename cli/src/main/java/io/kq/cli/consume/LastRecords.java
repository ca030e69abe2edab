package io.kq.cli.consume;

import io.kq.client.ConsumerRecord;
import io.kq.client.KqConsumer.Range;
import io.kq.protocol.TopicPartition;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds where the newest records of a set of partitions start. Offsets alone cannot tell:
 * transaction markers, aborted records and compaction leave gaps. So it reads each partition
 * backwards in growing steps, and keeps only offsets and timestamps.
 */
final class LastRecords {

    /** Reads the records of an offset range, in order. */
    interface Scanner {
        void scan(TopicPartition partition, Range range, Consumer<ConsumerRecord> each);
    }

    private record Entry(TopicPartition partition, long offset, long timestampMillis) {}

    private final int count;
    private final Scanner scanner;

    /** The newest records so far, with the oldest at the head. */
    private final PriorityQueue<Entry> newest =
            new PriorityQueue<>(
                    Comparator.comparingLong(Entry::timestampMillis)
                            .thenComparingLong(Entry::offset)
                            .thenComparing(Entry::partition));

    private LastRecords(int count, Scanner scanner) {
        this.count = count;
        this.scanner = scanner;
    }

    /** The end of each log's range that holds its part of the newest {@code count} records. */
    static Map<TopicPartition, Range> find(
            int count, Map<TopicPartition, Range> logs, Scanner scanner) {
        LastRecords search = new LastRecords(count, scanner);
        new TreeMap<>(logs).forEach(search::add);
        Map<TopicPartition, Long> starts = new HashMap<>();
        search.newest.forEach(entry -> starts.merge(entry.partition(), entry.offset(), Math::min));
        Map<TopicPartition, Range> found = new HashMap<>();
        logs.forEach((partition, log) ->
                found.put(
                        partition,
                        new Range(starts.getOrDefault(partition, log.end()), log.end())));
        return found;
    }

    private void add(TopicPartition partition, Range log) {
        int missing = count;
        long end = log.end();
        long timestamp = Long.MAX_VALUE;
        for (long step = count; missing > 0 && end > log.start(); step *= 2) {
            long start = Math.max(log.start(), end - step);
            Deque<Entry> entries = lastOf(partition, new Range(start, end), missing);
            missing -= entries.size();
            while (!entries.isEmpty()) {
                Entry entry = entries.removeLast();
                // Producers set timestamps, but a record is never newer than its successors.
                timestamp = Math.min(timestamp, entry.timestampMillis());
                newest.add(new Entry(partition, entry.offset(), timestamp));
                if (newest.size() > count) {
                    newest.remove();
                }
            }
            end = start;
        }
    }

    private Deque<Entry> lastOf(TopicPartition partition, Range range, int limit) {
        Deque<Entry> entries = new ArrayDeque<>();
        scanner.scan(
                partition,
                range,
                record -> {
                    entries.addLast(
                            new Entry(partition, record.offset(), record.timestampMillis()));
                    if (entries.size() > limit) {
                        entries.removeFirst();
                    }
                });
        return entries;
    }
}
