package io.kq.broker.request.transaction.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.request.transaction.TransactionalProducer;
import io.kq.broker.request.transaction.simulation.Application.Mode;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.coordinator.CommitOutcome;
import io.kq.metadata.coordinator.GroupDecisions;
import io.kq.metadata.coordinator.TransactionalOffsets;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionRequest.Add;
import io.kq.metadata.transaction.TransactionRequest.End;
import io.kq.metadata.transaction.TransactionRequest.Init;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One producer instance: runs transactions, half of them consume-transform-produce, until it is
 * stopped or fenced.
 */
final class Producer {

    private final World world;
    private final Cluster cluster;
    private final Application application;
    private final History history;
    private final String id;
    private final Map<TopicIdPartition, Integer> sequences = new HashMap<>();

    private ProducerEpoch epoch = ProducerEpoch.first(-1);
    private boolean stopped;

    /** A later instance has initialized. This one does not know. */
    private boolean fenced;

    /** The generation in which it owns the input; -1: it has none. */
    private int generation = -1;

    /** Grows when a transaction is given up, which ends the retries of its requests. */
    private int round;

    Producer(World world, Cluster cluster, Application application) {
        this.world = world;
        this.cluster = cluster;
        this.application = application;
        this.history = world.history;
        this.id = application.id;
    }

    void start(Runnable onInitialized) {
        continueAfter(init(Optional.empty()).thenRun(onInitialized));
    }

    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    boolean isInitialized() {
        return epoch.id() >= 0;
    }

    void markFenced() {
        fenced = true;
    }

    private void continueAfter(CompletableFuture<Void> step) {
        var _ =
                step.whenComplete((done, failure) -> {
                    if (failure != null) {
                        history.saw("a producer that ends with " + world.rejection(failure).code());
                        stop();
                    } else if (!stopped) {
                        world.within(60, () -> continueAfter(transaction()));
                    }
                });
    }

    private CompletableFuture<Void> init(Optional<ProducerEpoch> current) {
        TransactionRequest request = new Init(application.timeoutMillis, current);
        return fenceable(() -> cluster.submit(id, request))
                .thenAccept(status -> adopt(status.producer()));
    }

    private void adopt(ProducerEpoch next) {
        if (!next.equals(epoch)) {
            if (isInitialized() && next.id() != epoch.id()) {
                history.saw("a new producer id");
            }
            history.check(next.epoch() < Short.MAX_VALUE, "T5: a producer got the markers' epoch");
            sequences.clear();
            epoch = next;
        }
    }

    private CompletableFuture<Void> transaction() {
        History.Attempt attempt = history.begin();
        CompletableFuture<Void> written =
                (world.chance(50) ? consume(attempt) : pause()).thenCompose(read -> write(attempt));
        CompletableFuture<Void> ended =
                world.fault(8)
                        ? world.pause(80).thenCompose(impatient -> giveUp(attempt))
                        : written.thenCompose(all -> pause())
                                .thenCompose(paused -> settle())
                                .thenCompose(settled -> end(attempt, !world.fault(15)))
                                .thenCompose(done -> settle());
        return ended.exceptionallyCompose(failure -> {
            history.saw("a transaction that fails with " + world.rejection(failure).code());
            return giveUp(attempt);
        });
    }

    /** Sometimes longer than the transaction may take. */
    private CompletableFuture<Void> pause() {
        return world.pause(world.fault(3) ? 2 * application.timeoutMillis + 1_000 : 10);
    }

    private CompletableFuture<Void> settle() {
        return application.mode == Mode.EXPLICIT && cluster.inFlightOf(id).count > 0 && !stopped
                ? world.pause(50).thenCompose(later -> settle())
                : completedFuture(null);
    }

    private CompletableFuture<Void> consume(History.Attempt attempt) {
        int started = round;
        CompletableFuture<Integer> owned =
                generation >= 0
                        ? completedFuture(generation)
                        : retry(started, () -> cluster.rebalanceTo(id));
        return owned.thenCompose(
                        own -> {
                            generation = own;
                            return retry(started, cluster::fetchStableOffset);
                        })
                .thenAccept(offset -> attempt.input = offset);
    }

