package io.kq.broker.quorum;

import io.kq.broker.config.HostPort;
import io.kq.broker.quorum.VoterChangePolicy.Kind;
import io.kq.broker.quorum.VoterChangePolicy.Step;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataQuorum.VoterStatus;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.raft.GroupMembership;
import io.kq.metadata.record.VoterSet;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the voters of the metadata quorum, one at a time, while this node is the active
 * controller. Nothing of a change is remembered here: whoever dies in the middle of it, the same
 * request to the next controller finds how far it came and ends it. Any thread; all state is the
 * loop's.
 *
 * <p>A change starts only when all Raft groups have followed the previous one, and finishes only
 * when they have followed this one (see {@link LaggingGroups}).
 */
public final class VoterChanges {

    private static final Logger log = LoggerFactory.getLogger(VoterChanges.class);

    /**
     * A controller that has just begun may not have heard all voters yet, and first of all ends
     * what the last one left half done.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final Duration AGAIN = Duration.ofMillis(100);
    private static final Duration LOOK = Duration.ofMillis(20);

    /**
     * Raft agrees first; the metadata tells of it a moment later, unless the controller changes.
     */
    private static final Duration TOLD_BOUND = Duration.ofSeconds(10);

    /** For the coordination shards to follow; each of them copies its log to a new voter first. */
    private static final Duration FOLLOW_TIMEOUT = Duration.ofSeconds(20);

    private final int nodeId;
    private final Optional<HostPort> ownAddress;
    private final Supplier<Optional<MetadataQuorum>> quorum;
    private final VoterWords words;
    private final EventLoop loop;
    private final Clock clock;

    /** A request that is being worked on. */
    private record Running(Kind kind, int voterId, CompletableFuture<ChangedVoters> outcome) {}

    private Optional<Running> running = Optional.empty();

    /**
     * @param ownAddress of this node's Raft port; empty: it is another one after each start
     * @param quorum of this node; empty while it is no voter
     */
    public VoterChanges(
            int nodeId,
            Optional<HostPort> ownAddress,
            Supplier<Optional<MetadataQuorum>> quorum,
            VoterWords words,
            EventLoop loop,
            Clock clock) {
        this.nodeId = nodeId;
        this.ownAddress = ownAddress;
        this.quorum = quorum;
        this.words = words;
        this.loop = loop;
        this.clock = clock;
    }

    /**
     * Makes a node a voter that is none.
     *
     * @return fails with {@link RejectedException}: NOT_CONTROLLER, BROKER_NOT_FOUND,
     *     VOTER_NOT_ELIGIBLE, QUORUM_TOO_SMALL, QUORUM_CHANGE_IN_PROGRESS, QUORUM_CHANGE_FAILED
     */
    public CompletableFuture<ChangedVoters> add(int voterId) {
        return start(Kind.ADD, voterId);
    }

    /** Makes a voter a broker only; fails like {@link #add}. */
    public CompletableFuture<ChangedVoters> remove(int voterId) {
        return start(Kind.REMOVE, voterId);
    }

    /** Swaps a voter that lost its disk for the node that came back; fails like {@link #add}. */
    public CompletableFuture<ChangedVoters> replace(int voterId) {
        return start(Kind.REPLACE, voterId);
    }

    private CompletableFuture<ChangedVoters> start(Kind kind, int voterId) {
        CompletableFuture<ChangedVoters> result = new CompletableFuture<>();
        loop.submit(() -> {
            var _ =
                    outcomeOf(kind, voterId)
                            .whenComplete((changed, failure) -> {
                                if (failure == null) {
                                    result.complete(changed);
                                } else {
                                    result.completeExceptionally(failure);
                                }
                            });
        });
        return result;
    }

