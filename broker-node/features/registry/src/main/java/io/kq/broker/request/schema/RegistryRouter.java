package io.kq.broker.request.schema;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Retries;
import io.kq.broker.request.admin.MetadataChanges;
import io.kq.broker.request.admin.TopicCreator;
import io.kq.broker.request.route.LeaderRole;
import io.kq.broker.request.route.Router;
import io.kq.broker.schema.PartitionRegistryLog;
import io.kq.broker.schema.PendingRestore;
import io.kq.broker.schema.RegistryLog;
import io.kq.broker.schema.RegistryReplica;
import io.kq.broker.schema.RegistryWriter;
import io.kq.broker.schema.core.Decision;
import io.kq.broker.schema.core.Snapshot;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Takes reads and changes to the leader of the registry's topic, on this node or another, and
 * retries them while the leader changes. A forwarded request gets one local attempt. Any thread.
 */
final class RegistryRouter implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration READ_ATTEMPT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(1);

    private static final int WAITING_MAX = 10_000;

    /** After these the same call may succeed, here or at the next leader. */
    private static final Set<ErrorCode> PASSING =
            Set.of(
                    ErrorCode.NOT_LEADER,
                    ErrorCode.NO_LEADER,
                    ErrorCode.OFFSET_NOT_AVAILABLE,
                    ErrorCode.UNKNOWN_LEADER_EPOCH,
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    ErrorCode.DEADLINE_EXCEEDED,
                    ErrorCode.TOPIC_NOT_FOUND,
                    ErrorCode.UNREACHABLE,
                    ErrorCode.QUORUM_LOST,
                    ErrorCode.NOT_READY);

    /**
     * A change.
     *
     * @param repeatable whether it may be retried after an unknown outcome
     */
    record Write<R>(
            Function<Snapshot, Decision<R>> decide,
            BiFunction<RemoteRegistry, RemoteRegistry.Attempt, CompletableFuture<R>> forward,
            boolean repeatable) {}

    private final RegistryHost host;
    private final Router router;
    private final LeaderRole leaderRole;
    private final RequestContext self;
    private final RegistryReplica replica;
    private final RegistryWriter writer;
    private final PendingRestore restore;

    // Apart, so that a write that waits for replicas holds up no read, and so that two nodes that
    // wait for each other's log always find a thread that serves it.
    private final ExecutorService queries = Threads.refusing("kq-schemas", 4, WAITING_MAX);
    private final ExecutorService writes = Threads.refusing("kq-schemas-write", 1, WAITING_MAX);
    private final ExecutorService parsers = Threads.refusing("kq-schemas-parse", 4, WAITING_MAX);
    private final ExecutorService logReads = Threads.refusing("kq-schemas-log", 2, WAITING_MAX);
    private final FairQueue fairWrites = new FairQueue(writes);
    private final FairQueue fairParsers = new FairQueue(parsers);

    RegistryRouter(RegistryHost host) {
        this.host = host;
        this.router = new Router(host.partitions().timers(), host.clock());
        this.leaderRole =
                new LeaderRole(host.metadata(), host.partitions(), RegistryRecord.TOPIC, 0);
        this.self = RequestContext.internal("schema registry", host.clock());
        this.replica = new RegistryReplica(host.parsing());
        this.writer = new RegistryWriter(replica, host.capacity()::checkGrowth);
        this.restore = new PendingRestore(host.dataDirectory());
    }

    /** This node's last complete state, which may be stale. */
    Snapshot cached() {
        return replica.cached();
    }

    /** Answers from a state that has every change acknowledged before this call. */
    <T> CompletableFuture<T> query(RequestContext context, Function<Snapshot, T> query) {
        return retried(
                context,
                left ->
                        run(
                                queries,
                                left,
                                () -> {
                                    Snapshot snapshot =
                                            replica.sync(from ->
                                                            await(
                                                                    readOnce(
                                                                            self,
                                                                            from,
                                                                            READ_ATTEMPT_TIMEOUT)))
                                                    .snapshot();
                                    return query.apply(snapshot);
                                }));
    }

    /** The same for a query that parses or compares schemas, and so must hold up no other. */
    <T> CompletableFuture<T> analyze(RequestContext context, Function<Snapshot, T> query) {
        return query(context, snapshot -> snapshot)
                .thenCompose(snapshot ->
                        run(
                                fairParsers.of(context.caller()),
                                context.timeLeft(TIMEOUT),
                                () -> query.apply(snapshot)));
    }

    /** Catches up if the leader answers in time, and tells whether it did. Never fails. */
    CompletableFuture<Boolean> trySync(Duration timeout) {
        CompletableFuture<Boolean> synced =
                query(self.withTimeout(timeout), snapshot -> true)
                        .exceptionally(Bugs.orElse("Failed to ask the registry", false));
        EventLoop.Cancellable expiry =
                host.partitions().timers().schedule(timeout, () -> synced.complete(false));
        return synced.whenComplete((done, never) -> expiry.cancel());
    }

    /** Answers from the last complete state, on a thread that may parse schemas. */
    <T> CompletableFuture<T> queryCached(Function<Snapshot, T> query) {
        return run(logReads, TIMEOUT, () -> query.apply(cached()));
    }

    CompletableFuture<LogPage> read(RequestContext context, LogPosition from) {
        return retried(context, left -> readOnce(context, from, READ_ATTEMPT_TIMEOUT));
    }

    private CompletableFuture<LogPage> readOnce(
            RequestContext context, LogPosition from, Duration timeout) {
        if (!topicExists() && !context.isForwarded()) {
            boolean restarted = !from.equals(LogPosition.START);
            return confirm(RemoteRegistry.NO_TOPIC)
                    .thenApply(none -> new LogPage(List.of(), LogPosition.START, restarted, true));
        }
        return atLeader(
                context,
                timeout,
                leader ->
                        confirm(leader.leaderEpoch())
                                .thenCompose(current -> readLocally(logOf(leader), from, timeout)),
                attempt -> host.remote().read(attempt, from));
    }

    private CompletableFuture<LogPage> readLocally(
            RegistryLog log, LogPosition from, Duration timeout) {
        if (restore.isPending()) {
            // The caller may hold the replica's lock, which the writer needs, so it does not wait.
            var _ = run(writes, TIMEOUT, () -> restore.apply(writer, log));
            throw new RejectedException(
                    ErrorCode.NOT_READY, "its schemas are being restored from a backup");
        }
        return run(logReads, timeout, () -> log.read(from));
    }

    <R> CompletableFuture<R> write(RequestContext context, Write<R> write) {
        return retried(
                context,
                left -> {
                    CompletableFuture<Boolean> ready =
                            topicExists() || context.isForwarded()
                                    ? CompletableFuture.completedFuture(true)
                                    : createTopic(context, write, left);
                    return ready.thenCompose(created -> writeOnce(context, write, left))
                            .handle((reply, failure) -> {
                                if (failure == null) {
                                    return reply;
                                }
                                RejectedException rejection =
                                        Retries.rejection(failure)
                                                .orElseThrow(
                                                        () -> new CompletionException(failure));
                                throw write.repeatable() || rejection.definite()
                                        ? rejection
                                        : outcomeUnknown(rejection);
                            });
                });
    }

    private static RejectedException outcomeUnknown(RejectedException cause) {
        return new RejectedException(
                        ErrorCode.FAILED_PRECONDITION,
                        "The change may or may not have been made. Check before you repeat it: "
                                + cause.getMessage())
                .indefinite();
    }

    /** A request that an empty registry rejects creates nothing. */
    private CompletableFuture<Boolean> createTopic(
            RequestContext context, Write<?> write, Duration timeout) {
        Capability.SCHEMA_REGISTRY.require(
                host.metadata().image().cluster().metadataVersion(), "The schema registry");
        MetadataChanges changes = host.admin().changes();
        CreateTopic creation =
                new CreateTopic(RegistryRecord.TOPIC, 0, 0, List.of(), Map.of(), false, true);
        return confirm(RemoteRegistry.NO_TOPIC)
                .thenCompose(none ->
                        run(
                                fairWrites.of(context.caller()),
                                timeout,
                                () -> write.decide().apply(Snapshot.empty(host.parsing()))))
                .thenCompose(accepted ->
                        host.admin()
                                .creator()
                                .createAll(
                                        self.withTimeout(timeout),
                                        List.of(
                                                new TopicCreator.Request(
                                                        changes.newRequestId(), creation))))
                .thenApply(applied -> applied.reply().get(0).value() != null);
    }

    private <R> CompletableFuture<R> writeOnce(
            RequestContext context, Write<R> write, Duration timeout) {
        return atLeader(
                context,
                timeout,
                leader -> writeLocally(context, leader, write, timeout),
                attempt -> write.forward().apply(host.remote(), attempt));
    }

    private <R> CompletableFuture<R> writeLocally(
            RequestContext context, PartitionLeader leader, Write<R> write, Duration timeout) {
        RegistryLog log = logOf(leader);
        Supplier<R> change =
                () -> {
                    boolean _ = restore.apply(writer, log);
                    return writer.write(log, write.decide());
                };
        return host.capacity()
                .refresh()
                .thenCompose(known -> confirm(leader.leaderEpoch()))
                .thenCompose(current -> run(fairWrites.of(context.caller()), timeout, change));
    }

    private RegistryLog logOf(PartitionLeader leader) {
        int uncleanElectionEpoch =
                leaderRole.partition().map(PartitionImage::uncleanElectionEpoch).orElse(0);
        return new PartitionRegistryLog(leader, uncleanElectionEpoch, host.clock());
    }

    /** Completes if no change had been acknowledged in a later epoch when this was called. */
    private CompletableFuture<Void> confirm(int epoch) {
        MetadataImage image = host.metadata().image();
        // An upgrade needs every node, so below the level no node has the topic.
        if (!image.cluster().supports(Capability.SCHEMA_REGISTRY)) {
            return CompletableFuture.completedFuture(null);
        }
        return EpochQuorum.confirm(
                epoch,
                image.voters().voters().stream().map(voter -> epochAt(voter.nodeId())).toList());
    }

    private CompletableFuture<Integer> epochAt(int nodeId) {
        return nodeId == host.nodeId()
                ? CompletableFuture.completedFuture(
                        leaderRole
                                .partition()
                                .map(PartitionImage::leaderEpoch)
                                .orElse(RemoteRegistry.NO_TOPIC))
                : host.remote()
                        .leaderEpoch(
                                new RemoteRegistry.Attempt(nodeId, CONFIRMATION_TIMEOUT, self));
    }

    private boolean topicExists() {
        Optional<TopicImage> topic = host.metadata().image().topic(RegistryRecord.TOPIC);
        if (topic.isPresent() && !topic.get().internal()) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "The schema registry needs the name "
                            + RegistryRecord.TOPIC
                            + ", which an ordinary topic has. Delete that topic.");
        }
        return topic.isPresent();
    }

    /** One attempt. */
    private <T> CompletableFuture<T> atLeader(
            RequestContext context,
            Duration timeout,
            Function<PartitionLeader, CompletableFuture<T>> local,
            Function<RemoteRegistry.Attempt, CompletableFuture<T>> remote) {
        Router.Call<PartitionLeader, T> call =
                new Router.Call<>(
                        local,
                        (nodeId, left) ->
                                remote.apply(new RemoteRegistry.Attempt(nodeId, left, context)));
        return context.isForwarded()
                ? router.locally(leaderRole, call)
                : router.once(leaderRole, call, timeout);
    }

    private <T> CompletableFuture<T> retried(
            RequestContext context, Function<Duration, CompletableFuture<T>> attempt) {
        Duration timeout = context.timeLeft(TIMEOUT);
        Function<Duration, CompletableFuture<T>> once =
                left -> CompletableFuture.completedFuture(left).thenCompose(attempt);
        if (context.isForwarded()) {
            return once.apply(timeout);
        }
        return router.retrying(
                timeout,
                left ->
                        once.apply(left)
                                .exceptionallyCompose(failure ->
                                        CompletableFuture.failedFuture(retriable(failure))));
    }

    private static Throwable retriable(Throwable failure) {
        return Retries.rejection(failure)
                .filter(rejection -> PASSING.contains(rejection.code()))
                .<Throwable>map(RegistryRouter::unavailable)
                .orElse(failure);
    }

    private static RejectedException unavailable(RejectedException cause) {
        return new RejectedException(
                ErrorCode.NOT_READY,
                "The schema registry is unavailable: " + cause.getMessage(),
                cause.definite(),
                Map.of());
    }

    /** Work that has waited past its timeout is dropped, since its caller has given up. */
    private <T> CompletableFuture<T> run(Executor threads, Duration timeout, Supplier<T> work) {
        long deadline = host.clock().nanoTime() + timeout.toNanos();
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        if (host.clock().nanoTime() - deadline > 0) {
                            throw new RejectedException(
                                    ErrorCode.DEADLINE_EXCEEDED,
                                    "the request waited too long for its turn");
                        }
                        return work.get();
                    },
                    threads);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.failedFuture(
                    queries.isShutdown()
                            ? new RejectedException(ErrorCode.NOT_READY, "the node is stopping")
                            : new RejectedException(
                                    ErrorCode.OVERLOADED,
                                    "Too many requests are waiting for the schema registry."));
        }
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw Retries.rejection(e).orElseThrow(() -> e);
        }
    }

    /** Lets running work end by itself: an interrupt would close the log's files. */
    @Override
    public void close() {
        List.of(queries, writes, parsers, logReads).forEach(ExecutorService::shutdown);
    }
}
