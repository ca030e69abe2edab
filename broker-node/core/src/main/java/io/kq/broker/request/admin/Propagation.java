package io.kq.broker.request.admin;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Waits until every live broker has applied a change, and the leaders of new partitions serve them.
 * A Kafka client sends its next request to any broker, and would otherwise find a topic missing
 * that it has just created. The wait is best effort: the change is already committed, so a slow or
 * unreachable broker delays the response but never fails it. Any thread; never blocks.
 */
public final class Propagation {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final AdminOperations.Host host;
    private final ImageWaits waits;
    private final RemoteBrokers brokers;

    Propagation(AdminOperations.Host host, ImageWaits waits, RemoteBrokers brokers) {
        this.host = host;
        this.waits = waits;
        this.brokers = brokers;
    }

    /**
     * Waits until all live brokers have the metadata that this node has.
     *
     * @param topics the topics with new partitions, whose leaders must also be serving
     * @return whether all brokers confirmed it in time; never fails
     */
    public CompletableFuture<Boolean> await(RequestContext context, List<String> topics) {
        MetadataImage image = host.metadata().image();
        // Half of the remaining time, so that the response arrives before the client's deadline.
        Duration timeout = context.timeLeft(TIMEOUT.multipliedBy(2)).dividedBy(2);
        List<CompletableFuture<Boolean>> confirmations = new ArrayList<>();
        confirmations.add(awaitLocally(image.index(), topics, timeout));
        for (int brokerId : image.brokers().keySet()) {
            if (brokerId != host.nodeId() && image.isUp(brokerId)) {
                confirmations.add(
                        brokers.awaitMetadata(brokerId, image.index(), topics, timeout)
                                .exceptionally(Bugs.orElse("Failed to ask a node", false)));
            }
        }
        return Batches.all(confirmations).thenApply(confirmed -> !confirmed.contains(false));
    }

    /**
     * Waits until this node has the metadata version and serves the partitions of {@code topics}
     * that it leads.
     *
     * @return whether that happened in time; never fails
     */
    public CompletableFuture<Boolean> awaitLocally(
            long version, List<String> topics, Duration timeout) {
        Duration limit = timeout.compareTo(TIMEOUT) < 0 ? timeout : TIMEOUT;
        CompletableFuture<Boolean> serving = new CompletableFuture<>();
        EventLoop.Cancellable expiry = host.timers().schedule(limit, () -> serving.complete(false));
        var _ =
                waits.untilDelivered(version, limit)
                        .thenAccept(applied -> {
                            if (applied) {
                                poll(ledHere(topics), serving);
                            }
                        });
        return serving.whenComplete((done, failure) -> expiry.cancel());
    }

    private Queue<TopicPartition> ledHere(List<String> topics) {
        MetadataImage image = host.metadata().image();
        Queue<TopicPartition> led = new ArrayDeque<>();
        for (String name : topics) {
            List<PartitionImage> partitions =
                    image.topic(name).map(TopicImage::partitions).orElse(List.of());
            for (int index = 0; index < partitions.size(); index++) {
                if (partitions.get(index).leader() == host.nodeId()) {
                    led.add(new TopicPartition(name, index));
                }
            }
        }
        return led;
    }

    private void poll(Queue<TopicPartition> pending, CompletableFuture<Boolean> serving) {
        while (!pending.isEmpty() && !isStarting(pending.element())) {
            pending.remove();
        }
        if (pending.isEmpty()) {
            serving.complete(true);
        } else if (!serving.isDone()) {
            host.timers().schedule(POLL_INTERVAL, () -> poll(pending, serving));
        }
    }

    private boolean isStarting(TopicPartition partition) {
        return host.replicas().isLeaderStarting(partition.topic(), partition.partition());
    }
}
