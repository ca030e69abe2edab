package io.kq.broker.rpc.survey;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.LogTraffic;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.v1.GetTrafficRequest;
import io.kq.v1.GetTrafficResponse;
import io.kq.v1.NodeTraffic;
import io.kq.v1.TopicTraffic;
import io.kq.v1.Traffic;
import io.kq.v1.TrafficServiceGrpc;
import io.kq.v1.TrafficServiceGrpc.TrafficServiceImplBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What goes through this node, and through the others as they say. */
public final class TrafficService extends TrafficServiceImplBase {

    /** A node that takes longer is left out: whoever watches wants the next figures soon. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** So that an answer stays far below what a caller takes. */
    private static final int TOPICS_MAX = 10_000;

    private static final GetTrafficRequest OF_ONE =
            GetTrafficRequest.newBuilder().setThisNodeOnly(true).build();

    private final int nodeId;
    private final MetadataSource metadata;
    private final LogTraffic traffic;
    private final NodeChannels channels;
    private final Clock clock;
    private final long startNanos;

    /** Answers for node {@code nodeId}, which has just begun to count. */
    public TrafficService(
            int nodeId,
            MetadataSource metadata,
            LogTraffic traffic,
            NodeChannels channels,
            Clock clock) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.traffic = traffic;
        this.channels = channels;
        this.clock = clock;
        this.startNanos = clock.nanoTime();
    }

    @Override
    public void getTraffic(GetTrafficRequest request, StreamObserver<GetTrafficResponse> observer) {
        if (request.getThisNodeOnly()) {
            Answers.one(observer, GetTrafficResponse.newBuilder().addNodes(own()).build());
        } else {
            Answers.unary(observer, this::all, answer -> answer);
        }
    }

    private CompletableFuture<GetTrafficResponse> all() {
        MetadataImage image = metadata.image();
        List<CompletableFuture<List<NodeTraffic>>> asked =
                image.brokers().keySet().stream().filter(image::isUp).map(this::ask).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done ->
                        TrafficLimit.fit(
                                asked.stream().flatMap(one -> one.join().stream()).toList()));
    }

    private CompletableFuture<List<NodeTraffic>> ask(int id) {
        if (id == nodeId) {
            return CompletableFuture.completedFuture(List.of(own()));
        }
        return channels.toNode(id)
                .map(channel ->
                        UnaryCall.ask(
                                        channel,
                                        TrafficServiceGrpc.getGetTrafficMethod(),
                                        OF_ONE,
                                        TIMEOUT)
                                .thenApply(GetTrafficResponse::getNodesList)
                                .exceptionally(Bugs.orElse("Failed to ask a node", List.of())))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    private NodeTraffic own() {
        traffic.forgetTopicsBut(metadata.image().topics().keySet());
        List<TopicTraffic> topics = new ArrayList<>();
        traffic.topics()
                .forEach((name, its) ->
                        topics.add(
                                TopicTraffic.newBuilder()
                                        .setTopic(name)
                                        .setTraffic(proto(its))
                                        .build()));
        topics.sort(Comparator.comparingLong(TrafficService::bytes).reversed());
        return NodeTraffic.newBuilder()
                .setNodeId(nodeId)
                .setUptimeMs(TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNanos))
                .setTotal(proto(traffic.all()))
                .addAllTopics(topics.subList(0, Math.min(TOPICS_MAX, topics.size())))
                .build();
    }

    private static long bytes(TopicTraffic topic) {
        return topic.getTraffic().getProducedBytes() + topic.getTraffic().getFetchedBytes();
    }

    private static Traffic proto(LogTraffic.RecordCounts counts) {
        return Traffic.newBuilder()
                .setProducedRecords(counts.producedRecords())
                .setProducedBytes(counts.producedBytes())
                .setFetchedRecords(counts.fetchedRecords())
                .setFetchedBytes(counts.fetchedBytes())
                .build();
    }
}
