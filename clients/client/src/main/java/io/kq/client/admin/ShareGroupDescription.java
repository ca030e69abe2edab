package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A share group with its members and its progress.
 *
 * @param partitions sorted by topic and partition
 * @param deferred the deferred records of each partition that has any
 */
public record ShareGroupDescription(
        GroupListing listing,
        int epoch,
        List<GroupDescription.Member> members,
        List<Partition> partitions,
        Optional<String> deadLetterTopic,
        Map<TopicPartition, Deferred> deferred) {

    public ShareGroupDescription {
        members = List.copyOf(members);
        partitions = List.copyOf(partitions);
        deferred = Map.copyOf(deferred);
    }

    /** Without deferred records. */
    public ShareGroupDescription(
            GroupListing listing,
            int epoch,
            List<GroupDescription.Member> members,
            List<Partition> partitions,
            Optional<String> deadLetterTopic) {
        this(listing, epoch, members, partitions, deadLetterTopic, Map.of());
    }

    /** Returns a partition's deferred records. All counts are zero if it has none. */
    public Deferred deferredIn(TopicPartition partition) {
        return deferred.getOrDefault(partition, new Deferred(0, 0, 0, List.of()));
    }

    /**
     * The group's progress in one partition. The totals count since its offsets were last reset.
     *
     * @param startOffset all records before it are finished; -1 if the group has not read the
     *     partition yet
     * @param backlog records that are not finished, including those in flight but not the scheduled
     *     ones; -1 if unknown
     * @param inFlight records that are locked to a member
     * @param redeliveries deliveries after a record's first one
     * @param deadLetters records that were written to the dead-letter topic
     * @param archiving records whose dead letter is not written yet
     * @param discarded records that were archived without a dead letter, or deleted by retention
     *     before they were finished
     * @param error why the leader did not respond; the counts are then unknown
     */
    public record Partition(
            TopicPartition id,
            long startOffset,
            long backlog,
            long inFlight,
            long redeliveries,
            long deadLetters,
            long archiving,
            long discarded,
            Optional<RejectedException> error) {}

    /**
     * The records that delays and key order defer, as far as the leader has read ahead.
     *
     * @param scheduled records whose delivery time has not come
     * @param blocked records that wait for an earlier one with the same key
     * @param blockedKeys the number of their keys
     * @param mostBlocked up to five of those keys, the one with the most records first
     */
    public record Deferred(
            long scheduled, long blocked, long blockedKeys, List<BlockedKey> mostBlocked) {
        public Deferred {
            mostBlocked = List.copyOf(mostBlocked);
        }
    }

    /**
     * A key with {@code blocked} records that wait for the one at {@code offset}.
     *
     * @param key its first 64 bytes, read as UTF-8; empty if the caller may not read the topic
     */
    public record BlockedKey(Optional<String> key, long offset, long blocked) {}
}
