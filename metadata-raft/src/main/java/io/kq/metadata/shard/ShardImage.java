package io.kq.metadata.shard;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.shard.ShardRecord.GroupRemoved;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.TopicsKnown;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The state of a coordination shard as of one log entry: its groups, offsets and transactions.
 * Immutable, so any thread may read it. Successive images share their unchanged parts.
 *
 * @param index the index of the last applied entry, or -1 if there is none
 * @param term the term of that entry
 * @param lastBatchSequence the sequence of the last batch that was not ignored
 * @param groups the groups by id
 * @param offsetBytes the heap that committed and pending offsets take on each voter
 * @param groupBytes the heap that the groups and their members take, without offsets
 */
public record ShardImage(
        long index,
        long term,
        long lastBatchSequence,
        PSortedMap<String, GroupImage> groups,
        long offsetBytes,
        long groupBytes,
        TransactionTable transactions) {

    /** The image before the first entry. */
    public static final ShardImage EMPTY =
            new ShardImage(-1, 0, 0, TreePMap.empty(), 0, 0, TransactionTable.EMPTY);

    /** Rebuilds an image from a snapshot's position and its {@link #records}. */
    public static ShardImage restored(
            long index, long term, long lastBatchSequence, Iterable<ShardRecord> records) {
        return EMPTY.with(records).at(index, term, lastBatchSequence);
    }

    public Optional<GroupImage> group(String id) {
        return Optional.ofNullable(groups.get(id));
    }

    /**
     * Whether a batch is ignored because it may have been decided on other state: it commits in
     * another term, or is not the next in sequence (rule 17).
     */
    public boolean ignores(ShardBatch batch, long entryTerm) {
        return batch.decidedTerm() != entryTerm || batch.batchSequence() != lastBatchSequence + 1;
    }

    /** The image after one entry of the log. */
    public ShardImage after(ShardBatch batch, long entryIndex, long entryTerm) {
        return ignores(batch, entryTerm)
                ? at(entryIndex, entryTerm, lastBatchSequence)
                : with(batch.records()).at(entryIndex, entryTerm, batch.batchSequence());
    }

    private ShardImage at(long entryIndex, long entryTerm, long batchSequence) {
        return new ShardImage(
                entryIndex,
                entryTerm,
                batchSequence,
                groups,
                offsetBytes,
                groupBytes,
                transactions);
    }

    /** The group with this id, or an empty consumer group if there is none. */
    public GroupImage groupOrEmpty(String id) {
        return group(id).orElseGet(() -> GroupImage.empty(id));
    }

    /**
     * The share group with this id; an empty one if there is no group.
     *
     * @throws io.kq.protocol.RejectedException GROUP_NOT_FOUND: it is of another type
     */
    public ShareGroup shareGroupOrEmpty(String id) {
        return group(id)
                .map(known -> known.group().asShare())
                .orElseGet(() -> ShareGroup.empty(id));
    }

    /** The image after these records. A record about a missing group creates that group. */
    public ShardImage with(Iterable<ShardRecord> records) {
        Map<String, GroupTransition> transitions = new LinkedHashMap<>();
        PSortedMap<String, GroupImage> next = groups;
        long nextOffsetBytes = offsetBytes;
        long nextGroupBytes = groupBytes;
        TransactionTable nextTransactions = transactions;
        for (ShardRecord record : records) {
            String id = record.groupId();
            if (record instanceof TransactionRecord change) {
                nextTransactions = nextTransactions.with(change);
            } else if (record instanceof GroupRemoved) {
                transitions.remove(id);
                GroupImage removed = next.get(id);
                nextOffsetBytes -= removed == null ? 0 : removed.offsetBytes();
                nextGroupBytes += GroupSize.growth(removed, null);
                next = next.minus(id);
            } else {
                GroupTransition transition = transitions.get(id);
                if (transition == null) {
                    GroupImage before = next.get(id);
                    transition =
                            new GroupTransition(before == null ? GroupImage.empty(id) : before);
                    transitions.put(id, transition);
                }
                var _ = record.accept(transition);
            }
        }
        for (Map.Entry<String, GroupTransition> group : transitions.entrySet()) {
            GroupImage after = group.getValue().done();
            nextGroupBytes += GroupSize.growth(next.get(group.getKey()), after);
            next = next.plus(group.getKey(), after);
            nextOffsetBytes += group.getValue().addedBytes();
        }
        return new ShardImage(
                index,
                term,
                lastBatchSequence,
                next,
                nextOffsetBytes,
                nextGroupBytes,
                nextTransactions);
    }

    /** The image after these groups are deleted. */
    public ShardImage without(List<GroupImage> deleted) {
        return with(
                deleted.stream()
                        .<ShardRecord>map(one -> new GroupRemoved(one.group().id()))
                        .toList());
    }

    /** The records that rebuild this image from an empty one. A snapshot stores them. */
    public List<ShardRecord> records() {
        List<ShardRecord> records = new ArrayList<>();
        groups.forEach((id, image) -> {
            records.addAll(membershipRecords(image.group(), image.changedAtMillis()));
            if (!image.topics().equals(KnownTopics.NONE)) {
                records.add(new TopicsKnown(id, image.topics()));
            }
            PMap<TopicIdPartition, CommittedOffset> offsets = image.offsets();
            if (!offsets.isEmpty()) {
                records.add(new OffsetsCommitted(id, offsets));
            }
            records.addAll(image.pending().records(id));
        });
        records.addAll(transactions.records());
        return records;
    }

    private static List<ShardRecord> membershipRecords(Group group, long atMillis) {
        return group.accept(
                new Group.Visitor<List<ShardRecord>>() {
                    @Override
                    public List<ShardRecord> onConsumer(ConsumerGroup consumer) {
                        return GroupRecords.snapshot(consumer, atMillis);
                    }

                    @Override
                    public List<ShardRecord> onClassic(ClassicGroup classic) {
                        return ClassicRecords.snapshot(classic, atMillis);
                    }

                    @Override
                    public List<ShardRecord> onShare(ShareGroup share) {
                        return ShareGroupRecords.snapshot(share, atMillis);
                    }
                });
    }
}
