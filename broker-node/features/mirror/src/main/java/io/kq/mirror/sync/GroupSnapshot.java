package io.kq.mirror.sync;

import io.kq.mirror.source.SourceGroup;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The source's group offsets, and its log ends as read after them. The ends cover all output of the
 * work that the offsets stand for. So once the copies have reached them, a failed-over pipeline
 * repeats work, and loses none. Pure.
 *
 * @param unavailable the partitions whose ends the source did not tell
 * @param uncopied the selected topics with a partition that has no copy
 * @param waived the copies that may stop without holding the offsets, because an operator has
 *     excluded them or deleted their originals
 * @param takenNanos before the offsets were read
 */
public record GroupSnapshot(
        List<SourceGroup> groups,
        Map<TopicPartition, Long> ends,
        Set<TopicPartition> unavailable,
        List<String> uncopied,
        Set<String> waived,
        long takenNanos) {

    /** Whether the offsets may be applied. */
    public boolean isReached(List<MirrorPartition> copies) {
        return uncopied.isEmpty() && awaited(copies).isEmpty();
    }

    /** The topics that hold the offsets until an operator acts. */
    public List<String> blockers(List<MirrorPartition> copies) {
        return Stream.concat(
                        uncopied.stream(),
                        copies.stream()
                                .filter(copy -> copy.state() == MirrorPartition.State.STOPPED)
                                .map(copy -> copy.partition().topic())
                                .filter(topic -> !waived.contains(topic)))
                .distinct()
                .toList();
    }

    /**
     * The first copy that lacks records or markers from before the snapshot. A stopped one may have
     * other records at those offsets.
     */
    public Optional<MirrorPartition> awaited(List<MirrorPartition> copies) {
        return copies.stream()
                .filter(copy ->
                        copy.state() == MirrorPartition.State.STOPPED
                                ? !waived.contains(copy.partition().topic())
                                : isBehind(copy))
                .findFirst();
    }

    /**
     * Even a copy that had caught up may lack what its original took just before an outage. One
     * that retries has not compared its last records yet.
     */
    private boolean isBehind(MirrorPartition copy) {
        if (unavailable.contains(copy.partition())
                || copy.state() == MirrorPartition.State.RETRYING) {
            return true;
        }
        Long end = ends.get(copy.partition());
        return end != null && copy.stableOffset() < end;
    }

    /**
     * False if the source has lost records or regained a partition since: the copies might never
     * reach the earlier one.
     */
    public boolean continues(GroupSnapshot earlier) {
        return unavailable.containsAll(earlier.unavailable)
                && earlier.uncopied.isEmpty()
                && waived.equals(earlier.waived)
                && earlier.ends.entrySet().stream()
                        .allMatch(end -> ends.getOrDefault(end.getKey(), -1L) >= end.getValue());
    }

    /**
     * A group's offset on a copy.
     *
     * @param copyEnd negative if it is not known
     * @return empty: it gets none
     */
    OptionalLong offsetOn(TopicPartition partition, long offset, long copyEnd) {
        Long sourceEnd = ends.get(partition);
        if (sourceEnd == null || copyEnd < 0) {
            return OptionalLong.empty();
        }
        if (offset < 0) {
            // A queue on an empty partition must not start after the first records written here.
            return sourceEnd == 0 ? OptionalLong.of(0) : OptionalLong.empty();
        }
        return OptionalLong.of(Math.min(offset, copyEnd));
    }
}
