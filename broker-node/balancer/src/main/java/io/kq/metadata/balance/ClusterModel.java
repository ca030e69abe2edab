package io.kq.metadata.balance;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The brokers' loads and the partitions that may move, from one pass over an image. A reassignment
 * in progress counts as completed. One thread, used for one plan.
 */
final class ClusterModel {

    /** Eligible brokers that have reported, by id. */
    final List<Host> hosts = new ArrayList<>();

    /** Partitions with a replica on a lost broker, and a leader to copy from. */
    final List<Assignment> degraded = new ArrayList<>();

    /** Movable partitions with too many replicas in one rack. */
    final List<Assignment> crowded = new ArrayList<>();

    final Racks racks;
    final BrokerRoles roles;
    final BalanceConfig config;

    private final Map<Integer, Host> byId = new HashMap<>();
    private final Set<TopicIdPartition> ownMoves = new HashSet<>();
    private final Set<Integer> decommissioning;
    private Optional<String> hold;
    private int pinned;
    private int pinnedOnLost;
    private boolean unsized;
    private int targetSearches;

    /** Of each rack that can take a replica, the broker with the most room. Null: outdated. */
    private @Nullable Collection<Host> roomiest;

    ClusterModel(MetadataImage image, BrokerRoles roles, ClusterUsage usage, BalanceConfig config) {
        this.roles = roles;
        this.config = config;
        this.racks = new Racks(image, roles.eligible());
        this.hold = roles.hold();
        this.decommissioning = new HashSet<>(image.balancer().policy().excluded());
        decommissioning.removeAll(roles.lost());
        MoveRules.inProgress(image).forEach(move -> ownMoves.add(move.partition()));
        for (int id : roles.eligible()) {
            addHost(id, usage);
        }
        Map<UUID, long[]> sizes = usage.partitionBytes(image);
        int topicIndex = 0;
        for (TopicImage topic : image.topics().values()) {
            IntPredicate isPinned = image.balancer().pinned().of(topic.id());
            long[] bytes = sizes.get(topic.id());
            for (int index = 0; index < topic.partitions().size(); index++) {
                long size = bytes != null ? bytes[index] : usage.hasSizes() ? -1 : 0;
                add(topic, topicIndex, index, size, isPinned.test(index));
            }
            topicIndex++;
        }
    }

    private void addHost(int id, ClusterUsage usage) {
        BrokerUsage reported = usage.brokers().get(id);
        if (reported == null) {
            holdFor(() -> "broker " + id + " has not reported its disk use");
            return;
        }
        Host host = new Host(id, reported, config, roles.stalled().contains(id));
        // The sum of the partitions' sizes is better: it does not count unfinished copies twice.
        host.bytes = usage.hasSizes() ? 0 : reported.logBytes();
        hosts.add(host);
        byId.put(id, host);
    }

    private void add(TopicImage topic, int topicIndex, int index, long bytes, boolean isPinned) {
        PartitionImage partition = topic.partitions().get(index);
        boolean reassigning = partition.isReassigning();
        List<Integer> replicas = reassigning ? partition.targetReplicas() : partition.replicas();
        count(partition, replicas, Math.max(0, bytes));
        boolean hasLost = !roles.lost().isEmpty() && !Collections.disjoint(roles.lost(), replicas);
        boolean foreign =
                reassigning && !ownMoves.contains(new TopicIdPartition(topic.id(), index));
        if (foreign) {
            holdFor(() -> "a reassignment of " + topic.name() + "-" + index + " is in progress");
        }
        if (isPinned) {
            pinned++;
            pinnedOnLost += hasLost ? 1 : 0;
        }
        unsized |= bytes < 0 && partition.hasLeader();
        if (isPinned || foreign || bytes < 0 || !partition.hasLeader()) {
            return;
        }
        if (hasLost) {
            degraded.add(new Assignment(topic, topicIndex, index, replicas, bytes));
        } else if (!reassigning && partition.isr().size() == replicas.size()) {
            addMovable(new Assignment(topic, topicIndex, index, replicas, bytes));
        }
    }

