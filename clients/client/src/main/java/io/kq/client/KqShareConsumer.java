package io.kq.client;

import io.kq.client.share.ShareConfig;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A worker of a queue: a member of a share group. The members take records from the same
 * partitions, and nothing is acknowledged unless the application says so.
 *
 * <pre>{@code
 * try (KqShareConsumer queue = KqShareConsumer.open(client, ShareConfig.of("workers", "jobs"))) {
 *     while (running) {
 *         for (Delivery job : queue.poll(Duration.ofSeconds(1))) {
 *             process(job.record());
 *             job.accept();
 *         }
 *         queue.commit();
 *     }
 * }
 * }</pre>
 *
 * One thread at a time may poll. The other methods, and those of a {@link Delivery}, are for any
 * thread, so the records can be processed by a pool.
 */
public interface KqShareConsumer extends AutoCloseable {

    /**
     * Starts a consumer. It does not wait for the cluster, and joins with the first poll.
     *
     * @throws RejectedException INVALID_ARGUMENT if an address is malformed
     */
    static KqShareConsumer open(ClientConfig client, ShareConfig config) {
        return new ShareConsumerClient(client, config);
    }

    /**
     * The same with Kafka's properties, which include {@code group.id}.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqShareConsumer open(Map<?, ?> properties, Set<String> topics) {
        return PropertyClients.shareConsumer(properties, topics);
    }

    /**
     * Acquires up to {@link ShareConfig#recordsMax} records, and waits at most {@code timeout} for
     * the first. Records of earlier polls stay locked. Leader changes, lost nodes and missing
     * topics are retried without an end; {@link #trouble} reports them. An interrupted thread does
     * not wait, and stays interrupted.
     *
     * @throws RejectedException PERMISSION_DENIED; LIMIT_EXCEEDED if the group is full;
     *     GROUP_NOT_FOUND if the id belongs to a consumer group; UPGRADE_NEEDED. The next poll
     *     tries again
     */
    List<Delivery> poll(Duration timeout);

    /** The same with another limit, such as the number of idle threads in a pool. */
    List<Delivery> poll(int recordsMax, Duration timeout);

    /**
     * Waits until the brokers have answered every acknowledgement made before this call. If it
     * returns, all since the last commit are stored.
     *
     * @throws RejectedException the first failure since the last commit, as in {@link
     *     Delivery#acknowledge}. The other acknowledgements are not affected, and the consumer
     *     stays usable
     */
    void commit();

    /** Why the consumer cannot receive records now, though it tries; empty: it can. */
    Optional<RejectedException> trouble();

    /** Makes the current or next {@link #poll} return at once. */
    void wakeup();

    /**
     * Waits for the acknowledgements in flight, releases all other records, and leaves the group.
     * Each released record has used up one delivery. A {@link #poll} that waits throws. On the
     * client's own thread this waits for nothing.
     */
    @Override
    void close();
}
