package io.kq.metadata.decision;

import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * The result of a preferred or unclean election for one partition.
 *
 * @param leader the leader afterwards, or -1 if there is none or the election failed
 * @param logEndOffset the new leader's log end after an unclean election, above which records are
 *     lost; otherwise -1
 * @param hadAll after an unclean election, the former ISR and ELR, which had all committed records.
 *     When they return, they truncate whatever the new leader lacks
 * @param refusal the error, if the election failed
 * @param runningLogs the readable logs that an operator's unclean election compared
 */
public record ElectionResult(
        TopicPartition partition,
        boolean elected,
        int leader,
        long logEndOffset,
        List<Integer> hadAll,
        Optional<RejectedException> refusal,
        List<LogEnd> runningLogs) {

    /** Where a replica's log ends. */
    public record LogEnd(int brokerId, int lastEpoch, long endOffset) {}

    public ElectionResult {
        hadAll = List.copyOf(hadAll);
        runningLogs = List.copyOf(runningLogs);
    }

    ElectionResult(
            TopicPartition partition,
            boolean elected,
            int leader,
            long logEndOffset,
            List<Integer> hadAll,
            Optional<RejectedException> refusal) {
        this(partition, elected, leader, logEndOffset, hadAll, refusal, List.of());
    }

    ElectionResult withRunningLogs(List<Answer> answers) {
        List<LogEnd> ends =
                answers.stream()
                        .filter(answer -> answer.log().readable())
                        .map(answer ->
                                new LogEnd(
                                        answer.brokerId(),
                                        answer.log().lastEpoch(),
                                        answer.log().endOffset()))
                        .toList();
        return new ElectionResult(partition, elected, leader, logEndOffset, hadAll, refusal, ends);
    }

    static ElectionResult elected(TopicPartition partition, int leader) {
        return new ElectionResult(partition, true, leader, -1, List.of(), Optional.empty());
    }

    static ElectionResult uncleanly(TopicPartition partition, Answer leader, List<Integer> hadAll) {
        return new ElectionResult(
                partition,
                true,
                leader.brokerId(),
                leader.log().endOffset(),
                hadAll,
                Optional.empty());
    }

    /** Returns the result for a partition that needs no election. */
    public static ElectionResult notNeeded(TopicPartition partition, int leader) {
        return new ElectionResult(partition, false, leader, -1, List.of(), Optional.empty());
    }

    static ElectionResult refused(TopicPartition partition, RejectedException error) {
        return new ElectionResult(partition, false, -1, -1, List.of(), Optional.of(error));
    }

    /** Whether no election was needed. */
    boolean isNothing() {
        return !elected && refusal.isEmpty();
    }
}
