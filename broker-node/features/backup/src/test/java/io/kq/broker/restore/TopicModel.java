package io.kq.broker.restore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** What applications have written to a topic, and what its operators have set. No product code. */
final class TopicModel {
    /** The model's limit by size counts each record as this large, which none exceeds. */
    private static final int RECORD_BYTES_MAX = 150;

    /** {@code value} is empty for a tombstone. */
    record Written(long timestampMillis, String key, String value, long dueMillis) {}

    final String name;
    final Map<String, String> configs;

    /** By offset. */
    final List<Written> records = new ArrayList<>();

    final Set<Long> finishedJobs = new TreeSet<>();
    boolean wasCompacted;
    boolean deleted;
    boolean offline;
    long deletedEnd;
    long purgedEnd;

    /** Points up to this time may report a loss: an object was lost after its local records. */
    long damagedUntilMillis;

    TopicModel(String name, Map<String, String> configs) {
        this.name = name;
        this.configs = new HashMap<>(configs);
        this.wasCompacted = isCompacted();
    }

    boolean isCompacted() {
        return "compact".equals(configs.get("cleanup.policy"));
    }

    /** {@code startOffset} is the first that consumers can read. */
    View view(long startOffset, long defaultRetentionMillis) {
        return new View(
                this,
                startOffset,
                records.size(),
                limit("retention.ms", defaultRetentionMillis),
                limit("retention.bytes", -1),
                wasCompacted,
                Set.copyOf(finishedJobs));
    }

    private long limit(String config, long otherwise) {
        return isCompacted()
                ? -1
                : Long.parseLong(configs.getOrDefault(config, Long.toString(otherwise)));
    }

    /** The topic as applications saw it at one time. */
    record View(
            TopicModel topic,
            long startOffset,
            long endOffset,
            long retentionMillis,
            long retentionBytes,
            boolean compacted,
            Set<Long> finishedJobs) {

        Written at(long offset) {
            return topic.records.get((int) offset);
        }

        LongStream offsets() {
            return LongStream.range(Math.max(startOffset, topic.purgedEnd), endOffset);
        }

        long lastOffsetOf(String key) {
            return offsets().filter(offset -> at(offset).key().equals(key)).max().orElse(-1);
        }

        List<Long> unfinishedJobs() {
            return offsets().boxed().filter(offset -> !finishedJobs.contains(offset)).toList();
        }

        /** The offsets that the configs of that time would still have. */
        List<Long> retained(long nowMillis, boolean ignoresAge) {
            return offsets()
                    .filter(offset -> ignoresAge || !hasExpired(offset, nowMillis))
                    .filter(offset ->
                            retentionBytes < 0
                                    || (topic.records.size() - offset) * RECORD_BYTES_MAX
                                            < retentionBytes)
                    .filter(offset -> !compacted || isCurrentValue(offset))
                    .boxed()
                    .toList();
        }

        private boolean hasExpired(long offset, long nowMillis) {
            boolean awaited =
                    topic.name.equals(SimulatedQueue.TOPIC) && !finishedJobs.contains(offset);
            return !awaited
                    && retentionMillis >= 0
                    && nowMillis - at(offset).timestampMillis() > retentionMillis;
        }

        private boolean isCurrentValue(long offset) {
            return !at(offset).value().isEmpty() && lastOffsetOf(at(offset).key()) == offset;
        }
    }
}
