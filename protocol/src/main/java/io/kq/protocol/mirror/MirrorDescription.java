package io.kq.protocol.mirror;

import java.util.List;

/**
 * A mirror and its progress.
 *
 * @param problems what the last sync could not copy
 * @param groupsAgeMillis the age of the group offsets that were copied last; -1: unknown
 */
public record MirrorDescription(
        String name,
        String sourceClusterId,
        MirrorLink.State state,
        MirrorSelection selection,
        List<MirrorPartition> partitions,
        List<String> problems,
        long groupsAgeMillis) {

    public MirrorDescription {
        partitions = List.copyOf(partitions);
        problems = List.copyOf(problems);
    }

    /** The sum of the known partition lags, or -1 if there are partitions and no lag is known. */
    public long lag() {
        return partitions.stream()
                .mapToLong(MirrorPartition::lag)
                .filter(lag -> lag >= 0)
                .reduce(Long::sum)
                .orElse(partitions.isEmpty() ? 0 : -1);
    }

    /** The time lag of the partition that is furthest behind. */
    public long lagMillis() {
        return partitions.stream().mapToLong(MirrorPartition::lagMillis).max().orElse(0);
    }

    public int count(MirrorPartition.State wanted) {
        return (int) partitions.stream().filter(one -> one.state() == wanted).count();
    }
}
