package io.kq.broker.kafka.tools;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.tools.BrokerApiVersionsCommand;
import org.apache.kafka.tools.ClusterTool;
import org.apache.kafka.tools.ConsoleProducer;
import org.apache.kafka.tools.ConsumerPerformance;
import org.apache.kafka.tools.DeleteRecordsCommand;
import org.apache.kafka.tools.FeatureCommand;
import org.apache.kafka.tools.GetOffsetShell;
import org.apache.kafka.tools.GroupsCommand;
import org.apache.kafka.tools.LeaderElectionCommand;
import org.apache.kafka.tools.LogDirsCommand;
import org.apache.kafka.tools.MetadataQuorumCommand;
import org.apache.kafka.tools.ProducerPerformance;
import org.apache.kafka.tools.TopicCommand;
import org.apache.kafka.tools.TransactionsCommand;
import org.apache.kafka.tools.consumer.ConsoleConsumer;
import org.apache.kafka.tools.consumer.ConsoleShareConsumer;
import org.apache.kafka.tools.consumer.group.ConsumerGroupCommand;
import org.apache.kafka.tools.consumer.group.ShareGroupCommand;
import org.apache.kafka.tools.reassign.ReassignPartitionsCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own command-line tools against two nodes. */
@Tag("rotation")
class KafkaToolsIT {

    private static final String GROUP = "first-application-group";

    private static Path directory;
    private static KafkaCluster cluster;

