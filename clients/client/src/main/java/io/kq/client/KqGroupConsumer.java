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
 * A member of a consumer group: reads the partitions that are its share, from where the group has
 * come to. Partitions come and go within {@link #poll}; those that stay are read on without a
 * pause.
 *
 * <p>{@link #poll} throws besides: FENCED_MEMBER_EPOCH if another process joined as the same static
 * member; OFFSET_OUT_OF_RANGE if the group has no position in a partition and {@code reset} is
 * {@code NONE}, again and again until {@link #seek} says where to begin, while others are read;
 * what the coordinator refuses the group or the first subscription with, each time.
 */
public interface KqGroupConsumer extends KqReader {

    /**
     * Starts a member. Does not wait for the cluster; joins with {@link #subscribe}.
     *
     * @param config its {@code reset} tells where a partition is read that the group has not come
     *     to yet, and what follows when its position no longer exists
     * @throws RejectedException INVALID_ARGUMENT if an address is malformed
     */
    static KqGroupConsumer open(ClientConfig client, ConsumerConfig config, GroupConfig group) {
        return new GroupConsumerClient(client, config, group);
    }

    /**
     * The same with Kafka's properties, which include {@code group.id}. The default of {@code
     * auto.offset.reset} is {@code latest}.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqGroupConsumer open(Map<?, ?> properties) {
        return PropertyClients.groupConsumer(properties);
    }

    /**
     * Joins the group, or wants something else to read: that counts once the coordinator agrees. If
     * it refuses, {@link #poll} throws why, once, and the member reads on what it did before.
     *
     * @param listener told from now on, also of what was wanted before
     */
    void subscribe(Subscription subscription, AssignmentListener listener);

    /** The same without a listener. */
    default void subscribe(Subscription subscription) {
        subscribe(subscription, AssignmentListener.NONE);
    }

    /** What is read now. */
    Set<TopicPartition> assignment();

    /**
     * What is the member's too, but is not read yet: where it begins is being found out, or depends
     * on a transaction that has not completed. Its {@link #position} is -1.
     */
    Set<TopicPartition> starting();

    /**
     * Commits all positions: all records that {@link #poll} has given. Waits until it is safe.
     *
     * @throws RejectedException FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER: a partition is another
     *     member's, or may be; DEADLINE_EXCEEDED (indefinite)
     */
    void commit();

    /** The same with these offsets, for partitions of the assignment. */
    void commit(Map<TopicPartition, GroupOffset> offsets);

    /** The same without waiting. What is said later is never overtaken. */
    CompletableFuture<Void> commitAsync();

    /** The same with these offsets. */
    CompletableFuture<Void> commitAsync(Map<TopicPartition, GroupOffset> offsets);

    /**
     * The group's committed offsets, from its coordinator. A partition without one is left out. It
     * waits for a transaction that has an offset for one of them, but not for {@link #commitAsync}.
     * A group that does not exist has none, and brokers say that of a group that the caller may not
     * describe.
     *
     * @param partitions any, assigned to this member or not
     * @throws RejectedException TOPIC_NOT_FOUND, PERMISSION_DENIED, or the reason why there was no
     *     response within the request timeout
     */
    default Map<TopicPartition, GroupOffset> committed(Set<TopicPartition> partitions) {
        throw new UnsupportedOperationException("this consumer cannot fetch committed offsets");
    }

    /** The same for the {@link #assignment}. */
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

    /** Why it is not in its group now, though it tries; empty: it is. Any thread. */
    Optional<RejectedException> trouble();

    /**
     * Leaves the group and frees everything. Any thread; a {@link #poll} that waits throws.
     *
     * <p>If the member commits by itself, a close by the thread that polled last commits all that
     * was polled, processed or not, as Kafka's does: also at the end of a {@code try} that failed,
     * and in a callback of a future that was complete already. A program that may stop within a
     * poll's records commits them itself instead.
     *
     * <p>Any other thread commits nothing, so what was polled since the last commit is read again.
     * On the client's own thread this does not wait.
     */
    @Override
    void close();
}
