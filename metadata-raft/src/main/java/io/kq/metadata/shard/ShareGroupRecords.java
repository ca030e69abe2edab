package io.kq.metadata.shard;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.shard.ShardRecord.MemberRemoved;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupAssignmentChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupMemberChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupStartsChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupTopicsChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Computes the records that turn one state of a share group into another. Pure. */
public final class ShareGroupRecords {
    private ShareGroupRecords() {}

    /**
     * Returns only the differences. A new group must have a higher epoch than {@link
     * ShareGroup#empty}, or its creation is not recorded.
     *
     * @param atMillis the wall-clock time of the change
     */
    public static List<ShardRecord> between(ShareGroup before, ShareGroup after, long atMillis) {
        String id = after.id();
        List<ShardRecord> records = new ArrayList<>();
        if (before.epoch() != after.epoch()) {
            records.add(new ShareGroupChanged(id, after.epoch(), after.reason(), atMillis));
        }
        if (!before.topics().equals(after.topics())) {
            records.add(
                    new ShareGroupTopicsChanged(
                            id,
                            changed(before.topics(), after.topics()),
                            minus(before.topics().keySet(), after.topics().keySet())));
        }
        if (!before.starts().equals(after.starts())) {
            records.add(
                    new ShareGroupStartsChanged(
                            id,
                            changed(before.starts(), after.starts()),
                            minus(before.starts().keySet(), after.starts().keySet())));
        }
        for (String memberId : minus(before.members().keySet(), after.members().keySet())) {
            records.add(new MemberRemoved(id, memberId));
        }
        for (ShareGroupMember member : changed(before.members(), after.members()).values()) {
            addMember(before, member, records);
        }
        return records;
    }

    /** The records that rebuild the group from nothing. */
    public static List<ShardRecord> snapshot(ShareGroup group, long changedAtMillis) {
        return between(ShareGroup.empty(group.id()), group, changedAtMillis);
    }

    private static void addMember(
            ShareGroup before, ShareGroupMember member, List<ShardRecord> records) {
        ShareGroupMember known = before.members().get(member.id());
        if (known == null || !known.profile().equals(member.profile())) {
            records.add(
                    new ShareGroupMemberChanged(
                            before.id(), member.id(), member.joinedEpoch(), member.profile()));
        }
        ShareGroupMember old =
                known == null
                        ? ShareGroupMember.joined(
                                member.id(), member.joinedEpoch(), member.profile())
                        : known;
        if (old.assignedEpoch() != member.assignedEpoch()
                || !old.assigned().equals(member.assigned())) {
            records.add(
                    new ShareGroupAssignmentChanged(
                            before.id(),
                            member.id(),
                            member.assignedEpoch(),
                            minus(member.assigned(), old.assigned()),
                            minus(old.assigned(), member.assigned())));
        }
    }

    private static <K extends Comparable<K>, V> Map<K, V> changed(
            Map<K, V> before, Map<K, V> after) {
        Map<K, V> changed = new TreeMap<>();
        after.forEach((key, value) -> {
            if (!value.equals(before.get(key))) {
                changed.put(key, value);
            }
        });
        return changed;
    }

    private static <K extends Comparable<K>> Set<K> minus(Set<K> all, Set<K> others) {
        return all.stream()
                .filter(one -> !others.contains(one))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
