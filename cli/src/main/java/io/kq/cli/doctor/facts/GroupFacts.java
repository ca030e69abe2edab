package io.kq.cli.doctor.facts;

import io.kq.client.admin.GroupDescription;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The consumer groups, and the partitions that they read.
 *
 * @param groups those that were looked at
 * @param skippedCount groups that were not, for being too many
 * @param logs of partitions of which somebody could tell
 */
public record GroupFacts(
        List<GroupDescription> groups, int skippedCount, Map<TopicPartition, Log> logs) {

    /** What waits longer than this to be read waits for a reason. */
    public static final Duration LATE = Duration.ofMinutes(5);

    public GroupFacts {
        groups = List.copyOf(groups);
        logs = Map.copyOf(logs);
    }

    /**
     * Where a partition begins and ends.
     *
     * @param end before the transaction markers that follow its last record
     * @param young its first record that is younger than {@link #LATE}; -1: all are older
     */
    public record Log(long start, long end, long young) {

        /** Where the records end that are older than {@link #LATE}. */
        public long oldEnd() {
            return young < 0 ? end : Math.min(young, end);
        }
    }
}