    @BeforeAll
    static void start(@TempDir Path temporary) {
        directory = temporary;
        cluster = KafkaCluster.start(directory, 2, "group.initial.rebalance.delay.ms=0");
        try (Admin admin = cluster.admin()) {
            eventually(
                    "both brokers are up", () -> admin.describeCluster().nodes().get().size() == 2);
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static List<String> run(KafkaTool.Main tool, String arguments) throws Exception {
        return KafkaTool.run(tool, (bootstrap() + " " + arguments).strip(), "");
    }

    private static String bootstrap() {
        return "--bootstrap-server 127.0.0.1:" + cluster.port(1);
    }

    private static List<String> topics(String arguments) throws Exception {
        return run(TopicCommand::main, arguments);
    }

    private static List<String> groups(String arguments) throws Exception {
        return run(ConsumerGroupCommand::main, arguments);
    }

    private static void produce(String arguments, String... lines) throws Exception {
        KafkaTool.run(
                ConsoleProducer::main,
                bootstrap() + " " + arguments,
                String.join("\n", lines) + "\n");
    }

    private static List<String> consume(String arguments, int count) throws Exception {
        return run(
                ConsoleConsumer::main, arguments + " --timeout-ms 60000 --max-messages " + count);
    }

    /**
     * The rows of {@code --describe}: group, topic, partition, offset, end, lag, member, host,
     * client.
     */
    private static List<String[]> describeGroup() throws Exception {
        return groups("--describe --group " + GROUP).stream()
                .filter(line -> line.startsWith(GROUP))
                .map(line -> line.split(" ", -1))
                .toList();
    }

    private static long lag() throws Exception {
        List<String[]> rows = describeGroup();
        assertThat(rows).hasSize(3);
        return rows.stream().mapToLong(row -> Long.parseLong(row[5])).sum();
    }

    private static Path file(String name, String json) throws IOException {
        return Files.writeString(directory.resolve(name), json.replace('\'', '"'));
    }

    @Test
    void introductoryTour() throws Exception {
        assertThat(topics("--topic first_topic --create --partitions 3 --replication-factor 1"))
                .contains("Created topic first_topic.");
        assertThat(topics("--list")).contains("first_topic");
        List<String> described = topics("--topic first_topic --describe");
        assertThat(described.get(0)).contains("PartitionCount: 3 ReplicationFactor: 1");
        assertThat(described.subList(1, described.size()))
                .hasSize(3)
                .allMatch(line ->
                        line.matches(
                                "Topic: first_topic Partition: \\d Leader: (\\d) Replicas:"
                                        + " \\1 Isr: \\1 .*"));

        produce("-topic first_topic", "hello pavan", "execute order 676", "message complete");
        produce("-topic first_topic --producer-property acks=all", "hello kakarot");
        String[] sent = {"hello pavan", "execute order 676", "message complete", "hello kakarot"};
        assertThat(consume("--topic first_topic --from-beginning", 4))
                .containsExactlyInAnyOrder(sent);
        for (String group : List.of(GROUP, "second-application-group")) {
            assertThat(consume("--topic first_topic --from-beginning --group " + group, 4))
                    .containsExactlyInAnyOrder(sent);
        }
        assertThat(groups("--list")).contains(GROUP, "second-application-group");
        commitEmptyPartitions();
        assertThat(lag()).isZero();

        produce("-topic first_topic", "spiruta sancti", "icfilia", "ignomina padre");
        assertThat(lag()).isEqualTo(3);
        assertThat(describeGroup()).as("no active members").allMatch(row -> row[6].equals("-"));
        assertThat(consume("--topic first_topic --group " + GROUP, 3))
                .containsExactlyInAnyOrder("spiruta sancti", "icfilia", "ignomina padre");
        assertThat(lag()).isZero();

        twoMembersShareTheRecords();

        groups("--reset-offsets --to-earliest --execute --topic first_topic --group " + GROUP);
        assertThat(lag()).isEqualTo(19);
        groups("--delete --group " + GROUP);
        assertThat(groups("--list")).doesNotContain(GROUP);
    }

    /** A consumer that exits at once may not have looked up the empty partitions' offsets yet. */
    private static void commitEmptyPartitions() {
        String idle = "--topic first_topic --from-beginning --timeout-ms 1000 --group " + GROUP;
        eventually(
                "the group has an offset in each partition",
                () -> {
                    assertThat(run(ConsoleConsumer::main, idle)).isEmpty();
                    return describeGroup().size() == 3;
                });
    }

    private static ConsoleConsumerProcess startConsumer(String arguments) throws IOException {
        return new ConsoleConsumerProcess(directory, bootstrap() + " " + arguments);
    }

    private static void twoMembersShareTheRecords() throws Exception {
        String arguments = "--topic first_topic --group " + GROUP;
        try (var first = startConsumer(arguments);
                var second = startConsumer(arguments)) {
            eventually(
                    "both members have partitions",
                    () -> {
                        List<String> members = describeGroup().stream().map(row -> row[6]).toList();
                        return !members.contains("-") && Set.copyOf(members).size() == 2;
                    });
            assertThat(describeGroup())
                    .allMatch(row -> row[7].equals("/127.0.0.1"))
                    .allMatch(row -> row[8].equals("console-consumer"));

            // Keys spread the records over all partitions.
            produce(
                    "-topic first_topic --property parse.key=true",
                    IntStream.range(0, 12).mapToObj(i -> i + "\t" + i).toArray(String[]::new));

            eventually(
                    "all records are printed",
                    () -> first.lines().size() + second.lines().size() == 12);
            assertThat(first.lines()).isNotEmpty().doesNotContainAnyElementsOf(second.lines());
            assertThat(second.lines()).isNotEmpty();
        }
        assertThat(lag()).isZero();
    }

    private static List<String> shareGroups(String arguments) throws Exception {
        return run(ShareGroupCommand::main, arguments);
    }

    /** The start offset and the lag of the only partition. */
    private static String queuePosition() throws Exception {
        return shareGroups("--describe --offsets --group workers").stream()
                .filter(line -> line.startsWith("workers jobs 0 "))
                .map(line -> line.split(" ", -1))
                .map(row -> row[3] + " " + row[row.length - 1])
                .findFirst()
                .orElse("none");
    }

    @Test
    void shareGroupIsResetConsumedDescribedAndDeleted() throws Exception {
        topics("--create --topic jobs --partitions 1 --replication-factor 2");
        produce("--topic jobs", "old", "first", "second");
        try (Admin admin = cluster.admin()) {
            admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("jobs", 0), 1L))
                    .all()
                    .get();
        }
        eventually("the leader reports the start", () -> queuePosition().equals("1 2"));

        assertThat(
                        run(
                                ConsoleShareConsumer::main,
                                "--topic jobs --group workers --timeout-ms 60000 --max-messages 2"))
                .containsExactly("first", "second");
        eventually("both records are accepted", () -> queuePosition().equals("3 0"));
        assertThat(shareGroups("--list")).contains("workers");
        eventually(
                "the member has left",
                () ->
                        shareGroups("--describe --state --group workers").stream()
                                .anyMatch(line -> line.endsWith("Empty 0")));

        shareGroups("--reset-offsets --to-earliest --execute --topic jobs --group workers");
        eventually("the reset shows", () -> queuePosition().equals("0 3"));
        shareGroups("--delete-offsets --topic jobs --group workers");
        assertThat(queuePosition()).isEqualTo("none");
        shareGroups("--delete --group workers");
        assertThat(shareGroups("--list")).doesNotContain("workers");
    }

