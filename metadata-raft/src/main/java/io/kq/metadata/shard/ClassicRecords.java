package io.kq.metadata.shard;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.shard.ShardRecord.ClassicAssignmentsChanged;
import io.kq.metadata.shard.ShardRecord.ClassicGroupChanged;
import io.kq.metadata.shard.ShardRecord.ClassicMemberChanged;
import io.kq.metadata.shard.ShardRecord.MemberRemoved;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Computes the records that turn one state of a classic group into another. Pure. */
public final class ClassicRecords {

    private ClassicRecords() {}

    /**
     * Returns only the differences, so a member that rejoins with the same metadata needs no
     * record.
     *
     * @param atMillis the wall-clock time of the change
     */
    public static List<ShardRecord> between(
            ClassicGroup before, ClassicGroup after, long atMillis) {
        List<ShardRecord> records = new ArrayList<>();
        if (!before.status().equals(after.status())) {
            records.add(new ClassicGroupChanged(after.id(), after.status(), atMillis));
        }
        addMembers(before.with(after.status()), after, records);
        return records;
    }

    /** The records that rebuild the group from nothing, or from a group of another type. */
    public static List<ShardRecord> snapshot(ClassicGroup group, long changedAtMillis) {
        List<ShardRecord> records = new ArrayList<>();
        records.add(new ClassicGroupChanged(group.id(), group.status(), changedAtMillis));
        addMembers(ClassicGroup.empty(group.id(), group.epoch()), group, records);
        return records;
    }

    private static void addMembers(
            ClassicGroup before, ClassicGroup after, List<ShardRecord> records) {
        String id = after.id();
        for (String memberId : before.members().keySet()) {
            if (!after.members().containsKey(memberId)) {
                records.add(new MemberRemoved(id, memberId));
            }
        }
        Map<String, OpaqueBytes> assignments = new HashMap<>();
        after.members()
                .forEach((memberId, member) -> {
                    if (!member.equals(before.members().get(memberId))) {
                        records.add(new ClassicMemberChanged(id, member));
                    }
                    OpaqueBytes assignment = after.assignment(memberId);
                    if (!assignment.equals(before.assignment(memberId))) {
                        assignments.put(memberId, assignment);
                    }
                });
        if (!assignments.isEmpty()) {
            records.add(new ClassicAssignmentsChanged(id, assignments));
        }
    }
}
