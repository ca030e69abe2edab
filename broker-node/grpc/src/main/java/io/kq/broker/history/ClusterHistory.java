package io.kq.broker.history;

import io.kq.broker.history.LineName.Measure;
import io.kq.broker.history.Measurement.Value;
import io.kq.broker.history.Measurement.Values;
import io.kq.broker.history.NodeTraffic.Extent;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * What the cluster did, as far as this node remembers. At most {@link #LINES_MAX} lines of 8.7 KB:
 * 9 MB, and only as many as there are topics and groups. Any thread; time is passed in.
 */
public final class ClusterHistory {

    static final int LINES_MAX =
            Measure.values().length
                    + Measurement.TOPIC_LINES_MAX
                    + Measurement.GROUP_LINES_MAX
                    + Measurement.PARTITION_LINES_MAX;

    private static final long KEPT_MILLIS_MIN = Duration.ofMinutes(10).toMillis();

    private final Measurement measurement = new Measurement();
    private final Map<LineName, Kept> lines = new HashMap<>();
    private List<Value> topicsNow = List.of();
    private List<Value> groupsNow = List.of();
    private List<Value> groupTopicsNow = List.of();
    private Map<Integer, NodeTraffic> nodesNow = Map.of();

    /** Wall clock; 0: nothing yet. */
    private long sinceMillis;

    private long newestMillis;

    /** A line, and when it was first and last added to. */
    private record Kept(Line line, long firstMillis, long atMillis) {
        /** A gap may be an outage, but short-lived topics and groups must not pile up for a day. */
        boolean isExpired(long now) {
            long keptMillis = Math.max(KEPT_MILLIS_MIN, atMillis - firstMillis);
            return now - atMillis > Math.min(keptMillis, Span.DAY.reachMillis());
        }
    }

    /**
     * A part of the memory.
     *
     * @param stepMillis from one value to the next
     * @param firstMillis of the first value of each line
     * @param sinceMillis from when on something is remembered; 0: not at all
     */
    public record Excerpt(
            long stepMillis, long firstMillis, long sinceMillis, Map<LineName, float[]> lines) {

        /** Of a node that remembers nothing. */
        public static final Excerpt NOTHING = new Excerpt(0, 0, 0, Map.of());
    }

    /** Adds what was read. */
    synchronized void add(Reading reading) {
        put(measurement.next(reading), reading.epochMillis());
        nodesNow = reading.answers();
    }

    /** Adds a reading without partitions: topics and groups keep their last values. */
    synchronized void addTotals(Reading reading) {
        put(measurement.nextTotals(reading), reading.epochMillis());
    }

    private void put(Values values, long now) {
        long step = Span.HOUR.stepOf(now);
        for (Value value : values.lines()) {
            Kept kept = lines.get(value.name());
            Line line = kept == null ? new Line() : kept.line();
            line.put(step, value.value());
            lines.put(value.name(), new Kept(line, kept == null ? now : kept.firstMillis(), now));
        }
        forget(now);
        topicsNow = values.topics();
        groupsNow = values.groups();
        groupTopicsNow = values.groupTopics();
        newestMillis = now;
        sinceMillis = sinceMillis == 0 ? now : sinceMillis;
    }

    /** What is not measured any more goes when it expires, or when there is no room for it. */
    private void forget(long now) {
        lines.values().removeIf(kept -> kept.isExpired(now));
        if (lines.size() > LINES_MAX) {
            lines.values().removeIf(kept -> kept.atMillis() < now);
        }
    }

    synchronized int lineCount() {
        return lines.size();
    }

    /**
     * Records after {@code committed} that a partition had some seconds ago.
     *
     * @param leader who was asked; empty if it did not answer, or did not lead it
     */
    public OptionalLong lag(int leader, TopicIdPartition partition, long committed) {
        NodeTraffic node;
        synchronized (this) {
            node = nodesNow.get(leader);
        }
        Extent extent = node == null ? null : node.partitions().get(partition);
        return extent == null ? OptionalLong.empty() : OptionalLong.of(extent.lagOf(committed));
    }

    /** Rates of the whole cluster, and the lag of all groups. */
    public Excerpt cluster(Span span, long afterMillis) {
        return excerpt(span, afterMillis, n -> n.group().isEmpty() && n.topic().isEmpty());
    }

    /** The rate of one topic. */
    public Excerpt topic(String topic, Span span, long afterMillis) {
        return excerpt(span, afterMillis, n -> n.group().isEmpty() && n.topic().equals(topic));
    }

    /** The lag of one group, all in all and by partition. */
    public Excerpt group(String group, Span span, long afterMillis) {
        return excerpt(span, afterMillis, n -> n.group().equals(group));
    }

    /** How fast and how large all topics are; one value each. */
    public synchronized Excerpt topicsNow() {
        return now(topicsNow);
    }

    /** How far behind all groups are; one value each. */
    public synchronized Excerpt groupsNow() {
        return now(groupsNow);
    }

    /** The same for each topic of each group. */
    public synchronized Excerpt groupTopicsNow() {
        return now(groupTopicsNow);
    }

    private Excerpt now(List<Value> values) {
        Map<LineName, float[]> single = new HashMap<>();
        values.forEach(value -> single.put(value.name(), new float[] {value.value()}));
        return new Excerpt(Span.HOUR.stepMillis(), newestMillis, sinceMillis, single);
    }

    private synchronized Excerpt excerpt(Span span, long afterMillis, Predicate<LineName> which) {
        if (sinceMillis == 0) {
            return Excerpt.NOTHING;
        }
        long newest = span.stepOf(newestMillis);
        long first =
                Math.max(
                        Math.max(newest - span.steps() + 1, span.stepOf(afterMillis) + 1),
                        span.stepOf(sinceMillis));
        int count = (int) Math.max(0, newest - first + 1);
        Map<LineName, float[]> chosen = new HashMap<>();
        lines.forEach((name, kept) -> {
            if (which.test(name)) {
                chosen.put(name, kept.line().values(span, first, count));
            }
        });
        return new Excerpt(span.stepMillis(), first * span.stepMillis(), sinceMillis, chosen);
    }
}
