package io.kq.broker.restore;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import io.kq.protocol.tier.TierPointer;
import java.util.HashMap;
import java.util.Map;

/**
 * Fits groups to a cluster that has only the uploaded records. New records get the offsets of the
 * lost ones, so a group that stayed beyond the end would skip them. Pure.
 */
final class LoweredOffsets {

    /** The end of a partition without a tier. */
    private static final TierPointer NO_RECORDS = TierPointer.initial(0, 0);

    private LoweredOffsets() {}

    static ClusterBackup of(ClusterBackup backup) {
        Map<TopicIdPartition, TierPointer> tiers = backup.tiers().pointers();
        return backup.withGroups(
                backup.groups().stream().map(group -> lowered(group, tiers)).toList());
    }

    private static Group lowered(Group group, Map<TopicIdPartition, TierPointer> tiers) {
        if (group.shareOffsets().isPresent()) {
            Map<TopicIdPartition, ShareOffset> starts = new HashMap<>(group.shareOffsets().get());
            starts.replaceAll(
                    (partition, at) ->
                            new ShareOffset(
                                    Math.min(
                                            at.offset(),
                                            tiers.getOrDefault(partition, NO_RECORDS).endOffset()),
                                    at.stateEpoch()));
            return Group.share(group.id(), starts);
        }
        Map<TopicIdPartition, Offset> offsets = new HashMap<>(group.offsets());
        offsets.replaceAll(
                (partition, at) -> lowered(at, tiers.getOrDefault(partition, NO_RECORDS)));
        return new Group(group.id(), offsets);
    }

    private static Offset lowered(Offset at, TierPointer tier) {
        return at.offset() <= tier.endOffset()
                ? at
                : new Offset(
                        tier.endOffset(), tier.lastEpoch(), at.metadata(), at.committedAtMillis());
    }
}
