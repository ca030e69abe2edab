package io.kq.metadata.heartbeat;

import io.kq.metadata.streams.StreamsJoin;
import io.kq.metadata.streams.StreamsProfile;
import java.util.Optional;

/**
 * Marks a {@link MemberHeartbeat} as that of a streams member.
 *
 * @param join present if the member joins
 * @param profile likewise
 * @param standbyReplicas the group's current setting
 */
public record StreamsClient(
        Optional<StreamsJoin> join, Optional<StreamsProfile> profile, int standbyReplicas) {
    /** The member's profile after the heartbeat. */
    Optional<StreamsProfile> applyTo(Optional<StreamsProfile> known) {
        return profile.or(() -> known).map(one -> one.withStandbyReplicas(standbyReplicas));
    }
}
