package io.kq.metadata.assignor;

import io.kq.metadata.assignor.GroupSpec.MemberSpec;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToIntFunction;

/**
 * One run of {@link UniformAssignor}: shares that change until they are even. Members are known by
 * their place in the order of their ids. Single thread, single use.
 */
final class UniformSharing {

    private static final int NOBODY = -1;

    private final GroupSpec group;
    private final List<String> ids;
    private final List<MemberSpec> members;

    /** By member. Only topics that exist. */
    private final List<Set<UUID>> topics = new ArrayList<>();

    /** By member, what it has now. */
    private final List<UniformShare> shares = new ArrayList<>();

    /** By topic, who subscribes to it. */
    private final Map<UUID, List<Integer>> subscribers = new HashMap<>();

    /** By topic, the partitions that somebody has. */
    private final Map<UUID, BitSet> given = new HashMap<>();

    /** Members that cannot be lightened as things stand. */
    private final BitSet settled = new BitSet();

    UniformSharing(GroupSpec group) {
        this.group = group;
        this.ids = List.copyOf(group.members().keySet());
        this.members = List.copyOf(group.members().values());
        for (MemberSpec member : members) {
            Set<UUID> existing = new HashSet<>(member.topics());
            existing.retainAll(group.partitionCounts().keySet());
            topics.add(existing);
            shares.add(new UniformShare());
        }
        for (UUID topic : group.topics()) {
            List<Integer> who = new ArrayList<>();
            for (int i = 0; i < members.size(); i++) {
                if (topics.get(i).contains(topic)) {
                    who.add(i);
                }
            }
            subscribers.put(topic, who);
            given.put(topic, new BitSet());
        }
    }

    TargetAssignment shares() {
        Map<String, Set<TopicIdPartition>> result = new TreeMap<>();
        for (int i = 0; i < ids.size(); i++) {
            result.put(ids.get(i), shares.get(i).partitions());
        }
        return new TargetAssignment(result);
    }

    private int size(int member) {
        return shares.get(member).size();
    }

    /** A partition that two had, which no right assignment gives, stays with the first. */
    void keepWhatMayStay() {
        for (int i = 0; i < members.size(); i++) {
            List<TopicIdPartition> kept = new ArrayList<>();
            for (TopicIdPartition had : members.get(i).target()) {
                UUID topic = had.topicId();
                BitSet taken = given.get(topic);
                if (taken != null
                        && topics.get(i).contains(topic)
                        && had.partition() < count(topic)
                        && !taken.get(had.partition())) {
                    taken.set(had.partition());
                    kept.add(had);
                }
            }
            UniformShare share = shares.get(i);
            // The newest go first: the member may not even have heard of them.
            Map<TopicIdPartition, Integer> epochs = members.get(i).assignedEpochs();
            ToIntFunction<TopicIdPartition> epoch =
                    one -> epochs.getOrDefault(one, UniformShare.UNASSIGNED);
            kept.sort(Comparator.comparingInt(epoch).thenComparingInt(TopicIdPartition::partition));
            kept.forEach(one -> share.add(one.topicId(), one.partition(), epoch.applyAsInt(one)));
        }
    }

    private int count(UUID topic) {
        return group.partitionCounts().getOrDefault(topic, 0);
    }

    /** Those that few can have first; each to who has least of all that can have it. */
    void giveOutTheRest() {
        List<UUID> order = new ArrayList<>(subscribers.keySet());
        order.sort(
                Comparator.comparingInt((UUID topic) -> subscribed(topic).size())
                        .thenComparing(Comparator.naturalOrder()));
        for (UUID topic : order) {
            BitSet taken = given.getOrDefault(topic, new BitSet());
            if (taken.cardinality() < count(topic)) {
                giveOut(topic, taken);
            }
        }
    }

    private void giveOut(UUID topic, BitSet taken) {
        Queue<Integer> poorestFirst =
                new PriorityQueue<>(Comparator.comparingInt(this::size).thenComparing(i -> i));
        poorestFirst.addAll(subscribed(topic));
        for (int p = taken.nextClearBit(0); p < count(topic); p = taken.nextClearBit(p + 1)) {
            int member = poorestFirst.remove();
            shares.get(member).add(topic, p);
            poorestFirst.add(member);
        }
    }

    private List<Integer> subscribed(UUID topic) {
        return subscribers.getOrDefault(topic, List.of());
    }

    /** Takes from who has most, so long as that makes shares more even. */
    void even() {
        if (new HashSet<>(topics).size() <= 1) {
            evenAmongAlike();
        } else {
            evenByChains();
        }
    }

    /**
     * Where each can have what any other one has, as in nearly all groups, it is known at once how
     * many each keeps: those that have most keep what does not divide.
     */
    private void evenAmongAlike() {
        int all = shares.stream().mapToInt(UniformShare::size).sum();
        int oneMore = ids.isEmpty() ? 0 : all % ids.size();
        int least = ids.isEmpty() ? 0 : all / ids.size();
        List<Integer> richestFirst = bySizeDescending();
        Queue<TopicIdPartition> free = new ArrayDeque<>();
        for (int i = 0; i < richestFirst.size(); i++) {
            UniformShare share = shares.get(richestFirst.get(i));
            int due = least + (i < oneMore ? 1 : 0);
            free.addAll(share.shrinkTo(due));
            while (share.size() < due) {
                TopicIdPartition partition = free.remove(); // enough: richer ones came before
                share.add(partition.topicId(), partition.partition());
            }
        }
    }

    /**
     * Always the largest share that can be made smaller: each partition that moves then goes to who
     * keeps it. Each step makes the sum of the squares of the sizes smaller, so it ends.
     */
    private void evenByChains() {
        boolean moved = true;
        while (moved) {
            settled.clear();
            moved = bySizeDescending().stream().anyMatch(this::lighten);
        }
    }

    private List<Integer> bySizeDescending() {
        List<Integer> all = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            all.add(i);
        }
        all.sort(Comparator.comparingInt((Integer i) -> -size(i)).thenComparing(i -> i));
        return all;
    }

    /**
     * Finds who has at least two less and can be reached over members that can take a partition of
     * the one before, and moves one along that way.
     */
    private boolean lighten(int from) {
        if (settled.get(from)) {
            return false;
        }
        int[] before = new int[ids.size()];
        Arrays.fill(before, NOBODY);
        UUID[] topicBefore = new UUID[ids.size()];
        before[from] = from;
        Queue<Integer> reached = new ArrayDeque<>(List.of(from));
        Set<UUID> seen = new HashSet<>();
        int best = NOBODY;
        while (!reached.isEmpty()) {
            int member = reached.remove();
            for (UUID topic : shares.get(member).topics()) {
                if (!seen.add(topic)) {
                    continue;
                }
                for (int next : subscribed(topic)) {
                    if (before[next] == NOBODY) {
                        before[next] = member;
                        topicBefore[next] = topic;
                        reached.add(next);
                        if (size(next) + 2 <= size(from)
                                && (best == NOBODY || size(next) < size(best))) {
                            best = next;
                        }
                    }
                }
            }
        }
        if (best == NOBODY) {
            settle(before);
            return false;
        }
        for (int to = best; to != from; to = before[to]) {
            UUID topic = topicBefore[to];
            shares.get(to).add(topic, shares.get(before[to]).removeNewest(topic));
        }
        return true;
    }

    /** Whoever was reached reaches nobody else, and has no more than the one that was tried. */
    private void settle(int[] before) {
        for (int i = 0; i < before.length; i++) {
            if (before[i] != NOBODY) {
                settled.set(i);
            }
        }
    }
}
