package io.kq.broker.request.admin;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The admin calls to a specific broker. Futures fail only with {@link
 * io.kq.protocol.RejectedException}. Any thread may call it, and it never blocks.
 */
public interface RemoteBrokers {

    /** All of the broker's settings. */
    CompletableFuture<List<ConfigEntry>> describeConfigs(
            int brokerId, Duration timeout, RequestContext origin);

    /** The highest metadata version that the broker's running incarnation can read. */
    CompletableFuture<UpgradeMetadata.Reader> identify(int brokerId, Duration timeout);

    /** Runs {@link Propagation#awaitLocally} on the broker. */
    CompletableFuture<Boolean> awaitMetadata(
            int brokerId, long version, List<String> topics, Duration timeout);

    /** Makes the broker upload the topic's partitions that it leads to the object store. */
    CompletableFuture<?> flushTopic(int brokerId, UUID topicId, Duration timeout);
}
