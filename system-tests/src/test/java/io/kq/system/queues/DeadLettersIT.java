package io.kq.system.queues;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.Delivery;
import io.kq.client.KqAdmin;
import io.kq.client.KqShareConsumer;
import io.kq.client.admin.ShareGroupDescription.Partition;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dead letters make the round trip, on three nodes. */
@Tag("slow")
class DeadLettersIT {

    @TempDir private static Path directory;

    private static Cluster cluster;
    private static KqAdmin admin;
    private static Shell shell;

    @BeforeAll
    static void start() {
        cluster = Cluster.start(directory.resolve("cluster"), 3);
        admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()));
        shell = Shell.in(directory).against(cluster).embeddingCommands();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static Queue queue(
            String name, int partitionCount, String sourceLimit, String letterLimit) {
        Queue queue = new Queue(ClientConfig.of(cluster.bootstrap()), admin, name, partitionCount);
        kq(
                "topics create dlq."
                        + name
                        + " --partitions 1 --config errors.deadletterqueue.group.enable=true"
                        + " --config max.message.bytes="
                        + letterLimit);
        queue.configure(Map.of("errors.deadletterqueue.topic.name", "dlq." + name));
        return queue.create(Map.of("max.message.bytes", sourceLimit));
    }

    private static String kq(String arguments) {
        Ran ran = shell.run("kq " + arguments);
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
        return ran.out();
    }

    private static void reject(Queue queue, int count) {
        try (KqShareConsumer consumer = queue.consumer()) {
            eventually(
                    "the dead letters",
                    () -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(Delivery::reject);
                        consumer.commit();
                        return queue.total(Partition::deadLetters) == count;
                    });
        }
    }

    /** Two partitions, so that one has another leader than the dead-letter topic. */
    @ParameterizedTest
    @CsvSource({
        "compressed, 2000000, zstd, 1MiB, 1MiB, true",
        "very-compressed, 6000000, zstd, 1MiB, 1MiB, true",
        "large, 5000000, none, 10MiB, 10MiB, true",
        "at-the-limit, 1048400, none, 1MiB, 1MiB, false",
        "above-the-limit, 5000000, none, 10MiB, 1MiB, false"
    })
    void whatTheSourceAcceptedComesBack(
            String name,
            int size,
            String codec,
            String sourceLimit,
            String letterLimit,
            boolean copied)
            throws Exception {
        Queue queue = queue(name, 2, sourceLimit, letterLimit);
        byte[] value = new byte[size];
        if (codec.equals("none")) {
            new Random(size).nextBytes(value);
        }
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "group.id",
                        name,
                        "share.acknowledgement.mode",
                        "explicit",
                        "max.request.size",
                        10 << 20,
                        "compression.type",
                        codec);
        try (var producer =
                        new KafkaProducer<>(
                                settings, new ByteArraySerializer(), new ByteArraySerializer());
                var worker =
                        new KafkaShareConsumer<>(
                                settings,
                                new ByteArrayDeserializer(),
                                new ByteArrayDeserializer())) {
            for (int partition = 0; partition < 2; partition++) {
                producer.send(new ProducerRecord<>(name, partition, null, value)).get();
            }
            worker.subscribe(List.of(name));
            rejectTwo(worker, value);
            eventually("the dead letters", () -> queue.total(Partition::deadLetters) == 2);
            if (copied) {
                admin.deleteRecords(
                                Map.of(
                                        new TopicPartition(name, 0),
                                        1L,
                                        new TopicPartition(name, 1),
                                        1L))
                        .join();
            }

            assertThat(kq("dead-letters list " + name).lines()).hasSize(3);
            assertThat(kq("dead-letters redrive " + name)).isEqualTo("Sent back 2 dead letters.\n");
            rejectTwo(worker, value);
        }
    }

    private static void rejectTwo(KafkaShareConsumer<byte[], byte[]> worker, byte[] value) {
        List<Boolean> equal = new ArrayList<>();
        eventually(
                "two records",
                () -> {
                    for (var record : worker.poll(Duration.ofMillis(100))) {
                        equal.add(Arrays.equals(record.value(), value));
                        worker.acknowledge(
                                record, org.apache.kafka.clients.consumer.AcknowledgeType.REJECT);
                    }
                    worker.commitSync();
                    return equal.size() >= 2;
                });
        assertThat(equal).containsExactly(true, true);
    }

    @Test
    void simultaneousRedrivesSendEachLetterOnce() {
        Queue queue = queue("raced", 1, "1MiB", "1MiB");
        queue.produce(40);
        reject(queue, 40);

        try (KqAdmin other = KqAdmin.open(ClientConfig.of(cluster.node(2).address()))) {
            var first = admin.shareGroups().redrive("raced", Map.of(), 100, false);
            var second = other.shareGroups().redrive("raced", Map.of(), 100, false);
            assertThat(first.join().sentCount() + second.join().sentCount()).isBetween(1, 40);
        }
        kq("dead-letters redrive raced");

        assertThat(kq("consume raced --partition 0 --offset 40 --until-end").lines())
                .hasSize(40)
                .doesNotHaveDuplicates();
    }

    @Test
    void selectedLettersAreNotSentAgainWithTheRest() {
        Queue queue = queue("chosen", 1, "1MiB", "1MiB");
        queue.produce(4);
        reject(queue, 4);

        assertThat(kq("dead-letters redrive chosen --key key-3")).contains("Sent back 1 ");
        assertThat(kq("dead-letters redrive chosen --topic chosen --partition 0 --offset 1,3"))
                .contains("Sent back 1 ");
        assertThat(kq("dead-letters list chosen"))
                .contains("job-0", "job-2")
                .doesNotContain("job-1", "job-3");
        assertThat(kq("dead-letters redrive chosen")).contains("Sent back 2 ");

        assertThat(kq("consume chosen --partition 0 --offset 4 --until-end").lines())
                .containsExactly("job-3", "job-1", "job-0", "job-2");
    }
}
