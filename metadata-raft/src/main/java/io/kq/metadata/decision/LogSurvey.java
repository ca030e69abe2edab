package io.kq.metadata.decision;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.history.History;
import java.util.List;

/**
 * Where the logs of a partition's replicas end, as their brokers said: what an election among
 * replicas that may all have lost records goes by.
 *
 * @param partitionEpoch of the partition when the brokers were asked
 * @param answers of the replicas that answered
 */
public record LogSurvey(TopicIdPartition partition, int partitionEpoch, List<Answer> answers) {

    public LogSurvey {
        answers = List.copyOf(answers);
    }

    /**
     * One replica's report.
     *
     * @param brokerEpoch of the incarnation that made it
     */
    public record Answer(int brokerId, long brokerEpoch, ReplicaReport log) {

        Answer judgedBy(History history) {
            return new Answer(brokerId, brokerEpoch, log.judgedBy(history));
        }
    }
}
