package io.kq.metadata.controller;

import io.kq.metadata.controller.ReplicaProbe.Deletion;
import io.kq.metadata.decision.ElectionDecisions.Compared;
import io.kq.metadata.decision.LogComparison.DeleteFirst;
import io.kq.metadata.decision.LogSurvey;
import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Asks the running brokers for the state of their logs, as the input of an election. A survey sends
 * one request to each broker, and leaves out a broker that fails or times out. Calls and callbacks
 * run on the controller's event loop.
 */
final class LogSurveys {

    private static final Duration RESPONSE_TIMEOUT_MIN = Duration.ofSeconds(1);

    private final ControllerPorts ports;
    private final Duration responseTimeout;

    /**
     * The timeout grows with {@code commitStall}, which follows the election timeout. If every
     * survey timed out, partitions would stay offline after unclean restarts.
     */
    LogSurveys(ControllerPorts ports, Duration commitStall) {
        this.ports = ports;
        this.responseTimeout =
                Collections.max(List.of(RESPONSE_TIMEOUT_MIN, commitStall.dividedBy(2)));
    }

    /**
     * Surveys those of the partitions that exist in the image. The callback runs exactly once, in a
     * later task.
     */
    void make(
            List<TopicIdPartition> partitions,
            MetadataImage image,
            Consumer<List<LogSurvey>> callback) {
        Map<TopicIdPartition, Integer> partitionEpochs = new LinkedHashMap<>();
        Map<Integer, List<TopicIdPartition>> byBroker = new TreeMap<>();
        for (TopicIdPartition id : partitions) {
            Optional<TopicImage> topic =
                    image.topic(id.topicId()).filter(t -> id.partition() < t.partitions().size());
            if (topic.isPresent()) {
                PartitionImage partition = topic.get().partitions().get(id.partition());
                partitionEpochs.put(id, partition.partitionEpoch());
                partition.replicas().stream()
                        .filter(image::isUp)
                        .forEach(broker ->
                                byBroker.computeIfAbsent(broker, b -> new ArrayList<>()).add(id));
            }
        }
        Map<TopicIdPartition, List<Answer>> reportsByPartition = new LinkedHashMap<>();
        partitionEpochs.keySet().forEach(id -> reportsByPartition.put(id, new ArrayList<>()));
        List<CompletableFuture<Void>> responses = new ArrayList<>();
        EventLoop loop = ports.loop();
        byBroker.forEach((brokerId, replicas) ->
                responses.add(
                        query(image.broker(brokerId).orElseThrow(), replicas, reportsByPartition)));
        CompletableFuture<Void> _ =
                CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                        .thenRun(() ->
                                loop.submit(() ->
                                        callback.accept(
                                                surveys(partitionEpochs, reportsByPartition))));
    }

    /**
     * Asks each election winner to delete the records that another replica has already deleted. A
     * winner that has registered again since its report is skipped.
     */
    void requestDeletions(List<Compared> partitions, MetadataImage image) {
        Map<BrokerImage, List<Deletion>> byBroker = new LinkedHashMap<>();
        for (Compared partition : partitions) {
            if (partition.verdict() instanceof DeleteFirst pending) {
                Deletion deletion =
                        new Deletion(
                                partition.id(), partition.leaderEpoch(), pending.startOffset());
                image.broker(pending.leader().brokerId())
                        .filter(broker -> broker.brokerEpoch() == pending.leader().brokerEpoch())
                        .ifPresent(broker ->
                                byBroker.computeIfAbsent(broker, b -> new ArrayList<>())
                                        .add(deletion));
            }
        }
        byBroker.forEach(ports.replicaProbe()::delete);
    }

    /**
     * Queries one broker. The future completes on the event loop, after the response or the
     * timeout.
     */
    private CompletableFuture<Void> query(
            BrokerImage broker,
            List<TopicIdPartition> replicas,
            Map<TopicIdPartition, List<Answer>> reportsByPartition) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        CompletableFuture<List<Optional<ReplicaReport>>> response =
                ports.replicaProbe()
                        .describe(broker, replicas)
                        .exceptionally(Bugs.orElse("Failed to describe replicas", List.of()));
        EventLoop.Cancellable timer =
                ports.loop().schedule(responseTimeout, () -> response.complete(List.of()));
        CompletableFuture<Void> _ =
                response.thenAccept(reports -> {
                    timer.cancel();
                    ports.loop()
                            .submit(() -> {
                                collectReports(broker, replicas, reports, reportsByPartition);
                                done.complete(null);
                            });
                });
        return done;
    }

    private static void collectReports(
            BrokerImage broker,
            List<TopicIdPartition> replicas,
            List<Optional<ReplicaReport>> reports,
            Map<TopicIdPartition, List<Answer>> reportsByPartition) {
        // A failure or timeout gives an empty list. Ignore that, and any other wrong length.
        if (reports.size() != replicas.size()) {
            return;
        }
        for (int i = 0; i < replicas.size(); i++) {
            List<Answer> collected =
                    reportsByPartition.getOrDefault(replicas.get(i), new ArrayList<>());
            reports.get(i)
                    .ifPresent(report ->
                            collected.add(new Answer(broker.id(), broker.brokerEpoch(), report)));
        }
    }

    private static List<LogSurvey> surveys(
            Map<TopicIdPartition, Integer> partitionEpochs,
            Map<TopicIdPartition, List<Answer>> reportsByPartition) {
        List<LogSurvey> surveys = new ArrayList<>();
        reportsByPartition.forEach((id, collected) ->
                surveys.add(new LogSurvey(id, partitionEpochs.getOrDefault(id, -1), collected)));
        return surveys;
    }
}
