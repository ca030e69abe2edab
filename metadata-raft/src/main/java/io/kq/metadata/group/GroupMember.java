package io.kq.metadata.group;

import io.kq.metadata.streams.MemberTasks;
import io.kq.protocol.TopicIdPartition;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One member of a group. Immutable.
 *
 * @param epoch of the newest assignment that it may know; grows. A member that has something to
 *     release stays in its epoch until it has
 * @param version counts the changes of what follows: by it a word about an older state is known
 * @param assigned what it may read, and the member epoch in which it got it
 * @param revoking what it has to release, and the same; its own until it says that it reads it no
 *     more
 * @param tasks those of a member of a streams group, from which its partitions are derived
 */
public record GroupMember(
        String id,
        MemberInfo info,
        int epoch,
        int version,
        SortedMap<TopicIdPartition, Integer> assigned,
        SortedMap<TopicIdPartition, Integer> revoking,
        MemberTasks tasks) {
    public GroupMember {
        assigned = sorted(assigned);
        revoking = sorted(revoking);
    }

    private static SortedMap<TopicIdPartition, Integer> sorted(Map<TopicIdPartition, Integer> map) {
        SortedMap<TopicIdPartition, Integer> copy = new TreeMap<>();
        copy.putAll(map);
        return Collections.unmodifiableSortedMap(copy);
    }

    /** One with all that is known of it, in any order. */
    public static GroupMember of(
            String id,
            MemberInfo info,
            int epoch,
            int version,
            Map<TopicIdPartition, Integer> assigned,
            Map<TopicIdPartition, Integer> revoking) {
        return new GroupMember(
                id, info, epoch, version, sorted(assigned), sorted(revoking), MemberTasks.NONE);
    }

    /** The same member with these stored tasks. */
    public GroupMember withTasks(MemberTasks stored) {
        return new GroupMember(id, info, epoch, version, assigned, revoking, stored);
    }

    /** One that has just come, with nothing. */
    static GroupMember joining(String id, MemberInfo info) {
        return new GroupMember(id, info, 0, 0, new TreeMap<>(), new TreeMap<>(), MemberTasks.NONE);
    }

    GroupMember with(MemberInfo said) {
        MemberTasks kept = info.isInProcessOf(said) ? tasks : tasks.restarted();
        return new GroupMember(id, said, epoch, version, assigned, revoking, kept);
    }

    /**
     * Another process in the place of a static member, with what that had, from {@code since} on.
     */
    GroupMember replacedBy(String newId, MemberInfo said, int since) {
        Map<TopicIdPartition, Integer> taken = new HashMap<>();
        owned().keySet().forEach(partition -> taken.put(partition, since));
        return new GroupMember(
                newId, said, since, 0, sorted(taken), new TreeMap<>(), tasks.restarted());
    }

    /** The same with another assignment; the same one if nothing is different. */
    GroupMember with(
            int nextEpoch,
            Map<TopicIdPartition, Integer> nextAssigned,
            Map<TopicIdPartition, Integer> nextRevoking) {
        return with(nextEpoch, nextAssigned, nextRevoking, tasks);
    }

    GroupMember with(
            int nextEpoch,
            Map<TopicIdPartition, Integer> nextAssigned,
            Map<TopicIdPartition, Integer> nextRevoking,
            MemberTasks nextTasks) {
        return nextEpoch == epoch
                        && nextAssigned.equals(assigned)
                        && nextRevoking.equals(revoking)
                        && nextTasks.equals(tasks)
                ? this
                : new GroupMember(
                        id,
                        info,
                        nextEpoch,
                        version + 1,
                        sorted(nextAssigned),
                        sorted(nextRevoking),
                        nextTasks);
    }

    /** After it has given up all that it had to. */
    GroupMember released() {
        return with(epoch, assigned, Map.of(), tasks.released());
    }

    /** Whether it has partitions or tasks to give up. */
    public boolean isRevoking() {
        return !revoking.isEmpty() || !tasks.revoking().isEmpty();
    }

    /** In the group's next epoch with what it has, unless it has something to release. */
    public GroupMember inEpoch(int groupEpoch) {
        return isRevoking() ? this : with(groupEpoch, assigned, revoking);
    }

    /** All that nobody else may be given, and since which member epoch it is this one's. */
    public Map<TopicIdPartition, Integer> owned() {
        Map<TopicIdPartition, Integer> all = new HashMap<>(assigned);
        all.putAll(revoking);
        return all;
    }

    /** The member epoch since which nobody else may have been given it; null: it is not its own. */
    @Nullable Integer ownedSince(TopicIdPartition partition) {
        Integer since = assigned.get(partition);
        return since == null ? revoking.get(partition) : since;
    }

    /** Whether it has all that it should have by {@code share}, and nothing else. */
    boolean has(Set<TopicIdPartition> share, int groupEpoch) {
        return epoch == groupEpoch
                && revoking.isEmpty()
                && assigned.keySet().equals(share)
                && tasks.isSettled();
    }
}
