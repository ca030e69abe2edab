package io.kq.broker.rpc.probe;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UuidBytes;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.ProbeStep;
import io.kq.v1.Topic;
import io.kq.v1.TopicServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates a topic, probes all routes at once, and deletes the topic, which also removes the
 * offsets. A node runs one at a time.
 *
 * <p>Requests go straight to the leader, coordinator or controller, as those of a Kafka client do.
 */
public record ClusterProbe(
        int nodeId,
        MetadataSource metadata,
        NodeChannels channels,
        Supplier<UUID> requestIds,
        EventLoop timers,
        Clock clock) {

    /** The odd retention tells a probe's leftover from a user's topic with the same name. */
    private static final Map<String, String> CONFIGS =
            Map.of("cleanup.policy", "delete", "retention.ms", "600613");

    /** The last quarter of the time is for deleting the topic. */
    CompletableFuture<List<ProbeStep>> run(Duration timeout) {
        ProbePlan plan = ProbePlan.of(nodeId, metadata.image());
        ProbeCalls calls = within(timeout.multipliedBy(3).dividedBy(4));
        ProbeCalls cleanup = within(timeout);
        CompletableFuture<Topic> topic =
                deleteLeftover(calls, plan).thenCompose(done -> create(calls, plan));
        List<CompletableFuture<List<ProbeStep>>> parts = new ArrayList<>();
        parts.add(topicStep(calls, "create_topic", () -> topic));

        for (ProbePlan.Route route : plan.routes()) {
            parts.add(
                    ifCreated(
                            topic,
                            created ->
                                    new RouteProbe(calls, created, route, () -> coordinator(route))
                                            .run()));
        }
        CompletableFuture<List<ProbeStep>> probed = concat(parts);
        return concat(
                List.of(
                        probed,
                        probed.thenCompose(done ->
                                ifCreated(topic, created -> deletionStep(cleanup, created)))));
    }

    private ProbeCalls within(Duration timeout) {
        return new ProbeCalls(channels, timers, clock, clock.nanoTime() + timeout.toNanos());
    }

    private static CompletableFuture<List<ProbeStep>> ifCreated(
            CompletableFuture<Topic> topic,
            Function<Topic, CompletableFuture<List<ProbeStep>>> next) {
        return topic.handle((created, failure) -> Optional.ofNullable(created))
                .thenCompose(created -> created.map(next).orElse(completedFuture(List.of())));
    }

    private static CompletableFuture<List<ProbeStep>> concat(
            List<CompletableFuture<List<ProbeStep>>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> parts.stream().flatMap(part -> part.join().stream()).toList());
    }

    private static CompletableFuture<List<ProbeStep>> topicStep(
            ProbeCalls calls, String name, Supplier<CompletableFuture<?>> action) {
        return calls.step(name, ProbeCalls.NONE, ProbeCalls.NONE, action).thenApply(List::of);
    }

    private CompletableFuture<List<ProbeStep>> deletionStep(ProbeCalls calls, Topic topic) {
        return topicStep(
                calls, "delete_topic", () -> delete(calls, topic.getName(), topic.getTopicId()));
    }

    private int controller() {
        int active = metadata.controller().nodeId();
        return active < 0 ? nodeId : active;
    }

    private int coordinator(ProbePlan.Route route) {
        return metadata.image()
                .coordination()
                .coordinator(route.shard())
                .map(leader -> leader.nodeId())
                .orElse(route.brokerId());
    }

    private CompletableFuture<Topic> create(ProbeCalls calls, ProbePlan plan) {
        CreateTopicRequest.Builder request =
                CreateTopicRequest.newBuilder()
                        .setRequestId(requestIds.get().toString())
                        .setName(plan.topic())
                        .putAllConfigs(CONFIGS);
        if (metadata.image().brokerConfigs().backsUp()) {
            // Otherwise every probe would leave a deleted topic in the object store.
            request.putConfigs(TierMode.BACKUP_SETTING, "false");
        }
        if (plan.routes().isEmpty()) {
            return CompletableFuture.failedFuture(
                    new RejectedException(ErrorCode.NOT_READY, "No broker can lead a partition."));
        }
        plan.routes()
                .forEach(
                        route -> request.addAssignmentsBuilder().addAllBrokerIds(route.replicas()));
        return calls.ask(
                this::controller,
                TopicServiceGrpc.getCreateTopicMethod(),
                request.build(),
                CreateTopicResponse::getTopic);
    }

    private CompletableFuture<?> deleteLeftover(ProbeCalls calls, ProbePlan plan) {
        TopicImage old = metadata.image().topics().get(plan.topic());
        return old != null && old.configs().entrySet().containsAll(CONFIGS.entrySet())
                ? delete(calls, old.name(), UuidBytes.of(old.id()))
                : completedFuture(null);
    }

    private CompletableFuture<?> delete(ProbeCalls calls, String name, ByteString id) {
        return calls.ask(
                        this::controller,
                        TopicServiceGrpc.getDeleteTopicMethod(),
                        DeleteTopicRequest.newBuilder()
                                .setRequestId(requestIds.get().toString())
                                .setName(name)
                                .setTopicId(id)
                                .build())
                .exceptionallyCompose(failure ->
                        RejectionCodec.fromThrowable(failure).code() == ErrorCode.TOPIC_NOT_FOUND
                                ? completedFuture(null)
                                : CompletableFuture.failedFuture(failure));
    }
}
