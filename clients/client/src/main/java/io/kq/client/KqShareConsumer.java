package io.kq.client;

import io.kq.client.share.ShareConfig;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A member of a share group (KIP-932), which consumes topics as a queue. The members receive
 * records from the same partitions, and the application acknowledges each record explicitly.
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
 * Only one thread at a time may poll. The other methods, and those of a {@link Delivery}, are
 * thread-safe, so a thread pool can process the records.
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
     * Starts a consumer from Kafka's properties, which must include {@code group.id}.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqShareConsumer open(Map<?, ?> properties, Set<String> topics) {
        return PropertyClients.shareConsumer(properties, topics);
    }

    /**
     * Acquires up to {@link ShareConfig#recordsMax} records, and waits at most {@code timeout} for
     * the first. Records of earlier polls stay locked. The consumer retries indefinitely after
     * leader changes, node failures and missing topics, and {@link #trouble} reports them. An
     * interrupted thread does not wait, and stays interrupted.
     *
     * @throws RejectedException PERMISSION_DENIED; LIMIT_EXCEEDED if the group is full;
     *     GROUP_NOT_FOUND if the id belongs to a consumer group; UPGRADE_NEEDED. The next poll
     *     tries again
     */
    List<Delivery> poll(Duration timeout);

    /**
     * Like {@link #poll(Duration)} with another record limit, such as the number of idle threads in
     * a pool.
     */
    List<Delivery> poll(int recordsMax, Duration timeout);

    /**
     * Blocks until the brokers have responded to every earlier acknowledgement. If it returns
     * normally, all acknowledgements since the last commit are stored.
     *
     * @throws RejectedException the first failure since the last commit, as in {@link
     *     Delivery#acknowledge}. The other acknowledgements are not affected, and the consumer
     *     stays usable
     */
    void commit();

    /**
     * Returns the error that currently keeps the consumer from receiving records while it retries,
     * or empty if there is none.
     */
    Optional<RejectedException> trouble();

    /** Makes the current or next {@link #poll} return immediately. */
    void wakeup();

    /**
     * Waits for the acknowledgements in flight, releases all other records, and leaves the group.
     * Each released record has used up one delivery. A blocked {@link #poll} throws. On the
     * client's I/O thread this method does not block.
     */
    @Override
    void close();
}
