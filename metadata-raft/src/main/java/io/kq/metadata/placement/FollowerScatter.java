package io.kq.metadata.placement;

import io.kq.metadata.image.BrokerImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Exchanges followers among consecutive partitions of a topic, so that a dead broker's leaderships
 * and re-replication are shared by many peers. Choosing the least loaded brokers goes round the
 * cluster in the same order every time, and alone would repeat the same few replica sets.
 *
 * <p>An exchange changes no leader, no broker's replica count and no partition's spread over racks.
 * One thread.
 */
final class FollowerScatter {

    /**
     * The followers in one batch of partitions, and so about the number of peers that take over
     * from a broker. More would cost connections, and add replica sets whose joint failure loses
     * data.
     */
    private static final int SCATTER_WIDTH = 12;

    /** A broker, with its rack as a number that is cheap to compare. */
    private record Member(int id, int rack) {}

    /** A position in a partition's replica list. */
    private record Slot(List<Member> replicas, int rank) {

        Member member() {
            return replicas.get(rank);
        }

        /** Whether the broker can take this slot and leave the partition as spread over racks. */
        boolean accepts(Member arriving) {
            int leavingRack = member().rack();
            int addedSharers = 0;
            for (int i = 0; i < replicas.size(); i++) {
                Member present = replicas.get(i);
                if (present.id() == arriving.id()) {
                    return false;
                }
                if (i != rank) {
                    addedSharers += present.rack() == arriving.rack() ? 1 : 0;
                    addedSharers -= present.rack() == leavingRack ? 1 : 0;
                }
            }
            return addedSharers == 0;
        }
    }

    private final Map<Integer, Member> members = new HashMap<>();
    private final Shuffler shuffler;

    private FollowerScatter(Collection<BrokerImage> brokers, long seed) {
        Map<String, Integer> racks = new HashMap<>();
        for (BrokerImage broker : brokers) {
            int rack = racks.computeIfAbsent(ReplicaPlacementPolicy.rack(broker), k -> broker.id());
            members.put(broker.id(), new Member(broker.id(), rack));
        }
        this.shuffler = new Shuffler(seed);
    }

    /**
     * The same partitions with their followers exchanged.
     *
     * @param placed in the order of placement, each with {@code replicationFactor} replicas
     * @param seed should differ between topics, or they all get the same replica sets
     */
    static List<List<Integer>> scatter(
            List<List<Integer>> placed,
            int replicationFactor,
            Collection<BrokerImage> active,
            long seed) {
        // With too few brokers for two disjoint replica sets, each set is a majority of the cluster
        // and there are no isolated groups to break up. The regular order is easier to read.
        if (replicationFactor == 1 || active.size() < 2 * replicationFactor) {
            return placed;
        }
        FollowerScatter scatter = new FollowerScatter(active, seed);
        int batchSizeMax = Math.max(1, SCATTER_WIDTH / (replicationFactor - 1));
        List<List<Integer>> scattered = new ArrayList<>(placed.size());
        int from = 0;
        while (from < placed.size()) {
            int size = scatter.nextBatchSize(batchSizeMax, placed.size() - from);
            scattered.addAll(scatter.mix(placed.subList(from, from + size)));
            from += size;
        }
        return scattered;
    }

    /** Sizes vary, or a broker could meet the same few peers at a batch's edge in every round. */
    private int nextBatchSize(int max, int left) {
        return left <= max ? left : Math.max(1, max - shuffler.nextInt(2));
    }

    /** A Fisher-Yates shuffle of the batch's followers, restricted to the allowed exchanges. */
    private List<List<Integer>> mix(List<List<Integer>> batch) {
        List<List<Member>> mixed = new ArrayList<>(batch.size());
        List<Slot> slots = new ArrayList<>();
        for (List<Integer> original : batch) {
            List<Member> replicas = new ArrayList<>(original.size());
            original.forEach(id -> replicas.add(Objects.requireNonNull(members.get(id))));
            mixed.add(replicas);
            for (int rank = 1; rank < replicas.size(); rank++) {
                slots.add(new Slot(replicas, rank));
            }
        }
        for (int i = 0; i < slots.size(); i++) {
            exchange(slots.get(i), slots.subList(i + 1, slots.size()));
        }
        // The first follower succeeds the leader, so it must not always be in the same rack.
        mixed.forEach(replicas -> shuffler.shuffle(replicas.subList(1, replicas.size())));
        return mixed.stream()
                .map(replicas -> List.of(replicas.stream().map(Member::id).toArray(Integer[]::new)))
                .toList();
    }

    /** Exchanges the slot's broker with that of one of the others, or leaves it. */
    private void exchange(Slot slot, List<Slot> others) {
        List<Slot> choices = new ArrayList<>();
        choices.add(slot);
        for (Slot other : others) {
            if (slot.accepts(other.member()) && other.accepts(slot.member())) {
                choices.add(other);
            }
        }
        Slot chosen = choices.get(shuffler.nextInt(choices.size()));
        Member leaving = slot.member();
        slot.replicas().set(slot.rank(), chosen.member());
        chosen.replicas().set(chosen.rank(), leaving);
    }
}
