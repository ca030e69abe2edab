package io.kq.metadata.placement;

import io.kq.metadata.image.BrokerImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Places partitions of one topic by the rule of {@link ReplicaPlacementPolicy}. The active brokers
 * are kept in order of preference, so a replica costs O(log brokers). One thread.
 */
public final class TopicPlacer {

    private static final Comparator<Candidate> BY_REPLICAS =
            Comparator.comparingInt(Candidate::topicReplicas).thenComparingInt(Candidate::replicas);
    private static final Comparator<Candidate> BY_LEADERS =
            Comparator.comparingInt(Candidate::topicLeaders).thenComparingInt(Candidate::leaders);

    private final Collection<BrokerImage> active;
    private final Collection<BrokerImage> spare;
    private final BrokerLoads ofTopic;
    private final BrokerLoads ofAll;
    private final int replicationFactor;
    private final IntPredicate hasRoom;

    /** The racks that have a candidate, ordered by their best one. */
    private final TreeSet<Queue<Candidate>> racks;

    private int activeWithRoom;

    /** An active broker with its current loads, and the queue of its rack. */
    private record Candidate(
            BrokerImage broker,
            Queue<Candidate> rack,
            int topicReplicas,
            int replicas,
            int topicLeaders,
            int leaders) {

        int id() {
            return broker.id();
        }
    }

    /**
     * Only {@link #place} may change the loads while the placer is in use.
     *
     * @param spare brokers that are down or stopping, used if too few active ones have room
     * @param hasRoom whether a broker can take another replica at the current loads
     */
    public TopicPlacer(
            Collection<BrokerImage> active,
            Collection<BrokerImage> spare,
            BrokerLoads ofTopic,
            BrokerLoads ofAll,
            int replicationFactor,
            IntPredicate hasRoom) {
        this.active = active;
        this.spare = spare;
        this.ofTopic = ofTopic;
        this.ofAll = ofAll;
        this.replicationFactor = replicationFactor;
        this.hasRoom = hasRoom;
        // With more replicas the choice of the leader evens leaders out, and that works best when
        // replicas go round in the order of ids.
        Comparator<Candidate> order =
                (replicationFactor == 1 ? BY_REPLICAS.thenComparing(BY_LEADERS) : BY_REPLICAS)
                        .thenComparingInt(Candidate::id);
        this.racks = new TreeSet<>((a, b) -> order.compare(a.element(), b.element()));
        Map<String, Queue<Candidate>> byRack = new HashMap<>();
        for (BrokerImage broker : active) {
            String rack = ReplicaPlacementPolicy.rack(broker);
            offer(broker, byRack.computeIfAbsent(rack, name -> new PriorityQueue<>(1, order)));
        }
    }

    /** How many active brokers can take another replica. */
    public int activeWithRoom() {
        return activeWithRoom;
    }

    /**
     * Places partitions and counts them in both loads.
     *
     * @return the brokers of each, the preferred leader first
     * @throws IllegalArgumentException too few brokers have room, or no active one has
     */
    public List<List<Integer>> place(int count) {
        return place(count, left -> {});
    }

    /**
     * As {@link #place(int)}.
     *
     * @param check called before each partition with the number still to place; may throw
     */
    public List<List<Integer>> place(int count, IntConsumer check) {
        long seed = ofAll.partitions();
        List<List<Integer>> placed = new ArrayList<>(count);
        for (int left = count; left > 0; left--) {
            check.accept(left);
            placed.add(next());
        }
        return FollowerScatter.scatter(placed, replicationFactor, active, seed);
    }

    /** Chooses the least loaded brokers for one partition and counts it in both loads. */
    List<Integer> next() {
        List<BrokerImage> spareWithRoom =
                activeWithRoom >= replicationFactor
                        ? List.of()
                        : spare.stream().filter(broker -> hasRoom.test(broker.id())).toList();
        if (activeWithRoom == 0 || activeWithRoom + spareWithRoom.size() < replicationFactor) {
            throw new IllegalArgumentException(
                    replicationFactor
                            + " replicas on "
                            + activeWithRoom
                            + " brokers and "
                            + spareWithRoom.size()
                            + " that are not active");
        }
        List<Candidate> taken = take(Math.min(replicationFactor, activeWithRoom));
        List<Integer> chosen = new ArrayList<>(replicationFactor);
        taken.forEach(candidate -> chosen.add(candidate.id()));
        if (chosen.size() < replicationFactor) {
            addSpare(spareWithRoom, taken, chosen);
        }
        // The one with the fewest leaders leads; among equals the order of choice stays.
        Integer leader = Collections.min(taken, BY_LEADERS).id();
        chosen.remove(/* element */ leader);
        chosen.add(0, leader);
        ofTopic.add(chosen);
        ofAll.add(chosen);
        taken.forEach(candidate -> offer(candidate.broker(), candidate.rack()));
        return List.copyOf(chosen);
    }

    /** Takes the best candidates in rounds: a rack gives a second one only after all gave one. */
    private List<Candidate> take(int count) {
        List<Candidate> taken = new ArrayList<>(count);
        while (taken.size() < count) {
            List<Queue<Candidate>> round = new ArrayList<>();
            while (taken.size() < count && !racks.isEmpty()) {
                Queue<Candidate> rack = racks.first();
                racks.pollFirst();
                taken.add(rack.remove());
                round.add(rack);
            }
            round.stream().filter(rack -> !rack.isEmpty()).forEach(racks::add);
        }
        activeWithRoom -= count;
        return taken;
    }

    private void addSpare(List<BrokerImage> from, List<Candidate> taken, List<Integer> chosen) {
        Map<String, Integer> rackUse = new HashMap<>();
        taken.forEach(c -> rackUse.merge(ReplicaPlacementPolicy.rack(c.broker()), 1, Integer::sum));
        Comparator<Integer> byReplicas =
                Comparator.comparingInt(ofTopic::replicas).thenComparingInt(ofAll::replicas);
        while (chosen.size() < replicationFactor) {
            BrokerImage best = ReplicaPlacementPolicy.next(from, chosen, rackUse, byReplicas);
            chosen.add(best.id());
            rackUse.merge(ReplicaPlacementPolicy.rack(best), 1, Integer::sum);
        }
    }

    /** Makes the broker a candidate with its current loads, unless it is full. */
    private void offer(BrokerImage broker, Queue<Candidate> rack) {
        int id = broker.id();
        if (!hasRoom.test(id)) {
            return;
        }
        // A rack's position depends on its best candidate, so it leaves the set while that changes.
        if (!rack.isEmpty()) {
            racks.remove(rack);
        }
        rack.add(
                new Candidate(
                        broker,
                        rack,
                        ofTopic.replicas(id),
                        ofAll.replicas(id),
                        ofTopic.leaders(id),
                        ofAll.leaders(id)));
        racks.add(rack);
        activeWithRoom++;
    }
}