    @Test
    void consumerSkipsOldRecordsWithoutFromBeginning() throws Exception {
        produce("--topic live_topic", "old");
        try (var consumer = startConsumer("--topic live_topic")) {
            eventually(
                    "a record is printed",
                    () -> {
                        produce("--topic live_topic", "new");
                        return !consumer.lines().isEmpty();
                    });
            assertThat(consumer.lines()).first().isEqualTo("new");
        }
    }

    @Test
    void performanceToolsProduceAndConsume() throws Exception {
        assertThat(
                        run(
                                ProducerPerformance::main,
                                "--topic measured --num-records 500 --record-size 100 --throughput"
                                        + " -1"))
                .anyMatch(line -> line.startsWith("500 records sent"));
        assertThat(
                        run(
                                ConsumerPerformance::main,
                                "--topic measured --num-records 500 --group measuring --timeout"
                                        + " 60000"))
                .anyMatch(line -> line.contains(", 500, "));
        assertThat(run(GroupsCommand::main, "--list")).contains("measuring Classic consumer");
    }

    @Test
    void producerCreatesAMissingTopicAndRecordsCanBeDeleted() throws Exception {
        produce("--topic new_topic", "a", "b", "c");
        assertThat(run(GetOffsetShell::main, "--topic new_topic")).containsExactly("new_topic:0:3");

        Path offsets =
                file(
                        "offsets.json",
                        "{'version':1,'partitions':[{'topic':'new_topic','partition':0,'offset':2}]}");
        run(DeleteRecordsCommand::main, "--offset-json-file " + offsets);

        assertThat(run(GetOffsetShell::main, "--topic new_topic --time earliest"))
                .containsExactly("new_topic:0:2");
        assertThat(run(LogDirsCommand::main, "--describe --topic-list new_topic"))
                .last()
                .asString()
                .containsPattern("\"new_topic-0\",\"size\":[1-9]");
    }

    @Test
    void consumerProtocolGroupIsDescribedAndItsOffsetsAreChanged() throws Exception {
        produce("--topic shifted", "a", "b", "c");
        String group = " --group shifting";
        consume(
                "--topic shifted --from-beginning --command-property group.protocol=consumer"
                        + group,
                3);
        assertThat(groups("--list --type consumer --state")).contains("shifting Consumer Empty");
        assertThat(groups("--describe --state --verbose" + group))
                .last()
                .asString()
                .contains("Empty");

        String reset = "--reset-offsets --execute --topic shifted" + group;
        assertThat(groups(reset + " --shift-by -1")).contains("shifting shifted 0 2");
        assertThat(groups(reset + " --to-datetime 2020-01-01T00:00:00.000"))
                .contains("shifting shifted 0 0");
        assertThat(groups("--delete-offsets --topic shifted" + group))
                .contains("shifted 0 Successful");

        assertThat(run(GetOffsetShell::main, "--topic shifted --time max-timestamp"))
                .singleElement()
                .asString()
                .matches("shifted:0:[012]");
        assertThat(
                        run(
                                TransactionsCommand::main,
                                "describe-producers --topic shifted --partition 0"))
                .last()
                .asString()
                .matches("\\d+ 0 -1 2 \\d{13} None");
    }

