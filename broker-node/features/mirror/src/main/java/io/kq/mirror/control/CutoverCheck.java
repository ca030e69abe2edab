package io.kq.mirror.control;

import io.kq.mirror.sync.GroupSnapshot;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorPartition.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What keeps copies from being promoted. Pure. */
final class CutoverCheck {

    /**
     * A copy that is further behind would make a fenced source's producers wait, or has lost
     * contact.
     */
    private static final Duration LAG_MAX = Duration.ofSeconds(5);

    private CutoverCheck() {}

    /** The first copy that is not in this state. */
    static Optional<String> notIn(State state, List<MirrorPartition> copies) {
        return copies.stream()
                .filter(copy -> copy.state() != state)
                .findFirst()
                .map(copy ->
                        (copy.partition() + " is " + copy.state() + ". " + copy.detail()).strip());
    }

    /** The first copy that does not follow its source closely. */
    static Optional<String> notFollowing(List<MirrorPartition> copies) {
        return notIn(State.COPYING, copies)
                .or(() ->
                        copies.stream()
                                .filter(copy -> copy.lagMillis() > LAG_MAX.toMillis())
                                .findFirst()
                                .map(copy -> copy.partition() + " has a backlog."));
    }

    /** The first copy that lacks a record or a marker of the source. */
    static Optional<String> incomplete(
            List<MirrorPartition> copies, Map<TopicPartition, Long> sourceEnds) {
        for (MirrorPartition copy : copies) {
            Long end = sourceEnds.get(copy.partition());
            if (end == null) {
                return Optional.of(copy.partition() + " is unavailable on the source.");
            }
            if (copy.endOffset() != end) {
                return Optional.of(
                        copy.partition() + " has not caught up with the source's producers.");
            }
            if (copy.stableOffset() != end) {
                return Optional.of(
                        copy.partition()
                                + " has an open transaction at offset "
                                + copy.stableOffset()
                                + ".");
            }
        }
        return Optional.empty();
    }

    /** The first copy that holds the group offsets back. */
    static Optional<String> awaitedBy(GroupSnapshot snapshot, List<MirrorPartition> copies) {
        List<String> blockers = snapshot.blockers(copies);
        if (!blockers.isEmpty()) {
            return Optional.of(
                    "The copy of topic '"
                            + blockers.get(0)
                            + "' is stopped or missing. Repair it, or exclude it with 'kq mirror"
                            + " create --replace'.");
        }
        return snapshot.awaited(copies)
                .map(MirrorPartition::partition)
                .map(partition ->
                        partition
                                + (snapshot.unavailable().contains(partition)
                                        ? " is unavailable on the source."
                                        : " is behind or has an open transaction."));
    }
}
