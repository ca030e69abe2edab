package io.kq.broker.kafka.log;

import io.kq.broker.fetch.SliceRead;
import io.kq.broker.partition.Watermarks;
import io.kq.broker.request.log.FetchPartition;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.protocol.TopicName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a Fetch request reads, in order, with the watermarks that its client was last
 * sent. A fetch session keeps one from request to request. One thread.
 */
final class FetchSet {

    private static final int TOPIC_ID_VERSION = 13;

    private final boolean byId;
    private final Map<PartitionRef, Entry> entries = new LinkedHashMap<>();

    /** Whether a name is longer than a topic's can be, and than a session is budgeted for. */
    private boolean hasOverlongName;

    private static final class Entry {
        private FetchPartition wanted;

        /** Null: the next response must include the partition. */
        private @Nullable Watermarks sent;

        Entry(FetchPartition wanted) {
            this.wanted = wanted;
        }
    }

    /** An empty set for requests of this version. */
    FetchSet(short version) {
        this.byId = version >= TOPIC_ID_VERSION;
    }

    /** Whether this version names topics in the same way. */
    boolean suits(short version) {
        return byId == (version >= TOPIC_ID_VERSION);
    }

    /** Adds or updates the request's partitions, and removes those that it forgets. */
    void update(FetchRequestData request) {
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            hasOverlongName |= topic.topic().length() > TopicName.LENGTH_MAX;
            for (FetchRequestData.FetchPartition partition : topic.partitions()) {
                PartitionRef ref =
                        Partitions.ref(byId, topic.topic(), topic.topicId(), partition.partition());
                FetchPartition wanted =
                        new FetchPartition(
                                ref,
                                partition.fetchOffset(),
                                Math.max(0, partition.partitionMaxBytes()),
                                partition.currentLeaderEpoch(),
                                partition.lastFetchedEpoch());
                entries.computeIfAbsent(ref, added -> new Entry(wanted)).wanted = wanted;
            }
        }
        for (FetchRequestData.ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                entries.remove(Partitions.ref(byId, topic.topic(), topic.topicId(), partition));
            }
        }
    }

    int size() {
        return entries.size();
    }

    /** Whether a session may keep it. */
    boolean isCacheable() {
        return !entries.isEmpty() && !hasOverlongName;
    }

    List<FetchPartition> partitions() {
        List<FetchPartition> partitions = new ArrayList<>(entries.size());
        entries.values().forEach(entry -> partitions.add(entry.wanted));
        return partitions;
    }

    /**
     * Takes note of what was read. A partition that returned records moves to the end, so that all
     * get their turn when the response is full.
     *
     * @return whether it tells the client anything new
     */
    boolean report(PartitionRef partition, SliceRead read) {
        Entry entry = Objects.requireNonNull(entries.get(partition));
        boolean unread =
                read.failure() != null || read.divergence() != null || read.preferredReplica() >= 0;
        boolean changed = !read.marks().equals(entry.sent);
        entry.sent = unread ? null : read.marks();
        if (read.slice().sizeBytes() > 0) {
            entries.remove(partition);
            entries.put(partition, entry);
            return true;
        }
        return unread || changed;
    }
}
