package io.kq.client.fetch;

import io.kq.client.metadata.PartitionLeader;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One partition that is read: from where, and at which node. On the loop. */
final class PartitionFetch {

    static final int UNSUBSCRIBED = -1;

    private final TopicPartition partition;
    private final UUID topicId;
    private final long generation;
    private final ReplicaChoice replica;

    /** The newest leader epoch that was known before this began; -1: none. */
    private final int epochBefore;

    /**
     * Where reading goes on: all before it was handed to the buffer. Never skips, never repeats.
     */
    private long nextOffset;

    /** Leader epoch of the record before that or of a later one; -1: not known. */
    private int lastEpoch;

    /** Who led when a node was last chosen. */
    private PartitionLeader leader = PartitionLeader.NONE;

    private @Nullable FetchNode node;
    private int subscriptionId = UNSUBSCRIBED;

    /** Refusals since data last came. */
    private int failures;

    PartitionFetch(
            TopicPartition partition,
            UUID topicId,
            long generation,
            ReadPosition from,
            String rack) {
        this.replica = new ReplicaChoice(rack);
        this.partition = partition;
        this.topicId = topicId;
        this.generation = generation;
        this.nextOffset = from.offset();
        this.epochBefore = from.leaderEpoch();
        this.lastEpoch = from.lastEpoch();
    }

    TopicPartition partition() {
        return partition;
    }

    UUID topicId() {
        return topicId;
    }

    long generation() {
        return generation;
    }

    ReplicaChoice replica() {
        return replica;
    }

    long nextOffset() {
        return nextOffset;
    }

    /** Where the next subscription begins, whoever leads then. */
    ReadPosition position() {
        int newest = Math.max(Math.max(epochBefore, lastEpoch), leader.leaderEpoch());
        return new ReadPosition(nextOffset, newest, lastEpoch);
    }

    /** Goes on elsewhere. */
    void jumpTo(long offset) {
        moveTo(offset, ReadPosition.NO_EPOCH);
    }

    /** Goes on behind this. */
    void fetched(FetchLink.Fetched data) {
        moveTo(Math.max(nextOffset, data.nextOffset()), epochOfLast(data.data()));
        replica.onRecords();
    }

    private void moveTo(long offset, int epoch) {
        nextOffset = offset;
        lastEpoch = epoch;
        failures = 0;
    }

    /** Of whole batches: what is none is found when it is polled. */
    private static int epochOfLast(FetchedBatches batches) {
        int epoch = ReadPosition.NO_EPOCH;
        long at = 0;
        while (at + RecordBatchHeader.SIZE_BYTES <= batches.sizeBytes()) {
            epoch = batches.getInt((int) at + RecordBatchHeader.LEADER_EPOCH_POSITION);
            int length = batches.getInt((int) at + RecordBatchHeader.LENGTH_POSITION);
            at += RecordBatchHeader.LENGTH_OVERHEAD_BYTES + (long) Math.max(0, length);
        }
        return epoch;
    }

    PartitionLeader leader() {
        return leader;
    }

    void leaderIs(PartitionLeader now) {
        if (!now.equals(leader)) {
            replica.onLeaderChanged();
        }
        leader = now;
    }

    @Nullable FetchNode node() {
        return node;
    }

    boolean isSubscribed() {
        return subscriptionId != UNSUBSCRIBED;
    }

    int subscriptionId() {
        return subscriptionId;
    }

    /** Is read at {@code now}, or will be once that is ready. */
    void at(FetchNode now, int subscription) {
        node = now;
        subscriptionId = subscription;
    }

    void nowhere() {
        node = null;
        subscriptionId = UNSUBSCRIBED;
    }

    int failed() {
        return failures++;
    }
}
