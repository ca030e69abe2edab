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
 * All groups and transactions of a coordination shard, as of one entry of its log. Immutable; what
 * it shares with the image before it is not copied.
 *
 * @param index of the newest entry, -1: none
 * @param term of that entry
 * @param lastBatchSequence of the newest batch that was not ignored
 * @param groups by id
 * @param offsetBytes what all that they have committed takes of each voter's memory
 * @param groupBytes what the groups and their members take besides
 */
public record ShardImage(
        long index,
        long term,
        long lastBatchSequence,
        PSortedMap<String, GroupImage> groups,
        long offsetBytes,
        long groupBytes,
        TransactionTable transactions) {

    /** Before the first entry. */
    public static final ShardImage EMPTY =
            new ShardImage(-1, 0, 0, TreePMap.empty(), 0, 0, TransactionTable.EMPTY);

    /** What {@link #records} and the rest of a snapshot say. */
    public static ShardImage restored(
            long index, long term, long lastBatchSequence, Iterable<ShardRecord> records) {
        return EMPTY.with(records).at(index, term, lastBatchSequence);
    }

    public Optional<GroupImage> group(String id) {
        return Optional.ofNullable(groups.get(id));
    }

    /** Whether a batch meets another image than it was decided on (rule 17). */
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

    /** A group with all that is kept of it; an empty one if there is none. */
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

    /** The image after these facts. Total: what is said of a group that is not there makes one. */
    public ShardImage with(Iterable<ShardRecord> records) {
        Map<String, GroupTransition> open = new LinkedHashMap<>();
        PSortedMap<String, GroupImage> next = groups;
        long nextBytes = offsetBytes;
        long nextGroupBytes = groupBytes;
        TransactionTable nextTransactions = transactions;
        for (ShardRecord record : records) {
            String id = record.groupId();
            if (record instanceof TransactionRecord change) {
                nextTransactions = nextTransactions.with(change);
            } else if (record instanceof GroupRemoved) {
                open.remove(id);
                GroupImage gone = next.get(id);
                nextBytes -= gone == null ? 0 : gone.offsetBytes();
                nextGroupBytes += GroupSize.growth(gone, null);
                next = next.minus(id);
            } else {
                GroupTransition transition = open.get(id);
                if (transition == null) {
                    GroupImage before = next.get(id);
                    transition =
                            new GroupTransition(before == null ? GroupImage.empty(id) : before);
                    open.put(id, transition);
                }
                var unused = record.accept(transition);
            }
        }
        for (Map.Entry<String, GroupTransition> group : open.entrySet()) {
            GroupImage after = group.getValue().done();
            nextGroupBytes += GroupSize.growth(next.get(group.getKey()), after);
            next = next.plus(group.getKey(), after);
            nextBytes += group.getValue().addedBytes();
        }
        return new ShardImage(
                index, term, lastBatchSequence, next, nextBytes, nextGroupBytes, nextTransactions);
    }

    /** The image after these groups are deleted. */
    public ShardImage without(List<GroupImage> deleted) {
        return with(
                deleted.stream()
                        .<ShardRecord>map(one -> new GroupRemoved(one.group().id()))
                        .toList());
    }

    /** Facts that make this image of an empty one: what a snapshot holds. */
    public List<ShardRecord> records() {
        List<ShardRecord> records = new ArrayList<>();
        groups.forEach(
                (id, image) -> {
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
