package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.KqProducer;
import io.kq.client.KqTransactionalProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.TransactionConfig;
import io.kq.client.admin.NewTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.TcpProxy;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The network holds a request to node 1 until its producer has given it up, and has written a later
 * record to the new leader, node 0. Node 1 then forwards the request. {@code
 * -Dkq.distribution=DIRECTORY} runs the nodes of another release.
 */
@Tag("rotation")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DelayedWriteIT {

    private static final ProducerConfig SHORT_TIMEOUT =
            ProducerConfig.builder().deliveryTimeout(Duration.ofSeconds(4)).build();

    private Cluster cluster;
    private TcpProxy proxy;
    private ClientConfig client;
    private KqAdmin admin;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.prepare(directory, 2);
        String address = cluster.node(1).address();
        proxy = new TcpProxy(Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        cluster.node(1).set("advertised.listeners", proxy.address());
        String distribution = System.getProperty("kq.distribution");
        for (NodeProcess node : cluster.nodes()) {
            if (distribution == null) {
                node.startInJvm();
            } else {
                node.useDistribution(Path.of(distribution));
                node.start();
            }
        }
        cluster.nodes().forEach(NodeProcess::awaitReady);
        client = ClientConfig.of(cluster.node(0).address());
        admin = KqAdmin.open(client);
    }

    @AfterEach
    void heal() {
        proxy.heal();
    }

    @AfterAll
    void stop() {
        admin.close();
        cluster.close();
        proxy.close();
    }

    @Test
    void aGivenUpWriteDoesNotFollowALaterOne() {
        TopicPartition partition = createOnNode1("plain");
        try (KqProducer producer = KqProducer.open(client, SHORT_TIMEOUT)) {
            write(producer, partition, "first");
            giveUpAndMove(producer, partition);
            write(producer, partition, "later");
            deliverDelayedRequest();
            write(producer, partition, "last");
        }

        assertThat(readUpToLast(partition)).containsExactly("first", "later", "last");
    }

    @Test
    void aWriteOfAnAbortedTransactionDoesNotEnterTheNext() {
        TopicPartition partition = createOnNode1("transactional");
        try (KqTransactionalProducer producer =
                KqTransactionalProducer.open(client, SHORT_TIMEOUT, TransactionConfig.of("id"))) {
            producer.initTransactions();
            producer.beginTransaction();
            write(producer, partition, "first");
            producer.commitTransaction();
            producer.beginTransaction();
            giveUpAndMove(producer, partition);
            producer.abortTransaction();
            producer.beginTransaction();
            write(producer, partition, "later");
            deliverDelayedRequest();
            write(producer, partition, "last");
            producer.commitTransaction();
        }

        assertThat(readUpToLast(partition)).containsExactly("first", "later", "last");
    }

    private TopicPartition createOnNode1(String topic) {
        Map<String, String> configs = Map.of("min.insync.replicas", "1");
        admin.createTopic(new NewTopic(topic, 0, 0, List.of(List.of(1, 0)), configs, false, false))
                .join();
        return new TopicPartition(topic, 0);
    }

    private static void write(KqProducer producer, TopicPartition partition, String value) {
        producer.send(ProducerRecord.to(partition.topic(), 0, null, value.getBytes(UTF_8))).join();
    }

    private void giveUpAndMove(KqProducer producer, TopicPartition partition) {
        proxy.cut();
        assertThatThrownBy(() -> write(producer, partition, "given up"))
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        error ->
                                assertThat(error)
                                        .returns(
                                                ErrorCode.DEADLINE_EXCEEDED,
                                                RejectedException::code)
                                        .returns(false, RejectedException::definite));
        admin.alterReplicas(Map.of(partition, Optional.of(List.of(0))), false).join();
        eventually(
                "node 0 leads",
                () ->
                        admin.describeTopic(partition.topic()).join().partitions().get(0).leader()
                                == 0);
    }

    private void deliverDelayedRequest() {
        TcpProxy.Recording traffic = proxy.startRecording();
        proxy.heal();
        String fenced = ErrorCode.FENCED_PRODUCER_EPOCH.name();
        eventually(
                "the leader rejects the delayed request",
                () -> traffic.responses().toString(ISO_8859_1).contains(fenced));
    }

    /** Includes the records of aborted transactions. */
    private List<String> readUpToLast(TopicPartition partition) {
        List<String> values = new ArrayList<>();
        try (KqConsumer consumer = KqConsumer.open(client, ConsumerConfig.defaults())) {
            consumer.assign(Map.of(partition, KqConsumer.Position.EARLIEST));
            eventually(
                    "the last record is read",
                    () -> {
                        consumer.poll(Duration.ofMillis(50))
                                .forEach(record -> values.add(new String(record.value(), UTF_8)));
                        return values.contains("last");
                    });
        }
        return values;
    }
}
