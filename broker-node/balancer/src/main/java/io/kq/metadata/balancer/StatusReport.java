package io.kq.metadata.balancer;

import io.kq.metadata.balance.BalancePlan;
import io.kq.metadata.balance.MoveSchedule;
import io.kq.metadata.image.BalancerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.balance.BalanceStatus.Move;
import io.kq.protocol.balance.BalanceStatus.Progress;
import io.kq.protocol.balance.BalanceStatus.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the balancer's status together for a client. Pure.
 *
 * @param scheduled false: {@code schedule} is a preview of what a run would do
 * @param hold why only the replicas of lost brokers may move now
 */
record StatusReport(
        MetadataImage image,
        MoveSchedule schedule,
        boolean scheduled,
        Optional<String> hold,
        List<StalledMove> stalled) {

    private static final int PARTITIONS_NAMED_MAX = 10;

    BalanceStatus toStatus(int movesMax) {
        BalancerRun run = image.balancer().run();
        List<PartitionMove> inProgress = MoveRules.inProgress(image);
        List<Move> moves =
                Stream.concat(
                                inProgress.stream().flatMap(move -> named(move, true)),
                                schedule.pending().stream().flatMap(move -> named(move, false)))
                        .limit(movesMax)
                        .toList();
        // Moves that have just ended count as remaining until the next step counts them.
        List<PartitionMove> remaining =
                Stream.concat(run.moves().stream(), schedule.pending().stream()).toList();
        State state = state();
        BalancePlan plan = schedule.plan();
        return new BalanceStatus(
                state,
                image.balancer().policy().automatic(),
                summary(state),
                new Progress(
                        run.active(),
                        run.completedMoves(),
                        run.completedBytes(),
                        remaining.size(),
                        remaining.stream().mapToLong(PartitionMove::copiedBytes).sum(),
                        plan.truncated()),
                moves,
                movesMax == 0 ? List.of() : plan.brokers(),
                Stream.concat(stallNotes(), movesMax == 0 ? Stream.empty() : plan.notes().stream())
                        .toList());
    }

    private Stream<String> stallNotes() {
        List<StalledMove> waiting = stalled.stream().filter(move -> !move.isReverted()).toList();
        Stream.Builder<String> notes = Stream.builder();
        if (!reverted().isEmpty()) {
            notes.add(
                    "Reverted after balancer.move.timeout without progress: "
                            + names(reverted())
                            + ". Check the target brokers, or raise balancer.rate and"
                            + " replication.catchup.rate.");
        }
        if (!waiting.isEmpty()) {
            notes.add(
                    "Stalled without a leader or an in-sync replica that they need: "
                            + names(waiting)
                            + ". They cannot be reverted, and count against balancer.max.moves.");
        }
        return notes.build();
    }

    private List<StalledMove> reverted() {
        return stalled.stream().filter(StalledMove::isReverted).toList();
    }

    private static String names(List<StalledMove> moves) {
        int unnamed = moves.size() - PARTITIONS_NAMED_MAX;
        return moves.stream()
                        .limit(PARTITIONS_NAMED_MAX)
                        .map(move -> move.partition().toString())
                        .collect(Collectors.joining(", "))
                + (unnamed > 0 ? " and " + unnamed + " more" : "");
    }

    private State state() {
        BalancerImage balancer = image.balancer();
        if (balancer.policy().paused()) {
            return State.PAUSED;
        }
        if (scheduled && !schedule.pending().isEmpty()) {
            return State.RUNNING;
        }
        if (hold.isPresent() && balancer.isEnabled()) {
            return State.WAITING;
        }
        return balancer.run().active() ? State.RUNNING : State.IDLE;
    }

    private String summary(State state) {
        return switch (state) {
            case PAUSED -> "Paused: no further moves start.";
            case WAITING -> "Waiting: " + hold.orElseThrow() + ".";
            case RUNNING -> "Balancing is in progress.";
            case IDLE, UNKNOWN -> idleSummary();
        };
    }

    private String idleSummary() {
        BalancePlan plan = schedule.plan();
        if (!reverted().isEmpty() && (scheduled || plan.moves().isEmpty())) {
            return "Balancing is incomplete: "
                    + reverted().size()
                    + " move(s) stalled and were reverted.";
        }
        if (scheduled) {
            return "No run is in progress.";
        }
        if (plan.hold().isPresent()) {
            return "A run would wait: " + plan.hold().get() + ".";
        }
        if (plan.moves().isEmpty()) {
            return "No move would improve the balance.";
        }
        return plan.exceedsTolerance()
                ? "The cluster is unbalanced."
                : "The cluster is balanced within the tolerance.";
    }

    /** Empty if the topic has been deleted. */
    private Stream<Move> named(PartitionMove move, boolean inProgress) {
        return image.topic(move.partition().topicId()).stream()
                .map(topic ->
                        new Move(
                                new TopicPartition(topic.name(), move.partition().partition()),
                                move.before(),
                                move.after(),
                                move.reason(),
                                move.explanation(),
                                move.copiedBytes(),
                                inProgress));
    }
}
