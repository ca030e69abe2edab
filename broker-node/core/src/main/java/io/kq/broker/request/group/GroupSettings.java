package io.kq.broker.request.group;

import io.kq.metadata.classic.JoinRequest;
import io.kq.metadata.heartbeat.MemberTiming;
import io.kq.metadata.heartbeat.StreamsHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The node's settings for Kafka group members. The functions return the current value on each call.
 *
 * @param classic the initial rebalance delay and the size limit of a classic group
 * @param sessionMillisMin the shortest session timeout that a classic member may request
 * @param sessionMillisMax the longest such timeout
 * @param consumersEnabled whether KIP-848 members are served
 * @param consumerTiming the timing of a group's KIP-848 members
 * @param ofShareGroup the timing and size limit of a share group
 * @param ofStreamsGroup the timing and standbys of a streams group
 */
public record GroupSettings(
        JoinRequest.Settings classic,
        int sessionMillisMin,
        int sessionMillisMax,
        BooleanSupplier consumersEnabled,
        ConsumerTiming consumerTiming,
        Function<String, ShareHeartbeat.Settings> ofShareGroup,
        Function<String, StreamsHeartbeat.Settings> ofStreamsGroup) {

    /** Looks up the timing of a KIP-848 member. */
    @FunctionalInterface
    public interface ConsumerTiming {

        /**
         * Returns the timing of a member of this group.
         *
         * @param intervalIsTimeout whether the client may use the heartbeat interval as the timeout
         *     of its next heartbeat, as librdkafka does. On that timeout it closes the connection,
         *     which also fails its pending commits.
         */
        MemberTiming of(String groupId, boolean intervalIsTimeout);
    }
}
