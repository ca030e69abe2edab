package io.kq.broker.request.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.route.LeaderRole;
import io.kq.broker.request.route.Router;
import io.kq.broker.share.DeadLetterTopics;
import io.kq.broker.share.Failures;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.ShareGroupConfig;
import io.kq.broker.share.UnsentRecords;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareStates;
import io.kq.broker.share.state.StateCommand;
import io.kq.broker.share.state.StateLane;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SharePosition;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Invariant;
import io.kq.runtime.work.PendingWork;
import io.kq.runtime.work.WorkAge;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Routes calls to the leader of their partition, which may be this node: commands on the stored
 * state of share partitions, appends of dead letters, and backlog queries. It creates the state
 * topic and dead-letter topics on first use. Except for {@link #returnUnsent}, each call makes one
 * attempt, and the caller retries. Thread-safe.
 */
final class ShareRouter implements ShareStates, DeadLetterTopics {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ShareHost host;
    private final ShareNode local;
    private final Router router;
    private final StateTopic stateTopic;
    private final PendingWork stateCalls;
    private final Map<Integer, StateLane> lanes = new ConcurrentHashMap<>();

    /** The creations in progress, by topic. */
    private final Map<String, CompletableFuture<?>> creations = new ConcurrentHashMap<>();

    ShareRouter(ShareHost host, ShareNode local) {
        this.host = host;
        this.local = local;
        this.stateTopic = new StateTopic(host);
        this.router = new Router(host.timers(), host.clock());
        this.stateCalls = new PendingWork(host.clock());
    }

    /** The longest that calls to a partition of the state topic have gone without success. */
    Optional<WorkAge> oldestStateCall() {
        return stateCalls.oldest();
    }

    @Override
    public CompletableFuture<StoredState> apply(StateCommand command) {
        TopicImage topic = host.metadata().image().topics().get(ShareStateTopic.NAME);
        if (topic == null) {
            return command.kind() == StateCommand.Kind.CLAIM
                    ? stateCalls
                            .attempt(ShareStateTopic.NAME, create(stateTopic.creation(command)))
                            .thenCompose(created -> apply(command))
                    : withoutTopic(command);
        }
        if (!topic.internal()) {
            return failedFuture(
                    new RejectedException(
                            ErrorCode.FAILED_PRECONDITION,
                            "Share groups need the name "
                                    + ShareStateTopic.NAME
                                    + ", which an ordinary topic has. Delete that topic."));
        }
        StateLane lane =
                lanes.computeIfAbsent(
                        command.key().statePartition(topic.partitions().size()), this::lane);
        CompletableFuture<?> prepared = stateTopic.prepare(topic, command);
        if (!prepared.isDone() || prepared.isCompletedExceptionally()) {
            prepared = stateCalls.attempt(ShareStateTopic.NAME, prepared);
        }
        return prepared.thenCompose(ready -> lane.apply(command));
    }

    private static CompletableFuture<StoredState> withoutTopic(StateCommand command) {
        Invariant.check(command.kind() == StateCommand.Kind.READ, "the state topic has gone");
        return completedFuture(StoredState.NONE);
    }

    private StateLane lane(int partition) {
        return new StateLane(commands -> {
            var call =
                    tracked(
                            partition,
                            atLeader(
                                    ShareStateTopic.NAME,
                                    partition,
                                    node -> node.apply(partition, commands)));
            // A read needs no commit, so its success must not hide writes that keep
            // failing.
            return commands.stream().allMatch(one -> one.kind() == StateCommand.Kind.READ)
                    ? call
                    : tracked(new Writes(partition), call);
        });
    }

    private record Writes(int partition) {}

    private CompletableFuture<List<StateCommand.Result>> tracked(
            Object key, CompletableFuture<List<StateCommand.Result>> call) {
        return stateCalls.attempt(
                key, call, results -> results.stream().anyMatch(ShareRouter::isFinal));
    }

    private static boolean isFinal(StateCommand.Result result) {
        RejectedException error = result.failure();
        return error == null || !error.code().isRetriable();
    }

    @Override
    public CompletableFuture<Void> append(
            ShareGroupConfig.DeadLetters target, int sourcePartition, ByteBuffer batch) {
        String name = target.topic();
        if (!name.startsWith(target.requiredPrefix())) {
            throw new RejectedException(
                    ErrorCode.INVALID_CONFIG,
                    "The name of the dead-letter topic '"
                            + name
                            + "' must start with '"
                            + target.requiredPrefix()
                            + "' (errors.deadletterqueue.topic.name.prefix).");
        }
        TopicImage topic = host.metadata().image().topics().get(name);
        if (topic == null) {
            return createDeadLetterTopic(target)
                    .thenCompose(created -> append(target, sourcePartition, batch));
        }
        requireOptIn(name, topic);
        TopicPartition partition =
                new TopicPartition(name, sourcePartition % topic.partitions().size());
        return atLeader(
                name, partition.partition(), node -> node.appendDeadLetters(partition, batch));
    }

    /**
     * Requires that the topic has opted in to dead letters. The sending node checks this too,
     * because a large batch reaches the leader as an ordinary write.
     */
    static void requireOptIn(String name, @Nullable TopicImage topic) {
        if (topic == null
                || topic.internal()
                || !TopicConfig.DEAD_LETTER_ENABLE.flag(topic.configs())) {
            throw new RejectedException(
                    ErrorCode.INVALID_CONFIG,
                    "The dead-letter topic '"
                            + name
                            + "' does not have "
                            + TopicConfig.DEAD_LETTER_ENABLE.key()
                            + "=true.");
        }
    }

    private CompletableFuture<?> createDeadLetterTopic(ShareGroupConfig.DeadLetters target) {
        String optIn = TopicConfig.DEAD_LETTER_ENABLE.key();
        if (!target.autoCreate()) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "The dead-letter topic '"
                            + target.topic()
                            + "' does not exist. Create it with "
                            + optIn
                            + "=true.");
        }
        // Allow the largest batch size, because a dead letter is larger than its original record.
        String bytesMax = Integer.toString(MessageLimits.BATCH_BYTES_MAX);
        Map<String, String> configs =
                Map.of(optIn, "true", TopicConfig.MAX_MESSAGE_BYTES.key(), bytesMax);
        return create(new CreateTopic(target.topic(), 0, 0, List.of(), configs, false, true));
    }

    /** Completes when this node's metadata has the topic. */
    private CompletableFuture<?> create(CreateTopic topic) {
        CompletableFuture<?> creation =
                creations.computeIfAbsent(
                        topic.name(),
                        name ->
                                completedFuture(topic)
                                        .thenCompose(one -> host.topicCreator().apply(one)));
        return creation.whenComplete((created, failure) -> creations.remove(topic.name(), creation))
                .thenRun(() -> {
                    if (host.metadata().image().topic(topic.name()).isEmpty()) {
                        throw new RejectedException(
                                ErrorCode.NOT_READY,
                                "Topic '" + topic.name() + "' is being created.");
                    }
                });
    }

    /**
     * Tells a partition's new leader of records that this node locked but never sent, so that it
     * drops the locks. Retries for a few seconds. If that fails, the locks expire.
     */
    void returnUnsent(UnsentRecords unsent) {
        if (!host.metadata().image().cluster().supports(Capability.UNSENT_RECORDS)) {
            return;
        }
        TopicIdPartition id = unsent.key().partition();
        var _ =
                router.retrying(
                        TIMEOUT,
                        left ->
                                completedFuture(id)
                                        .thenApply(host::topicName)
                                        .thenCompose(topic ->
                                                atLeader(
                                                        topic,
                                                        id.partition(),
                                                        node -> node.returnUnsent(unsent))));
    }

    /**
     * Makes one call to the partition's leader. An unknown partition, which may only mean that the
     * other node's metadata lags, and a timeout both become the retriable NOT_READY.
     */
    private <T> CompletableFuture<T> atLeader(
            String topic, int partition, Function<ShareNode, CompletableFuture<T>> call) {
        return router.once(
                        new LeaderRole(host.metadata(), host.partitions(), topic, partition),
                        new Router.Call<PartitionLeader, T>(
                                leader -> call.apply(local),
                                (nodeId, timeout) -> call.apply(host.nodes().apply(nodeId))),
                        TIMEOUT)
                .exceptionally(failure -> {
                    RejectedException error = Failures.rejection(failure);
                    throw error.code().isUnknownPartition()
                                    || error.code() == ErrorCode.DEADLINE_EXCEEDED
                            ? new RejectedException(
                                    ErrorCode.NOT_READY,
                                    error.getMessage(),
                                    error.definite(),
                                    Map.of())
                            : error;
                });
    }

    /**
     * Asks each partition's leader for the group's backlog. A failure is reported for each affected
     * partition, and never fails the future.
     */
    CompletableFuture<Map<TopicIdPartition, ShareDescription>> describe(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return atLeaders(starts, (node, led) -> node.describe(groupId, led));
    }

    /** Calls {@link ShareNode#endBackoffs} at each partition's leader. */
    CompletableFuture<Map<TopicIdPartition, ShareDescription>> endBackoffs(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return atLeaders(starts, (node, led) -> node.endBackoffs(groupId, led));
    }

    private CompletableFuture<Map<TopicIdPartition, ShareDescription>> atLeaders(
            Map<TopicIdPartition, ShareStart> starts,
            BiFunction<
                            ShareNode,
                            Map<TopicIdPartition, ShareStart>,
                            CompletableFuture<Map<TopicIdPartition, ShareDescription>>>
                    call) {
        Map<TopicIdPartition, ShareDescription> found = new ConcurrentHashMap<>();

        List<CompletableFuture<?>> calls = new ArrayList<>();
        byLeader(starts)
                .forEach((nodeId, led) ->
                        calls.add(
                                call.apply(nodeOf(nodeId), led)
                                        .thenAccept(found::putAll)
                                        .exceptionally(failure -> {
                                            ShareDescription failed =
                                                    ShareDescription.failed(failure);
                                            led.keySet().forEach(id -> found.put(id, failed));
                                            return null;
                                        })));
        return CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
                .thenApply(done -> found);
    }

    /**
     * Asks each partition's leader which offsets the group has finished. Partitions that cannot be
     * read are left out.
     */
    CompletableFuture<Map<TopicIdPartition, SharePosition>> positions(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return PositionReads.merged(
                byLeader(starts).entrySet().stream()
                        .map(led -> nodeOf(led.getKey()).positions(groupId, led.getValue()))
                        .toList());
    }

    private ShareNode nodeOf(int nodeId) {
        return nodeId == host.nodeId() ? local : host.nodes().apply(nodeId);
    }

    private Map<Integer, Map<TopicIdPartition, ShareStart>> byLeader(
            Map<TopicIdPartition, ShareStart> starts) {
        Map<Integer, Map<TopicIdPartition, ShareStart>> byLeader = new HashMap<>();
        starts.forEach((id, start) ->
                byLeader.computeIfAbsent(leaderOf(id), node -> new HashMap<>()).put(id, start));
        return byLeader;
    }

    /**
     * The partition's leader. Without one it returns this node, whose local routing then produces
     * the error.
     */
    private int leaderOf(TopicIdPartition id) {
        return host.metadata()
                .image()
                .topic(id.topicId())
                .filter(topic -> id.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(id.partition()))
                .filter(PartitionImage::hasLeader)
                .map(PartitionImage::leader)
                .orElse(host.nodeId());
    }
}
