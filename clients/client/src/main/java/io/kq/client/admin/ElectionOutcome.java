package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * The result of a leader election for one partition.
 *
 * @param elected false without an error if no election was needed: the partition already had its
 *     preferred leader or, for an unclean election, any leader
 * @param leader the current leader, or -1 if there is none
 * @param lost what an unclean election may have lost
 */
public record ElectionOutcome(
        TopicPartition partition,
        boolean elected,
        int leader,
        Optional<Loss> lost,
        Optional<RejectedException> refusal) {

    /**
     * What an unclean election may have lost.
     *
     * @param logEndOffset the new leader's log end offset; any records committed at or after it are
     *     lost
     * @param complete the replicas that had all committed records, which truncate their logs when
     *     they return
     * @param runningLogs the readable logs of the running replicas, including the new leader's;
     *     empty if the controller is older than 0.3.0
     */
    public record Loss(long logEndOffset, List<Integer> complete, List<LogEnd> runningLogs) {

        /** Without the logs of the running replicas. */
        public Loss(long logEndOffset, List<Integer> complete) {
            this(logEndOffset, complete, List.of());
        }
    }

    /**
     * Where a replica's log ends. Logs that end at the same offset in the same leader epoch have
     * the same records.
     *
     * @param lastEpoch the leader epoch of the last batch; -1 if there is none
     */
    public record LogEnd(int brokerId, int lastEpoch, long endOffset) {}
}
