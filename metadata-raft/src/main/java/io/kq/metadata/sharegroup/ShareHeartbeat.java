package io.kq.metadata.sharegroup;

import io.kq.metadata.group.ShareGroupMember.Profile;
import java.util.Optional;
import java.util.Set;

/**
 * A validated heartbeat of a share group's member.
 *
 * @param epoch from the last response, {@link #JOIN} or {@link #LEAVE}
 * @param rackId empty if it has not changed
 * @param topicNames empty if they have not changed; present in a join
 */
public record ShareHeartbeat(
        String groupId,
        String memberId,
        int epoch,
        Optional<String> rackId,
        Optional<Set<String>> topicNames,
        String clientId,
        String clientHost,
        Settings settings) {
    public static final int JOIN = 0;
    public static final int LEAVE = -1;

    /** The group's configs when the heartbeat arrived. */
    public record Settings(int sessionMillis, int intervalMillis, int membersMax) {}

    /** The profile of a member after this heartbeat. */
    Profile profile(Optional<Profile> known) {
        return new Profile(
                rackId.or(() -> known.map(Profile::rackId)).orElse(""),
                clientId,
                clientHost,
                settings.sessionMillis(),
                topicNames.or(() -> known.map(Profile::topicNames)).orElse(Set.of()));
    }
}