    private CompletableFuture<Void> write(History.Attempt attempt) {
        if (attempt.givenUp) {
            return failedFuture(World.unreachable());
        }
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        int certain = world.random.nextInt(Cluster.DELETABLE);
        for (Partition partition : cluster.partitions) {
            if (partition.equals(cluster.partitions.get(certain))
                    || (!partition.isDeleted() && world.chance(50))) {
                CompletableFuture<Void> first =
                        add(Participants.of(List.of(partition.id), 0))
                                .thenCompose(added -> produce(attempt, partition));
                writes.add(
                        world.chance(30)
                                ? first.thenCompose(done -> pause())
                                        .thenCompose(paused -> produce(attempt, partition))
                                : first);
            }
        }
        if (attempt.input >= 0) {
            writes.add(
                    add(Participants.ofGroup(Cluster.GROUP))
                            .thenCompose(added -> sendOffsets(attempt)));
        }
        return CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> add(Participants participants) {
        TransactionRequest request = new Add(epoch, participants, false);
        return bumpsEpoch()
                ? completedFuture(null)
                : retry(round, () -> cluster.submit(id, request)).thenAccept(status -> {});
    }

    private CompletableFuture<Void> produce(History.Attempt attempt, Partition partition) {
        if (attempt.givenUp) {
            return failedFuture(World.unreachable());
        }
        History.Value value = new History.Value(attempt, attempt.values.size(), partition.id);
        attempt.values.add(value);
        int sequence = sequences.merge(partition.id, 1, Integer::sum) - 1;
        TransactionalProducer sender = sender();
        return fenceable(() -> cluster.produce(sender, partition, sequence, value));
    }

    private CompletableFuture<Void> sendOffsets(History.Attempt attempt) {
        if (attempt.givenUp) {
            return failedFuture(World.unreachable());
        }
        boolean named = world.bug != Bug.OFFSETS_DO_NOT_NAME_THE_MEMBER;
        TransactionalProducer sender = sender();
        TransactionalOffsets offsets =
                new TransactionalOffsets(
                        id,
                        epoch.id(),
                        Cluster.GROUP,
                        new MemberIdentity(named ? id : "", ""),
                        named ? generation : -1,
                        Map.of(
                                Cluster.INPUT,
                                new GroupDecisions.Commit(attempt.input + 1, -1, "")));
        return fenceable(() ->
                        cluster.commitOffsets(sender, offsets)
                                .thenAccept(Producer::requireAccepted))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        generation = -1;
                    }
                });
    }

    private static void requireAccepted(CommitOutcome outcome) {
        if (outcome.error() != GroupError.NONE) {
            throw new RejectedException(ErrorCode.FENCED_MEMBER_EPOCH, outcome.error().name());
        }
    }

    private CompletableFuture<Void> end(History.Attempt attempt, boolean commit) {
        attempt.commitRequested |= commit;
        TransactionRequest request = new End(epoch, commit, bumpsEpoch());
        return fenceable(() -> cluster.submit(id, request))
                .thenAccept(status -> {
                    history.saw(commit ? "a commit" : "an abort");
                    attempt.committed = commit;
                    attempt.aborted = !commit;
                    application.commits += commit ? 1 : 0;
                    if (bumpsEpoch()) {
                        adopt(status.producer());
                    }
                });
    }

    /** Aborts with writes in flight. The explicit path then needs a new epoch (KIP-360). */
    private CompletableFuture<Void> giveUp(History.Attempt attempt) {
        round++;
        attempt.givenUp = true;
        Optional<ProducerEpoch> current = Optional.of(epoch);
        if (attempt.commitRequested || world.chance(30)) {
            return init(current);
        }
        return end(attempt, false)
                .handle((aborted, failure) -> failure == null && bumpsEpoch())
                .thenCompose(bumped -> bumped ? completedFuture(null) : init(current));
    }

    private boolean bumpsEpoch() {
        return application.mode == Mode.EPOCH_BUMP;
    }

    private TransactionalProducer sender() {
        return new TransactionalProducer(id, epoch, bumpsEpoch());
    }

    /** A request that must fail once a later instance has initialized. */
    private <T> CompletableFuture<T> fenceable(Supplier<CompletableFuture<T>> request) {
        boolean mustFail = fenced;
        return retry(round, request)
                .whenComplete((value, failure) ->
                        history.check(
                                !mustFail || failure != null, "T5: a fenced producer succeeded"));
    }

    private <T> CompletableFuture<T> retry(int started, Supplier<CompletableFuture<T>> request) {
        if (stopped || round != started) {
            return failedFuture(new RejectedException(ErrorCode.DEADLINE_EXCEEDED, "given up"));
        }
        return world.call(cluster.inFlightOf(id), request)
                .exceptionallyCompose(failure ->
                        world.rejection(failure).code().isRetriable()
                                ? world.pause(40).thenCompose(later -> retry(started, request))
                                : failedFuture(failure));
    }
}
