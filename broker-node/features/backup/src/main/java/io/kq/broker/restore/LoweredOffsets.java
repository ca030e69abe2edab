package io.kq.broker.restore;

import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Fits groups to a cluster that has only the uploaded records. No position stays after the {@link
 * ResumePoint}, or after its partition's end, where it would skip the new records that get the
 * offsets of the lost ones. Pure.
 */
final class LoweredOffsets {

    /** The end of a partition without a tier. */
    private static final TierPointer NO_RECORDS = TierPointer.initial(0, 0);

    private LoweredOffsets() {}

    static ClusterBackup of(ClusterBackup backup, ResumePoint point) {
        Map<String, Group> earlier = new HashMap<>();
        point.groups().forEach(group -> earlier.put(group.id(), group));
        List<Group> groups = new ArrayList<>();
        for (Group group : backup.groups()) {
            groups.add(
                    lowered(
                            group,
                            earlier.getOrDefault(group.id(), new Group(group.id(), Map.of())),
                            backup.tiers().pointers()));
        }
        return backup.withGroups(groups);
    }

    private static Group lowered(
            Group group, Group earlier, Map<TopicIdPartition, TierPointer> tiers) {
        if (group.shareOffsets().isPresent()) {
            Map<TopicIdPartition, ShareOffset> before = earlier.shareOffsets().orElse(Map.of());
            Map<TopicIdPartition, ShareOffset> starts = new HashMap<>(group.shareOffsets().get());
            starts.replaceAll((partition, at) ->
                    lowered(at, before.get(partition), tiers.getOrDefault(partition, NO_RECORDS)));
            return Group.share(group.id(), starts);
        }
        Map<TopicIdPartition, Offset> offsets = new HashMap<>(group.offsets());
        offsets.replaceAll((partition, at) ->
                lowered(
                        at,
                        earlier.offsets().get(partition),
                        tiers.getOrDefault(partition, NO_RECORDS)));
        return new Group(group.id(), offsets);
    }

    private static ShareOffset lowered(
            ShareOffset at, @Nullable ShareOffset earlier, TierPointer tier) {
        SharePosition before = earlier == null ? SharePosition.at(0) : earlier.position();
        SharePosition retained =
                new SharePosition(
                        Math.max(before.startOffset(), tier.startOffset()), before.finished());
        return at.at(at.position().intersection(retained).before(tier.endOffset()));
    }

    /** The metadata goes back too: Kafka Streams keeps its stream time there. */
    private static Offset lowered(Offset at, @Nullable Offset earlier, TierPointer tier) {
        Offset before = earlier == null ? new Offset(0, -1, "", 0) : earlier;
        long offset = position(at.offset(), before.offset(), tier);
        if (offset == at.offset()) {
            return at;
        }
        int epoch = offset == tier.endOffset() ? tier.lastEpoch() : -1;
        return new Offset(
                offset,
                offset == before.offset() ? before.leaderEpoch() : epoch,
                before.metadata(),
                at.committedAtMillis(),
                at.author());
    }

    /** From before the log start, {@code auto.offset.reset=latest} would skip everything. */
    private static long position(long newest, long earlier, TierPointer tier) {
        return Math.min(Math.min(newest, tier.endOffset()), Math.max(earlier, tier.startOffset()));
    }
}
