package io.kq.broker.kafka.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workload for class archives runs against a node. */
class KafkaTrainingIT {

    @Test
    void writesAndReadsThePartitionsThatTheNodeLeads(@TempDir Path directory) throws Exception {
        try (KafkaCluster cluster = KafkaCluster.start(directory, 1);
                Admin admin = cluster.admin()) {
            admin.createTopics(List.of(new NewTopic("t", 2, (short) 1))).all().get();
            TopicPartition last = new TopicPartition("t", 1);
            String address = cluster.bootstrapServers();

            KafkaTraining.main(new String[] {address, "0", "t", "produce", "64"});
            KafkaTraining.main(new String[] {address, "0", "t", "consume"});

            // Eight rounds of 1 to 8 records, in which a large batch replaces the last.
            assertThat(
                            admin.listOffsets(Map.of(last, OffsetSpec.latest()))
                                    .partitionResult(last)
                                    .get()
                                    .offset())
                    .isEqualTo(8 * 36 - 8 + 240);
            assertThatThrownBy(
                            () -> KafkaTraining.main(new String[] {address, "1", "t", "consume"}))
                    .hasMessage("node 1 leads no partition of topic t");
        }
    }
}
