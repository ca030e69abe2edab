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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Asks the brokers that are up where the logs of some partitions end. One survey asks each broker
 * once; who does not answer in time has not answered. Called on the loop, answers on the loop.
 */
final class LogSurveys {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(1);

    private final ControllerPorts ports;

    LogSurveys(ControllerPorts ports) {
        this.ports = ports;
    }

    /**
     * Makes a survey of the partitions that the image has. Later, and once, {@code then} gets it.
     */
    void make(
            List<TopicIdPartition> partitions,
            MetadataImage image,
            Consumer<List<LogSurvey>> then) {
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
                        .forEach(
                                broker ->
                                        byBroker.computeIfAbsent(broker, b -> new ArrayList<>())
                                                .add(id));
            }
        }
        Map<TopicIdPartition, List<Answer>> ends = new LinkedHashMap<>();
        partitionEpochs.keySet().forEach(id -> ends.put(id, new ArrayList<>()));
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        EventLoop loop = ports.loop();
        byBroker.forEach(
                (brokerId, replicas) ->
                        answers.add(ask(image.broker(brokerId).orElseThrow(), replicas, ends)));
        CompletableFuture<Void> unused =
                CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                        .thenRun(
                                () ->
                                        loop.submit(
                                                () -> then.accept(surveys(partitionEpochs, ends))));
    }

    /** Sends the deletions that these verdicts wait for, to the incarnations that reported. */
    void requestDeletions(List<Compared> partitions, MetadataImage image) {
        Map<BrokerImage, List<Deletion>> byBroker = new LinkedHashMap<>();
        for (Compared partition : partitions) {
            if (partition.verdict() instanceof DeleteFirst pending) {
                Deletion deletion =
                        new Deletion(
                                partition.id(), partition.leaderEpoch(), pending.startOffset());
                image.broker(pending.leader().brokerId())
                        .filter(broker -> broker.brokerEpoch() == pending.leader().brokerEpoch())
                        .ifPresent(
                                broker ->
                                        byBroker.computeIfAbsent(broker, b -> new ArrayList<>())
                                                .add(deletion));
            }
        }
        byBroker.forEach(ports.replicaProbe()::delete);
    }

    /** The future completes, on the loop, when the broker has answered or had its time. */
    private CompletableFuture<Void> ask(
            BrokerImage broker,
            List<TopicIdPartition> replicas,
            Map<TopicIdPartition, List<Answer>> ends) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        CompletableFuture<List<Optional<ReplicaReport>>> answer =
                ports.replicaProbe()
                        .describe(broker, replicas)
                        .exceptionally(Bugs.orElse("Failed to describe replicas", List.of()));
        EventLoop.Cancellable timer =
                ports.loop().schedule(ANSWER_MAX, () -> answer.complete(List.of()));
        CompletableFuture<Void> unused =
                answer.thenAccept(
                        said -> {
                            timer.cancel();
                            ports.loop()
                                    .submit(
                                            () -> {
                                                note(broker, replicas, said, ends);
                                                done.complete(null);
                                            });
                        });
        return done;
    }

    private static void note(
            BrokerImage broker,
            List<TopicIdPartition> replicas,
            List<Optional<ReplicaReport>> said,
            Map<TopicIdPartition, List<Answer>> ends) {
        // An answer of another length is none.
        if (said.size() != replicas.size()) {
            return;
        }
        for (int i = 0; i < replicas.size(); i++) {
            List<Answer> known = ends.getOrDefault(replicas.get(i), new ArrayList<>());
            said.get(i)
                    .ifPresent(
                            end -> known.add(new Answer(broker.id(), broker.brokerEpoch(), end)));
        }
    }

    private static List<LogSurvey> surveys(
            Map<TopicIdPartition, Integer> partitionEpochs,
            Map<TopicIdPartition, List<Answer>> ends) {
        List<LogSurvey> surveys = new ArrayList<>();
        ends.forEach(
                (id, known) ->
                        surveys.add(
                                new LogSurvey(id, partitionEpochs.getOrDefault(id, -1), known)));
        return surveys;
    }
}