    /** A change can outlast a client's call, so a repeated request joins the running one. */
    private CompletableFuture<ChangedVoters> outcomeOf(Kind kind, int voterId) {
        Optional<Running> current = running.filter(change -> !change.outcome().isDone());
        if (current.isPresent()) {
            boolean same = current.get().kind() == kind && current.get().voterId() == voterId;
            return same ? current.get().outcome() : CompletableFuture.failedFuture(inProgress());
        }
        CompletableFuture<ChangedVoters> outcome = new CompletableFuture<>();
        running = Optional.of(new Running(kind, voterId, outcome));
        attempt(kind, voterId, clock.nanoTime() + PATIENCE.toNanos(), outcome);
        return outcome;
    }

    private void attempt(
            Kind kind, int voterId, long deadline, CompletableFuture<ChangedVoters> result) {
        CompletableFuture<ChangedVoters> change;
        try {
            change = change(kind, voterId);
        } catch (RejectedException refusal) {
            change = CompletableFuture.failedFuture(refusal);
        }
        var _ =
                change.whenComplete((changed, failure) -> {
                    if (failure == null) {
                        result.complete(changed);
                    } else if (passes(failure) && clock.nanoTime() - deadline < 0) {
                        loop.schedule(AGAIN, () -> attempt(kind, voterId, deadline, result));
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
    }

    /**
     * Whether it may go another time: a change that the last controller began ends, a voter comes
     * up, and one whose machine is busy answers Ratis later than after the three seconds it gives.
     */
    private static boolean passes(Throwable failure) {
        return switch (RejectionCodec.fromThrowable(failure).code()) {
            case QUORUM_CHANGE_IN_PROGRESS, QUORUM_TOO_SMALL, QUORUM_CHANGE_FAILED -> true;
            default -> false;
        };
    }

    /** Throws what speaks against it before anything is done. */
    private CompletableFuture<ChangedVoters> change(Kind kind, int voterId) {
        MetadataQuorum voter =
                quorum.get()
                        .filter(MetadataQuorum::isActiveController)
                        .orElseThrow(VoterChanges::notController);
        List<Voter> agreed = voter.voters().orElseThrow(VoterChanges::inProgress);
        VoterChangePolicy policy =
                new VoterChangePolicy(nodeId, ownAddress, agreed, upIds(voter), voter.image());
        Step step = policy.decide(kind, voterId);
        List<String> lagging = lagging(voter, agreed).before(voterId);
        if (!(step instanceof Step.Nothing) && !lagging.isEmpty()) {
            throw new RejectedException(
                    ErrorCode.QUORUM_CHANGE_IN_PROGRESS,
                    "not all voters have committed the current voter set in "
                            + String.join(", ", lagging)
                            + "; retry when they have, and see kq cluster health if this persists");
        }
        Change change = new Change(voter, policy, voterId);
        return change.run(step).thenCompose(change::followed);
    }

    private static LaggingGroups lagging(MetadataQuorum voter, List<Voter> voters) {
        return new LaggingGroups(voter.memberships(), voters, upIds(voter));
    }

    private static Set<Integer> upIds(MetadataQuorum voter) {
        return voter.status().voters().stream()
                .filter(VoterStatus::up)
                .map(VoterStatus::nodeId)
                .collect(Collectors.toSet());
    }

    private static RejectedException inProgress() {
        return new RejectedException(
                ErrorCode.QUORUM_CHANGE_IN_PROGRESS,
                "another voter change is in progress; retry when it has finished");
    }

    private static RejectedException notController() {
        return new RejectedException(
                ErrorCode.NOT_CONTROLLER, "the active controller changed", false, Map.of());
    }

    /** One change that runs. */
    private final class Change {

        private final MetadataQuorum voter;
        private final VoterChangePolicy policy;
        private final int voterId;
        private final long term;

        Change(MetadataQuorum voter, VoterChangePolicy policy, int voterId) {
            this.voter = voter;
            this.policy = policy;
            this.voterId = voterId;
            this.term = voter.status().term();
        }

        CompletableFuture<ChangedVoters> run(Step step) {
            if (step instanceof Step.Prepare prepare) {
                return words.prepare(voterId, term)
                        .thenComposeAsync(made -> putIn(made, prepare.old()), loop::submit);
            }
            if (step instanceof Step.Keep keep) {
                return to(keep.voters(), "node " + voterId + " is no longer a voter")
                        .thenApply(this::dismissed);
            }
            if (step instanceof Step.HandOver) {
                log.info(
                        "Transferring metadata leadership, so that the next leader can remove this"
                                + " voter");
                voter.giveLeadershipAway();
                return CompletableFuture.failedFuture(notController());
            }
            String found = ((Step.Nothing) step).found();
            return told(policy.agreed(), false, found).thenApply(this::dismissed);
        }

        /** Completes when every Raft group has followed. */
        CompletableFuture<ChangedVoters> followed(ChangedVoters changed) {
            CompletableFuture<ChangedVoters> result = new CompletableFuture<>();
            long deadline = clock.nanoTime() + FOLLOW_TIMEOUT.toNanos();
            loop.submit(() -> awaitGroups(changed, deadline, result));
            return result;
        }

        private void awaitGroups(
                ChangedVoters changed, long deadline, CompletableFuture<ChangedVoters> result) {
            List<String> lagging = lagging(voter, changed.voters().voters()).after(voterId);
            if (!voter.isActiveController()) {
                // Only the leader knows which voters are up.
                result.completeExceptionally(notController());
            } else if (lagging.isEmpty()) {
                result.complete(changed);
            } else if (clock.nanoTime() - deadline > 0) {
                result.completeExceptionally(notFollowed(lagging));
            } else {
                loop.schedule(LOOK, () -> awaitGroups(changed, deadline, result));
            }
        }

        private RejectedException notFollowed(List<String> lagging) {
            return new RejectedException(
                    ErrorCode.QUORUM_CHANGE_IN_PROGRESS,
                    "the voter change of node "
                            + voterId
                            + " is not finished in "
                            + String.join(", ", lagging)
                            + "; keep all voters running and repeat the request",
                    false,
                    Map.of());
        }

        private CompletableFuture<ChangedVoters> putIn(Voter made, Optional<Voter> old) {
            if (old.isPresent() && old.get().directoryId().equals(made.directoryId())) {
                return told(
                        policy.agreed(),
                        false,
                        "node "
                                + voterId
                                + " still has its Raft log, so there is nothing to replace");
            }
            try {
                return to(
                        policy.with(made, old),
                        "node "
                                + voterId
                                + (old.isPresent() ? " votes with its new disk" : " is a voter"));
            } catch (RejectedException refusal) {
                return CompletableFuture.failedFuture(refusal);
            }
        }

        private CompletableFuture<ChangedVoters> to(List<Voter> next, String done) {
            log.info("Changing the voters from={} to={}", policy.agreed(), next);
            return voter.changeVoters(policy.agreed(), next)
                    .thenCompose(committed -> told(next, true, done));
        }

        /**
         * A node that is no voter may have a Raft log yet: of this change, or of an earlier one.
         */
        private ChangedVoters dismissed(ChangedVoters changed) {
            if (changed.voters().of(voterId).isEmpty()) {
                words.leave(voterId, term, changed.voters());
            }
            return changed;
        }

        /** Completes when the metadata tells of these voters. */
        private CompletableFuture<ChangedVoters> told(
                List<Voter> voters, boolean changed, String found) {
            CompletableFuture<ChangedVoters> result = new CompletableFuture<>();
            List<Voter> expected = new VoterSet(0, voters).voters();
            long deadline = clock.nanoTime() + TOLD_BOUND.toNanos();
            loop.submit(() -> look(expected, changed, found, deadline, result));
            return result;
        }

        private void look(
                List<Voter> expected,
                boolean changed,
                String found,
                long deadline,
                CompletableFuture<ChangedVoters> result) {
            MetadataImage image = voter.image();
            if (GroupMembership.sameVoters(image.voters().voters(), expected)) {
                result.complete(new ChangedVoters(changed, found, image.voters(), image.index()));
            } else if (clock.nanoTime() - deadline > 0 || !voter.isActiveController()) {
                result.completeExceptionally(notController());
            } else {
                loop.schedule(LOOK, () -> look(expected, changed, found, deadline, result));
            }
        }
    }
}
