package io.kq.broker.request;

import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.Durations;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * What the partitions of this node took from producers and gave to consumers, counted on the way
 * for whoever looks later. Those who count add up what they can in fields of their own, and come
 * here once for all that they did at one go. Any thread.
 */
public final class LogTraffic {

    private final LongAdder producedBatches = new LongAdder();
    private final RecordCounts all = new RecordCounts();
    private final Durations acknowledgements = new Durations();
    private final Map<QuotaKind, Durations> pauses =
            Arrays.stream(QuotaKind.values())
                    .collect(Collectors.toUnmodifiableMap(kind -> kind, kind -> new Durations()));
    private final ReasonCounts failures = new ReasonCounts();
    private final Map<String, RecordCounts> topics = new ConcurrentHashMap<>();

    /** Records and bytes, of one topic or of all. Any thread. */
    public static final class RecordCounts {

        private final LongAdder producedRecords = new LongAdder();
        private final LongAdder producedBytes = new LongAdder();
        private final LongAdder fetchedRecords = new LongAdder();
        private final LongAdder fetchedBytes = new LongAdder();

        /** Batches were appended here. */
        public void produced(long records, long bytes) {
            producedRecords.add(records);
            producedBytes.add(bytes);
        }

        /** Records were sent from replicas on this node. */
        public void fetched(long records, long bytes) {
            fetchedRecords.add(records);
            fetchedBytes.add(bytes);
        }

        public long producedRecords() {
            return producedRecords.sum();
        }

        /** As they came over the wire, headers of batches included. */
        public long producedBytes() {
            return producedBytes.sum();
        }

        public long fetchedRecords() {
            return fetchedRecords.sum();
        }

        public long fetchedBytes() {
            return fetchedBytes.sum();
        }
    }

    /** All topics together: not made of their parts, which are forgotten when they go. */
    public RecordCounts all() {
        return all;
    }

    /** Where to count what goes through one topic, besides {@link #all}. */
    public RecordCounts topic(String name) {
        RecordCounts known = topics.get(name);
        return known != null ? known : topics.computeIfAbsent(name, n -> new RecordCounts());
    }

    /** Topics that had any traffic here. */
    public Map<String, RecordCounts> topics() {
        return Collections.unmodifiableMap(topics);
    }

    /** Topics that are gone would be kept for ever. */
    public void forgetTopicsBut(Set<String> names) {
        topics.keySet().retainAll(names);
    }

    /** Batches were appended here. */
    public void produced(long batches, long records, long bytes) {
        producedBatches.add(batches);
        all.produced(records, bytes);
    }

    /** A batch was acknowledged so long after it had come. */
    public void acknowledged(long nanos) {
        acknowledgements.add(nanos);
    }

    /** A batch was refused, or its outcome is unknown. */
    public void failed(String reason) {
        failures.add(reason);
    }

    /** A call was held back so long, as its client was over this quota. */
    public void paused(QuotaKind quota, long nanos) {
        pausesOf(quota).add(nanos);
    }

    public long producedBatches() {
        return producedBatches.sum();
    }

    /** From a batch's arrival to its answer. */
    public Durations.Counts acknowledgements() {
        return acknowledgements.counts();
    }

    /** How long calls of clients over this quota were held back. */
    public Durations.Counts pauses(QuotaKind quota) {
        return pausesOf(quota).counts();
    }

    private Durations pausesOf(QuotaKind quota) {
        return Objects.requireNonNull(pauses.get(quota));
    }

    /** Batches by why they failed. */
    public Map<String, Long> failures() {
        return failures.byReason();
    }
}