    @Test
    void topicIsAlteredAndDeleted() throws Exception {
        topics("--create --topic altered --config cleanup.policy=compact");
        topics("--alter --topic altered --partitions 2");
        assertThat(topics("--describe --topic altered").get(0))
                .contains("PartitionCount: 2 ReplicationFactor: 2 Configs: cleanup.policy=compact");
        assertThat(topics("--describe --topic altered --unavailable-partitions")).isEmpty();
        assertThat(topics("--describe --topic altered --under-min-isr-partitions")).isEmpty();
        topics("--delete --topic altered");
        assertThat(topics("--list")).doesNotContain("altered");
    }

    @Test
    void throttledReassignmentCompletesAndItsThrottlesAreCleared() throws Exception {
        topics("--create --topic moved --replica-assignment 0");
        Path topics = file("topics.json", "{'version':1,'topics':[{'topic':'moved'}]}");
        assertThat(
                        run(
                                ReassignPartitionsCommand::main,
                                "--generate --broker-list 1 --topics-to-move-json-file " + topics))
                .last()
                .asString()
                .contains("\"replicas\":[1]");
        Path plan =
                file(
                        "plan.json",
                        "{'version':1,'partitions':[{'topic':'moved','partition':0,'replicas':[1]}]}");

        run(
                ReassignPartitionsCommand::main,
                "--execute --throttle 5000000 --reassignment-json-file " + plan);
        eventually(
                "the reassignment is complete",
                () ->
                        run(
                                        ReassignPartitionsCommand::main,
                                        "--verify --reassignment-json-file " + plan)
                                .contains("Clearing topic-level throttles on topic moved"));

        assertThat(topics("--describe --topic moved"))
                .noneMatch(line -> line.contains("throttled"))
                .anyMatch(line -> line.contains("Leader: 1 Replicas: 1"));
        assertThat(
                        run(
                                LeaderElectionCommand::main,
                                "--election-type preferred --topic moved --partition 0"))
                .containsExactly("Valid replica already elected for partitions moved-0");
    }

    @Test
    void clusterIsDescribed() throws Exception {
        String id =
                KafkaTool.run(ClusterTool::main, "cluster-id " + bootstrap(), "")
                        .get(0)
                        .replace("Cluster ID: ", "");
        assertThat(KafkaTool.run(ClusterTool::main, "list-endpoints " + bootstrap(), ""))
                .anyMatch(line -> line.startsWith("1 127.0.0.1 " + cluster.port(1)));
        assertThat(run(MetadataQuorumCommand::main, "describe --status"))
                .contains("ClusterId: " + id, "LeaderId: 0");
        assertThat(run(MetadataQuorumCommand::main, "describe --replication"))
                .last()
                .asString()
                .endsWith("Leader");
        assertThat(
                        KafkaTool.run(
                                MetadataQuorumCommand::main,
                                "--bootstrap-controller "
                                        + cluster.bootstrapServers()
                                        + " describe --status",
                                ""))
                .contains("ClusterId: " + id, "LeaderId: 0");
        assertThat(run(FeatureCommand::main, "describe"))
                .anyMatch(line -> line.startsWith("Feature: kq.metadata.version"));
        assertThat(run(BrokerApiVersionsCommand::main, ""))
                .filteredOn(line -> line.startsWith("Metadata(3): 0 to 13"))
                .hasSize(2);
    }
}
