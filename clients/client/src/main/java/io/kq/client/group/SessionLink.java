package io.kq.client.group;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A stream to the coordinator, made by the rpc room. On the client's loop. */
public interface SessionLink {

    /**
     * Joins.
     *
     * @param memberId empty: as a new member
     * @param incarnation grows with each new member that this consumer becomes
     */
    void join(String memberId, int incarnation, Subscription subscription);

    void release(int version);

    void commit(long id, int epoch, Map<TopicPartition, GroupOffset> offsets);

    void heartbeat();

    void leave();

    /** Ends the stream; the listener is told nothing more. */
    void close();

    /**
     * An assignment as the coordinator sent it.
     *
     * @param pending the partitions whose committed offset a transaction may still replace
     */
    record Assigned(
            int version,
            int epoch,
            Map<TopicPartition, Optional<GroupOffset>> partitions,
            Set<TopicPartition> pending,
            boolean awaitsRelease) {}

    /** Told on the loop. */
    interface Listener {
        /** The first message can be sent. */
        void onReady();

        void onJoined(String memberId, int epoch, Duration heartbeatInterval);

        void onAssignment(Assigned assigned);

        /**
         * The outcome of a commit.
         *
         * @param refused partitions that were not committed; all others were
         */
        void onCommitted(long id, Map<TopicPartition, RejectedException> refused);

        /** Nothing of it is committed, or it is not known. */
        void onCommitFailed(long id, RejectedException why);

        /** The coordinator answered a heartbeat. */
        void onAlive();

        /** The member is none any more; the stream ends. */
        void onFenced(RejectedException why);

        /** The last call. */
        void onClosed(boolean wasReady, RejectedException why);
    }
}