    private void count(PartitionImage partition, List<Integer> replicas, long bytes) {
        for (int rank = 0; rank < replicas.size(); rank++) {
            Integer id = replicas.get(rank);
            Host host = byId.get(id);
            if (host != null) {
                host.replicas++;
                host.leaders += rank == 0 ? 1 : 0;
                host.bytes += bytes;
                host.roomBytes -= partition.adding().contains(id) ? bytes : 0;
            } else if (decommissioning.contains(id)) {
                holdFor(() -> "broker " + id + " is being decommissioned");
            }
        }
        for (Integer id : partition.removing()) {
            host(id).ifPresent(host -> host.excessBytes -= bytes);
        }
    }

    private void addMovable(Assignment partition) {
        for (Integer id : partition.replicas) {
            Host host = byId.get(id);
            if (host != null) {
                host.movable.add(partition);
            }
        }
        if (racks.isCrowded(partition.replicas)) {
            crowded.add(partition);
        }
    }

    private void holdFor(Supplier<String> cause) {
        if (hold.isEmpty()) {
            hold = Optional.of(cause.get());
        }
    }

    /** Why only the replicas of lost brokers may move now. */
    Optional<String> hold() {
        return hold;
    }

    Optional<Host> host(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    boolean hasUnsized() {
        return unsized;
    }

    /** How often all brokers were compared for one replica. */
    int targetSearches() {
        return targetSearches;
    }

    int pinnedCount() {
        return pinned;
    }

    int pinnedOnLostCount() {
        return pinnedOnLost;
    }

    /**
     * The best broker for the replica on {@code from}: by rack, then by replica count and disk use.
     */
    Optional<Host> bestTarget(Assignment partition, int from) {
        targetSearches++;
        List<Integer> staying =
                partition.replicas.stream()
                        .filter(id -> id != from && !roles.lost().contains(id))
                        .toList();
        return hosts.stream()
                .filter(host -> host.accepts(partition))
                .min(
                        Comparator.<Host>comparingInt(host -> racks.use(staying, host.id))
                                .thenComparingInt(host -> host.replicas)
                                .thenComparingDouble(Host::utilization));
    }

    /**
     * Whether a rack that {@code inWantedRack} accepts, given one of its brokers, has room for the
     * partition. When a rack is full, this spares a search of all brokers for each partition that
     * needs it.
     */
    boolean anyRackHasRoom(Assignment partition, Predicate<Host> inWantedRack) {
        if (roomiest == null) {
            Map<Integer, Host> byRack = new HashMap<>();
            for (Host host : hosts) {
                if (host.hasRoomFor(0)) {
                    byRack.merge(
                            racks.of(host.id),
                            host,
                            (one, other) -> one.roomBytes >= other.roomBytes ? one : other);
                }
            }
            roomiest = byRack.values();
        }
        return roomiest.stream()
                .anyMatch(host -> host.hasRoomFor(partition.bytes) && inWantedRack.test(host));
    }

    /** A planned move has changed the brokers' room. */
    void loadsChanged() {
        roomiest = null;
    }

    /** Whether the host can take the replica on {@code from} without a worse spread over racks. */
    boolean canMove(Assignment partition, Host from, Host to) {
        return to.accepts(partition) && racks.allows(partition.replicas, from.id, to.id);
    }

    /** The difference in this count between two brokers that does not start a run. */
    double toleratedGap(ToIntFunction<Host> count) {
        return config.toleratedGap(hosts.stream().mapToInt(count).average().orElse(0));
    }

    boolean exceedsTolerance(ToIntFunction<Host> count) {
        var counts = hosts.stream().mapToInt(count).summaryStatistics();
        return !hosts.isEmpty() && counts.getMax() - counts.getMin() > toleratedGap(count);
    }
}
