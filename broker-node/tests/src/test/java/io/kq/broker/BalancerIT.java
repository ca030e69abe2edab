package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.BalancerKeys;
import io.kq.broker.config.ConfigKey;
import io.kq.v1.AlterBalanceRequest;
import io.kq.v1.BalanceAction;
import io.kq.v1.BalanceServiceGrpc;
import io.kq.v1.BalanceServiceGrpc.BalanceServiceBlockingStub;
import io.kq.v1.BalanceState;
import io.kq.v1.GetBalanceRequest;
import io.kq.v1.GetBalanceResponse;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.Partition;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster with voter 0 gains a broker and loses one. The balancer's settings change at runtime.
 */
class BalancerIT {

    private static final String TOPIC = "t";
    private static final int PARTITIONS = 6;

    private Path directory;
    private InJvmNode voter;
    private Admin admin;

    @BeforeEach
    void start(@TempDir Path temporary) {
        directory = temporary;
        voter =
                InJvmNode.start(
                        directory.resolve("0"), "admin.listener=127.0.0.1:0", "drain.timeout=1s");
        admin = Admin.create(clientConfig());
    }

    @AfterEach
    void stop() {
        admin.close();
        voter.close();
        assertThat(voter.faults()).isEmpty();
    }

    @Test
    void aNewBrokerGetsReplicasAndALostOneIsReplaced() throws Exception {
        try (InJvmNode second = startBroker(1)) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(TOPIC, PARTITIONS, (short) 2),
                                    new NewTopic("explicit", Map.of(0, List.of(0, 1)))))
                    .all()
                    .get();
            produce();
            // The test's disk may be fuller than the default allows.
            set(BalancerKeys.DISK_MAX_PERCENT, "99");
            set(BalancerKeys.MAX_MOVES, "2");
            set(BalancerKeys.MAX_MOVES_PER_BROKER, "1");

            try (InJvmNode third = startBroker(2)) {
                eventually("the plan is shown", () -> copiedPartitions(status(third)) == 4);
                GetBalanceResponse waiting = status(third);
                assertThat(waiting.getState()).isEqualTo(BalanceState.BALANCE_STATE_WAITING);
                assertThat(waiting.getProgress().getRemainingBytes()).isPositive();
                assertThat(replicasOn(2)).isZero();

                set(BalancerKeys.SETTLE_TIME, "0s");

                eventually(
                        "the new broker has its share",
                        () -> replicasOn(2) == 4 && !status(third).getProgress().getRunning());
                assertThat(partitions("explicit").get(0).getReplicaIdsList()).containsExactly(0, 1);
                assertThat(third.faults()).isEmpty();
            }
            eventually(
                    "it waits for the broker",
                    () -> status(second).getSummary().equals("Waiting: broker 2 is down."));
            assertThat(replicasOn(2)).isEqualTo(4);

            set(BalancerKeys.DOWN_TIMEOUT, "1s");

            eventually("its replicas are replaced", () -> replicasOn(2) == 0);
            assertThat(partitions(TOPIC))
                    .allSatisfy(partition ->
                            assertThat(partition.getIsrIdsList()).containsExactlyInAnyOrder(0, 1));
            produce();
            assertThat(
                            balancer(second)
                                    .alterBalance(
                                            AlterBalanceRequest.newBuilder()
                                                    .setAction(BalanceAction.BALANCE_ACTION_UNPIN)
                                                    .setTopic("explicit")
                                                    .build())
                                    .getPartitionCount())
                    .isEqualTo(1);
            assertThat(second.faults()).isEmpty();
        }
    }

    private InJvmNode startBroker(int id) {
        return InJvmNode.start(
                directory.resolve(Integer.toString(id)),
                "node.id=" + id,
                "admin.listener=127.0.0.1:0",
                "drain.timeout=1s",
                "metadata.peers=0@" + voter.node().addresses().node());
    }

    private Map<String, Object> clientConfig() {
        return Map.of("bootstrap.servers", voter.node().addresses().client().toString());
    }

    private void produce() throws InterruptedException, ExecutionException {
        try (Producer<String, String> producer =
                new KafkaProducer<>(
                        clientConfig(), new StringSerializer(), new StringSerializer())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                producer.send(new ProducerRecord<>(TOPIC, partition, "key", "value")).get();
            }
        }
    }

    private void set(ConfigKey<?> key, String value)
            throws InterruptedException, ExecutionException {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(key.name(), value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                .all()
                .get();
    }

    private static BalanceServiceBlockingStub balancer(InJvmNode node) {
        return BalanceServiceGrpc.newBlockingStub(node.channel())
                .withDeadlineAfter(30, TimeUnit.SECONDS);
    }

    private static GetBalanceResponse status(InJvmNode node) {
        return balancer(node).getBalance(GetBalanceRequest.newBuilder().setMaxMoves(100).build());
    }

    private static long copiedPartitions(GetBalanceResponse status) {
        return status.getMovesList().stream()
                .filter(move -> move.getAfterIdsList().contains(2))
                .count();
    }

    private long replicasOn(int brokerId) {
        return partitions(TOPIC).stream()
                .filter(partition -> partition.getReplicaIdsList().contains(brokerId))
                .count();
    }

    private List<Partition> partitions(String topic) {
        return TopicServiceGrpc.newBlockingStub(voter.channel())
                .withDeadlineAfter(30, TimeUnit.SECONDS)
                .getTopic(GetTopicRequest.newBuilder().setName(topic).build())
                .getTopic()
                .getPartitionsList();
    }
}
