package io.kq.client;

import io.kq.client.group.AssignmentListener;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.client.group.Subscription;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A member of a consumer group. It reads its assigned partitions, starting at the group's committed
 * offsets. Rebalances are incremental and take effect within {@link #poll}: the member keeps
 * reading the partitions that it retains.
 *
 * <p>In addition to the errors of every consumer, {@link #poll} throws FENCED_MEMBER_EPOCH if
 * another process has joined as the same static member. If the coordinator rejects the group or the
 * first subscription, every poll throws that error.
 *
 * <p>If the group has no offset for a partition and {@code reset} is {@code NONE}, {@link #poll}
 * keeps throwing OFFSET_OUT_OF_RANGE until {@link #seek} sets a position. The other partitions are
 * still read.
 */
public interface KqGroupConsumer extends KqReader {

    /**
     * Starts a consumer, which joins its group on {@link #subscribe}. Does not wait for the
     * cluster.
     *
     * @param config its {@code reset} policy applies when the group has no offset for a partition,
     *     and when a position is out of range
     * @throws RejectedException INVALID_ARGUMENT if an address is malformed
     */
    static KqGroupConsumer open(ClientConfig client, ConsumerConfig config, GroupConfig group) {
        return new GroupConsumerClient(client, config, group);
    }

    /**
     * Starts a consumer from Kafka's properties, which must include {@code group.id}. The default
     * of {@code auto.offset.reset} is {@code latest}.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqGroupConsumer open(Map<?, ?> properties) {
        return PropertyClients.groupConsumer(properties);
    }

    /**
     * Joins the group, or changes the subscription. A change takes effect once the coordinator
     * accepts it. If the coordinator rejects it, {@link #poll} throws the error once, and the
     * member keeps its previous subscription.
     *
     * @param listener receives all further callbacks, including those for partitions of the
     *     previous subscription
     */
    void subscribe(Subscription subscription, AssignmentListener listener);

    /** Subscribes without a listener. */
    default void subscribe(Subscription subscription) {
        subscribe(subscription, AssignmentListener.NONE);
    }

    /** Returns the partitions that this member is reading. */
    Set<TopicPartition> assignment();

    /**
     * Returns the partitions that are assigned to this member but not read yet, because their start
     * offset is being looked up or depends on a transaction that has not completed. Their {@link
     * #position} is -1.
     */
    Set<TopicPartition> starting();

    /**
     * Commits the offsets of all records that {@link #poll} has returned, and blocks until the
     * commit is durable.
     *
     * @throws RejectedException FENCED_MEMBER_EPOCH or UNKNOWN_MEMBER if a partition belongs, or
     *     may belong, to another member; DEADLINE_EXCEEDED if the outcome is unknown
     */
    void commit();

    /** Like {@link #commit()}, with these offsets for assigned partitions. */
    void commit(Map<TopicPartition, GroupOffset> offsets);

    /** Like {@link #commit()}, without blocking. An earlier commit never overwrites a later one. */
    CompletableFuture<Void> commitAsync();

    /** Like {@link #commitAsync()}, with these offsets. */
    CompletableFuture<Void> commitAsync(Map<TopicPartition, GroupOffset> offsets);

    /**
     * Fetches the group's committed offsets from its coordinator. A partition without one is
     * omitted. The call waits for a transaction that has an offset for one of the partitions, but
     * not for {@link #commitAsync}. The result is empty if the group does not exist, or if the
     * caller may not describe it.
     *
     * @param partitions they need not be assigned to this member
     * @throws RejectedException TOPIC_NOT_FOUND, PERMISSION_DENIED, or the reason why there was no
     *     response within the request timeout
     */
    default Map<TopicPartition, GroupOffset> committed(Set<TopicPartition> partitions) {
        throw new UnsupportedOperationException("this consumer cannot fetch committed offsets");
    }

    /** Fetches the committed offsets of the current {@link #assignment}. */
    default Map<TopicPartition, GroupOffset> committed() {
        return committed(assignment());
    }

    /** The position of each assigned partition: the offsets that {@link #commit()} would commit. */
    default Map<TopicPartition, GroupOffset> positions() {
        Map<TopicPartition, GroupOffset> positions = new HashMap<>();
        assignment()
                .forEach(
                        partition -> positions.put(partition, GroupOffset.of(position(partition))));
        return positions;
    }

    /**
     * This member as of the last {@link #poll}, for {@link
     * KqTransactionalProducer#sendOffsetsToTransaction}. End the transaction before the next poll,
     * or in {@link AssignmentListener#onRevoked} and {@link AssignmentListener#onLost}.
     *
     * @throws IllegalStateException if the consumer commits automatically, which would commit the
     *     input of aborted transactions
     */
    default GroupMetadata groupMetadata() {
        throw new UnsupportedOperationException("this consumer does not support transactions");
    }

    /**
     * Moves each assigned partition back to the group's committed offset, or without one to where
     * this consumer started it. Call it after aborting a transaction, to read its input again.
     *
     * @throws RejectedException nothing has moved: repeat the call before the next poll
     */
    default void seekToCommitted() {
        throw new UnsupportedOperationException("this consumer does not support transactions");
    }

    /**
     * Returns the error that currently keeps this consumer out of its group while it retries, or
     * empty if there is none. Any thread may call it.
     */
    Optional<RejectedException> trouble();

    /**
     * Leaves the group and releases all resources. Any thread may call it, and a blocked {@link
     * #poll} then throws.
     *
     * <p>With auto-commit, a close by the thread that polled last commits all polled records,
     * processed or not, as in Kafka. That includes a close at the end of a {@code try} block that
     * threw, and one in a callback of a future that was already complete. If the application may
     * stop partway through a poll's records, commit manually instead.
     *
     * <p>A close by any other thread commits nothing, so the records polled since the last commit
     * are read again. On the client's I/O thread this method does not block.
     */
    @Override
    void close();
}
