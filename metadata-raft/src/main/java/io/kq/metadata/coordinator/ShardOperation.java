package io.kq.metadata.coordinator;

import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import java.util.List;
import java.util.function.Function;

/**
 * A request to a coordinator. It computes records and a response from the committed state plus the
 * earlier decisions of the same batch. {@link #decide} runs on the coordinator's loop and must have
 * no side effects, because it is repeated if its records do not fit the batch.
 *
 * @param <R> the response, which is sent once the batch is applied
 */
@FunctionalInterface
public interface ShardOperation<R> {

    /**
     * Computes the records and the response.
     *
     * @param nowMillis the wall-clock time, which is the same for a whole batch
     * @throws io.kq.protocol.RejectedException if the operation is rejected; nothing is written
     */
    Decided<R> decide(ShardImage image, long nowMillis);

    /**
     * Whether this operation may overtake earlier membership changes of the same batch. Those can
     * then still be merged with later ones into one assignment.
     */
    default boolean mayOvertakeMembershipChanges() {
        return false;
    }

    /**
     * Whether this is one of several operations that a client sends at once and waits for together,
     * so that its response alone does not unblock the client.
     */
    default boolean isPartial() {
        return false;
    }

    /**
     * Called when the decision is part of the next log entry and will not be repeated. It may
     * update state that is not replicated, because that state is discarded if the entry fails to
     * commit.
     */
    default void onAccepted(R reply) {}

    /** Called when the decision's log entry is applied, or when it turns out to need none. */
    default void onCommitted(R reply) {}

    /**
     * Wraps an operation so that it may overtake membership changes; see {@link
     * #mayOvertakeMembershipChanges}.
     */
    static <R> ShardOperation<R> overtakingMembershipChanges(ShardOperation<R> operation) {
        return new ShardOperation<>() {
            @Override
            public Decided<R> decide(ShardImage image, long nowMillis) {
                return operation.decide(image, nowMillis);
            }

            @Override
            public boolean mayOvertakeMembershipChanges() {
                return true;
            }
        };
    }

    /**
     * The result of an operation.
     *
     * @param records its whole effect; empty if it changes nothing
     * @param confirmed whether the response waits for a log entry even without records. The entry
     *     proves that this node still leads; a deposed coordinator could otherwise respond from
     *     stale state
     */
    record Decided<R>(List<ShardRecord> records, R reply, boolean confirmed) {
        public Decided {
            records = List.copyOf(records);
        }

        public Decided(List<ShardRecord> records, R reply) {
            this(records, reply, false);
        }
    }

    /** A linearizable read, whose response waits until a log entry has confirmed the leadership. */
    static <R> ShardOperation<R> read(Function<ShardImage, R> query) {
        return (image, nowMillis) -> new Decided<>(List.of(), query.apply(image), true);
    }
}
