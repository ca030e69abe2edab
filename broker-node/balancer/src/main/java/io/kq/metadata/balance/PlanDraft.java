package io.kq.metadata.balance;

import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.BalanceStatus.BrokerLoad;
import io.kq.protocol.balance.BalanceStatus.Load;
import io.kq.protocol.balance.MoveReason;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The moves planned so far, applied to a model. All steps that concern one partition become one
 * move, so a replica that two goals shift is copied once. One thread.
 */
final class PlanDraft {

    /** Bounds the time and memory of one plan. The rest is planned when these are done. */
    static final int MOVES_MAX = 5_000;

    private record Cause(MoveReason reason, String explanation) {}

    private final ClusterModel model;
    private final List<Load> before;
    private final Map<Assignment, Cause> changed = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private boolean exceedsTolerance;

    PlanDraft(ClusterModel model) {
        this.model = model;
        this.before = model.hosts.stream().map(Host::load).toList();
    }

    boolean isFull() {
        return changed.size() >= MOVES_MAX;
    }

    /** Records that a planned move is reason enough to start a run. */
    void markExceedsTolerance() {
        exceedsTolerance = true;
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    /** Moves a replica. The new one takes its rank, so that preferred leaders stay spread. */
    void move(Assignment partition, int from, Host to, MoveReason reason, String explanation) {
        Invariant.check(
                to.accepts(partition), "broker %d cannot take %s", to.id, partition.replicas);
        List<Integer> replicas = new ArrayList<>(partition.replicas);
        int rank = replicas.indexOf(from);
        int leaders = rank == 0 ? 1 : 0;
        replicas.set(rank, to.id);
        partition.replicas = replicas;
        to.replicas++;
        to.leaders += leaders;
        to.bytes += partition.bytes;
        to.roomBytes -= partition.bytes;
        Host source = model.host(from).orElse(null);
        if (source != null) {
            source.replicas--;
            source.leaders -= leaders;
            source.bytes -= partition.bytes;
            source.excessBytes -= partition.bytes;
            source.transfer(partition, to);
        }
        model.loadsChanged();
        changed.putIfAbsent(partition, new Cause(reason, explanation));
    }

    /** Makes another replica the preferred leader. */
    void lead(Assignment partition, Host from, Host to, String explanation) {
        List<Integer> replicas = new ArrayList<>(partition.replicas);
        Collections.swap(replicas, 0, replicas.indexOf(to.id));
        partition.replicas = replicas;
        from.leaders--;
        to.leaders++;
        changed.putIfAbsent(partition, new Cause(MoveReason.LEADER_COUNT, explanation));
    }

    /**
     * Evens a load out: offers the most loaded broker to {@code step} until no broker can shed any.
     *
     * @param step gets a broker and all of them, least loaded first, and returns whether it planned
     *     a move. Each move must make the load more even, or this would not end.
     * @return whether any move was planned
     */
    boolean even(Comparator<Host> byLoad, BiPredicate<Host, List<Host>> step) {
        List<Host> ascending = new ArrayList<>(model.hosts);
        Comparator<Host> order = byLoad.thenComparingInt(host -> host.id);
        ascending.sort(order);
        boolean any = false;
        boolean moved = true;
        while (moved) {
            moved = false;
            // Skipped for the rest of the pass, although other moves may give them a new option.
            Set<Host> exhausted = new HashSet<>();
            int position = ascending.size() - 1;
            while (position > 0 && !isFull()) {
                Host source = ascending.get(position);
                if (!exhausted.contains(source) && step.test(source, ascending)) {
                    moved = true;
                    ascending.sort(order);
                    position = ascending.size() - 1;
                } else {
                    exhausted.add(source);
                    position--;
                }
            }
            any |= moved;
        }
        return any;
    }

    BalancePlan build() {
        List<PartitionMove> moves = new ArrayList<>();
        changed.forEach((partition, cause) -> {
            List<Integer> current = partition.current().targetReplicas();
            if (!current.equals(partition.replicas)) {
                moves.add(
                        new PartitionMove(
                                new TopicIdPartition(partition.topic.id(), partition.index),
                                current,
                                partition.replicas,
                                cause.reason(),
                                cause.explanation(),
                                partition.bytes));
            }
        });
        List<BrokerLoad> brokers = new ArrayList<>();
        for (int i = 0; i < before.size(); i++) {
            Host host = model.hosts.get(i);
            brokers.add(new BrokerLoad(host.id, before.get(i), host.load()));
        }
        return new BalancePlan(
                moves,
                isFull(),
                model.hasUnsized(),
                exceedsTolerance,
                model.hold(),
                brokers,
                notes);
    }
}
