package io.kq.broker.rpc.survey;

import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.ControllerCalls.Work;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.BirthServiceGrpc;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.internal.v1.IdentifyResponse;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.decision.ClusterDecisions;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata.Reader;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.v1.MetadataReader;
import io.kq.v1.UpgradeMetadataRequest;
import io.kq.v1.UpgradeMetadataResponse;
import io.kq.v1.UpgradeServiceGrpc;
import io.kq.v1.UpgradeServiceGrpc.UpgradeServiceImplBase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the metadata's version. The active controller's node asks every node what it can read, and
 * has the controller decide by that.
 */
public final class UpgradeService extends UpgradeServiceImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(UpgradeService.class);

    /** For callers that give no deadline. */
    private static final Duration BOUND = Duration.ofSeconds(30);

    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    private final ControllerCalls controller;
    private final NodeChannels channels;

    public UpgradeService(ControllerCalls controller, NodeChannels channels) {
        this.controller = controller;
        this.channels = channels;
    }

    /** Needs no request id: what was raised is found raised. */
    @Override
    public void upgradeMetadata(
            UpgradeMetadataRequest request, StreamObserver<UpgradeMetadataResponse> observer) {
        Work<UpgradeMetadataResponse> work =
                new Work<>(
                        voter -> upgrade(voter, request.getValidateOnly()),
                        (channel, time) ->
                                UnaryCall.forward(
                                        channel,
                                        UpgradeServiceGrpc.getUpgradeMetadataMethod(),
                                        request,
                                        time,
                                        controller.nodeId()));
        Answers.unary(observer, () -> controller.forCaller(work, BOUND), answer -> answer);
    }

    private CompletableFuture<UpgradeMetadataResponse> upgrade(
            MetadataQuorum voter, boolean validateOnly) {
        MetadataImage image = voter.image();
        return readers(image)
                .thenCompose(
                        readers ->
                                (validateOnly ? plan(readers, image) : raise(readers, voter))
                                        .thenApply(after -> answer(image, readers, after)));
    }

    private static CompletableFuture<Integer> plan(
            Map<Integer, Reader> readers, MetadataImage image) {
        return CompletableFuture.completedFuture(ClusterDecisions.upgraded(readers, image));
    }

    private static CompletableFuture<Integer> raise(
            Map<Integer, Reader> readers, MetadataQuorum voter) {
        return voter.submit(Optional.empty(), new UpgradeMetadata(readers))
                .thenApply(
                        version -> {
                            LOG.info("Upgraded metadata version={}", version);
                            return version;
                        });
    }

    /** By node id. Who does not answer is missing. */
    private CompletableFuture<Map<Integer, Reader>> readers(MetadataImage image) {
        Map<Integer, Reader> readers = new ConcurrentSkipListMap<>();
        CompletableFuture<?>[] asked =
                image.brokers().keySet().stream()
                        .map(
                                id ->
                                        identify(id)
                                                .thenAccept(said -> readers.put(id, reader(said)))
                                                .exceptionally(silent -> null))
                        .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(asked).thenApply(all -> readers);
    }

    private CompletableFuture<IdentifyResponse> identify(int nodeId) {
        return channels.toNode(nodeId)
                .map(
                        channel ->
                                UnaryCall.ask(
                                        channel,
                                        BirthServiceGrpc.getIdentifyMethod(),
                                        IdentifyRequest.getDefaultInstance(),
                                        ANSWER_MAX))
                .orElseGet(
                        () ->
                                CompletableFuture.failedFuture(
                                        new IllegalStateException("has no address")));
    }

    private static Reader reader(IdentifyResponse said) {
        return new Reader(
                UuidBytes.parse(said.getIncarnationId(), "incarnation_id"),
                Math.max(FeatureLevel.METADATA_FIRST, said.getMetadataVersionMax()));
    }

    private static UpgradeMetadataResponse answer(
            MetadataImage image, Map<Integer, Reader> readers, int after) {
        UpgradeMetadataResponse.Builder answer =
                UpgradeMetadataResponse.newBuilder()
                        .setBefore(image.cluster().metadataVersion())
                        .setAfter(after);
        readers.forEach(
                (id, reader) ->
                        answer.addReaders(
                                MetadataReader.newBuilder()
                                        .setNodeId(id)
                                        .setSoftwareVersion(
                                                image.broker(id).orElseThrow().version())
                                        .setMetadataVersionMax(reader.versionMax())));
        return answer.build();
    }
}
