package io.kq.metadata.decision;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.history.History;
import java.util.List;

/**
 * The reports of a partition's replicas about their logs. They are the input of an election in
 * which every candidate may have lost records.
 *
 * @param partitionEpoch the partition's epoch when the brokers were asked
 * @param answers the reports of the replicas that responded
 */
public record LogSurvey(TopicIdPartition partition, int partitionEpoch, List<Answer> answers) {

    public LogSurvey {
        answers = List.copyOf(answers);
    }

    /**
     * One replica's report.
     *
     * @param brokerEpoch the epoch of the incarnation that sent it
     */
    public record Answer(int brokerId, long brokerEpoch, ReplicaReport log) {

        Answer judgedBy(History history) {
            return new Answer(brokerId, brokerEpoch, log.judgedBy(history));
        }
    }
}
