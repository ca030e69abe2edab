package io.kq.broker;

import io.kq.broker.membership.BrokerLifecycle;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a broker leaves: in good order if there is somebody to take over, and in any case in time.
 */
record NodeStop(
        int nodeId, BrokerLifecycle lifecycle, NodeMetadata metadata, Duration drainTimeout) {

    private static final Logger log = LoggerFactory.getLogger(NodeStop.class);
    private static final Duration LEAVE_BOUND = Duration.ofSeconds(5);
    private static final Duration COMMIT_BOUND = Duration.ofSeconds(1);
    private static final Duration LAST_DRAIN_TIMEOUT = Duration.ofSeconds(2);

    /**
     * After others lead, their clients have yet to hear of it and connect. Meanwhile this node
     * still answers what is under way and says who leads; and closing, which is much work, does not
     * take the processors of a machine that it shares with them (NATS' lame duck mode).
     */
    private static final Duration FAREWELL = Duration.ofMillis(300);

    /**
     * Waits until others lead what this node led, and a moment more. A lone node only commits a
     * no-op.
     */
    void drain() throws Exception {
        if (lifecycle.brokerEpoch() < 0) {
            return;
        }
        if (isAlone()) {
            commitNoOp();
            return;
        }
        // First, because a queue's new leader must ask its group's coordinator before it delivers.
        metadata.quorum().ifPresent(MetadataQuorum::giveShardsAway);
        if (awaitHandover(nodeId, metadata.source(), lifecycle.drain(), drainTimeout)) {
            within(FAREWELL, new CompletableFuture<>()); // nothing tells when clients have moved
        } else {
            log.warn("Leadership drain timed out, stopping anyway drainTimeout={}", drainTimeout);
        }
    }

    /**
     * Ends the metadata log with a batch that no earlier snapshot has, as a drain does. The data
     * directories save its position, and so detect a rollback to any such snapshot.
     */
    private void commitNoOp() throws Exception {
        Optional<MetadataQuorum> controller =
                metadata.quorum().filter(MetadataQuorum::isActiveController);
        if (controller.isEmpty()) {
            return;
        }
        long before = metadata.source().image().cluster().lastBatchSequence();
        AlterBrokerConfigs nothing =
                new AlterBrokerConfigs(BrokerConfigChanged.ALL, Map.of(), false);
        var _ = controller.get().submit(Optional.empty(), nothing);
        awaitImage(image -> image.cluster().lastBatchSequence() > before);
    }

    /**
     * Waits for the drain, but only briefly once no other node is active: when all nodes stop
     * together, the last one may have no quorum left to respond. Returns false after the timeout.
     */
    static boolean awaitHandover(
            int nodeId, MetadataSource source, CompletableFuture<Void> drained, Duration timeout)
            throws Exception {
        CompletableFuture<Void> ended = drained.copy();
        AutoCloseable subscription =
                source.subscribe(delta -> {
                    MetadataImage image = delta.after();
                    if (image.brokers().keySet().stream()
                            .noneMatch(id -> id != nodeId && image.isActive(id))) {
                        ended.complete(null);
                    }
                });
        try {
            if (!within(timeout, ended)) {
                return false;
            }
            within(LAST_DRAIN_TIMEOUT, drained);
            return true;
        } finally {
            subscription.close();
        }
    }

    private boolean isAlone() {
        return metadata.source().image().allBrokers().stream()
                .allMatch(broker -> broker.id() == nodeId || broker.fenced());
    }

    /** Ends the session. */
    void leave() throws Exception {
        within(LEAVE_BOUND, lifecycle.stop());
        if (!isAlone()
                && metadata.quorum().filter(MetadataQuorum::isActiveController).isPresent()) {
            awaitFenced();
        }
    }

    /** The next controller would list this broker to clients for a whole session timeout. */
    private void awaitFenced() throws Exception {
        Optional<BrokerImage> self = metadata.source().image().broker(nodeId);
        if (self.filter(BrokerImage::shuttingDown).isPresent()) {
            awaitImage(image -> !image.isUp(nodeId));
        }
    }

    /** Waits for at most {@link #COMMIT_BOUND}. */
    private void awaitImage(Predicate<MetadataImage> condition) throws Exception {
        MetadataSource source = metadata.source();
        CompletableFuture<Void> published = new CompletableFuture<>();
        AutoCloseable subscription =
                source.subscribe(delta -> {
                    if (condition.test(delta.after())) {
                        published.complete(null);
                    }
                });
        try {
            within(COMMIT_BOUND, published);
        } finally {
            subscription.close();
        }
    }

    private static boolean within(Duration bound, CompletableFuture<Void> future) {
        try {
            future.get(bound.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
