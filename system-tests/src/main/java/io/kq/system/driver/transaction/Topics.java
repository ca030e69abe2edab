package io.kq.system.driver.transaction;

import io.kq.client.admin.NewTopic;
import io.kq.protocol.TopicPartition;
import io.kq.system.history.HistoryWriter;
import io.kq.system.history.TransactionEvent;
import io.kq.system.history.TransactionEvent.Cleanup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** The workload's topics, and the numbers that their partitions have in the history. Any thread. */
public final class Topics {

    /** Writers fill it, and copiers consume it. */
    public static final String INPUT = "input";

    /** Copiers fill it. */
    public static final String OUTPUT = "output";

    /** Takes the long transactions, so that they do not block the copiers. */
    public static final String LEDGER = "ledger";

    /** Is compacted all the time. */
    public static final String COMPACTED = "compacted";

    /** Retention keeps only its last few kilobytes. */
    public static final String TRIMMED = "trimmed";

    private static final Map<String, String> COMPACTION =
            Map.of(
                    "cleanup.policy", "compact",
                    "segment.bytes", "8192",
                    "min.cleanable.dirty.ratio", "0.01",
                    "delete.retention.ms", "1000");
    private static final Map<String, String> RETENTION =
            Map.of("segment.bytes", "8192", "retention.bytes", "16384");

    /** Small, so that transactions span segments, and sealed ones have aborts. */
    private static final Map<String, String> PLAIN = Map.of("segment.bytes", "65536");

    private record Entry(TopicPartition partition, Cleanup cleanup) {}

    private final int brokers;
    private final HistoryWriter history;
    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    Topics(int brokers, HistoryWriter history) {
        this.brokers = brokers;
        this.history = history;
    }

    /** Numbers the partitions of a topic, and returns the request that creates it. */
    synchronized NewTopic declare(String topic, int partitions, Cleanup cleanup) {
        List<List<Integer>> assignments = new ArrayList<>();
        for (int index = 0; index < partitions; index++) {
            int number = entries.size();
            TopicPartition partition = new TopicPartition(topic, index);
            history.write(
                    t -> new TransactionEvent.Declared(t, number, partition.toString(), cleanup));
            entries.add(new Entry(partition, cleanup));
            assignments.add(replicasLedBy(number));
        }
        Map<String, String> configs =
                new HashMap<>(
                        switch (cleanup) {
                            case COMPACT -> COMPACTION;
                            case DELETE -> RETENTION;
                            case NONE, DROP -> PLAIN;
                        });
        configs.put("min.insync.replicas", Integer.toString(Math.min(2, brokers)));
        return new NewTopic(topic, 0, 0, assignments, configs, true, false);
    }

    /** All brokers, beginning with number {@code first} modulo their count. */
    public List<Integer> replicasLedBy(int first) {
        return IntStream.range(0, brokers).mapToObj(i -> (first + i) % brokers).toList();
    }

    /** Of a topic that was recreated, the new partition's. */
    public int number(TopicPartition partition) {
        return entries.stream().map(Entry::partition).toList().lastIndexOf(partition);
    }

    /** All but those of topics that are meant to be deleted. */
    public List<TopicPartition> all() {
        return entries.stream()
                .filter(entry -> entry.cleanup() != Cleanup.DROP)
                .map(Entry::partition)
                .toList();
    }

    /** The partitions of these topics. */
    public List<TopicPartition> of(String... topics) {
        return all().stream().filter(one -> List.of(topics).contains(one.topic())).toList();
    }
}
