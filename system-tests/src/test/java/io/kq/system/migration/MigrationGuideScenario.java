package io.kq.system.migration;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Shell;
import io.kq.system.session.DocumentPlayer;
import io.kq.system.session.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts Kafka with the file that docs/deploy/migration.md shows, and plays the page's commands.
 * The internal and the external clients then change only the host, and must notice no difference.
 */
class MigrationGuideScenario {

    private static final String PAGE = "docs/deploy/migration.md";

    private static final Pattern FIRST_LISTING = Pattern.compile("(?s)```properties\n(.*?)```");

    private static final String KAFKA = "127.0.0.1";
    private static final String KQ = "127.0.0.2";

    private final Ports ports = Ports.free();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Map<String, Object> internal(String host) {
        return Login.ANONYMOUS.client(host + ":" + ports.base(), false, directory);
    }

    private Map<String, Object> external(String host, Login login) {
        return login.client(host + ":" + (ports.base() + 5), true, directory);
    }

    private Map<String, Object> alice(String host) {
        return external(host, Login.password("SCRAM-SHA-512", "alice"));
    }

    private Map<String, Object> shop(String host) {
        return external(host, Login.password("SCRAM-SHA-512", "shop"));
    }

    @Test
    void bothSetsOfClientsChangeOnlyTheAddress() throws Exception {
        String page = Files.readString(Path.of("..", PAGE));
        Shell shell =
                Shell.in(directory)
                        .with("KQ_JVM_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
                        .with("KAFKA_PASSWORD", Login.passwordOf("admin"))
                        .with("KQ_BOOTSTRAP_SERVER", KQ + ":" + ports.base());
        announce("Starting Kafka in " + directory);
        String listing = install(shell, page);
        try (ThreeBrokers brokers = new ThreeBrokers(shell, ports);
                Applications applications = new Applications(shell);
                Admin kafka = Admin.create(internal(KAFKA));
                DocumentPlayer player = new DocumentPlayer(PAGE, shell, ports)) {
            brokers.start(listing);
            fill(kafka, shell);
            SourceFaults faults =
                    new SourceFaults(shell.embeddingCommands(), brokers, KQ + ":" + ports.base());

            int cutover = page.indexOf("## Cutover");
            announce("Starting the applications on Kafka");
            applications.startOn(shop(KAFKA), kafka);
            SoftAssertions outputs = new SoftAssertions();
            outputs.setAfterAssertionErrorCollected(differs -> announce(differs.toString()));
            announce("Following the page under traffic");
            outputs.check(() -> player.play(page.substring(0, cutover)));
            announce("Interrupting the copy");
            faults.purgePastTheCopy();
            announce("Cutting over");
            applications.stopOn(shop(KAFKA));
            outputs.check(() -> player.play(page.substring(cutover)));
            outputs.assertThat(queuePosition(KQ)).isPositive().isEqualTo(queuePosition(KAFKA));
            announce("Starting the applications on kq");
            applications.finishOn(shop(KQ));

            announce("Comparing clients, permissions and quotas");
            produce(internal(KQ), "internal after");
            produce(alice(KQ), "external after");
            assertThat(consumeUntil(alice(KQ), "external after"))
                    .containsExactly("internal after", "external after");
            Map<String, Object> newGroup = internal(KQ);
            newGroup.put("group.id", "audit");
            assertThat(consumeUntil(newGroup, "external after"))
                    .endsWith(
                            "internal before",
                            "external before",
                            "internal after",
                            "external after");
            try (Admin kq = Admin.create(internal(KQ))) {
                assertSaramaContinues(shell, kq);
                assertThat(KafkaContents.describe(kq)).isEqualTo(KafkaContents.describe(kafka));
                assertSamePermissions(kq);
            }
            assertAuditedWithoutCredentials();
            announce("Promoting past a stale leader");
            faults.promotePastAStaleLeader();
            outputs.assertAll();
            assertThat(brokers.areAlive()).as("Kafka is still a standby").isTrue();
        }
    }

    private void fill(Admin kafka, Shell shell) throws Exception {
        eventually(
                "all brokers are listed", () -> kafka.describeCluster().nodes().get().size() == 3);
        KafkaContents.createAclsAndQuotas(kafka, "");
        KafkaContents.createRangeAcls(kafka);
        KafkaContents.createUsers(kafka);
        KafkaContents.createApplicationUser(kafka, "shop");
        KafkaContents.createTopics(kafka, internal(KAFKA));
        produce(internal(KAFKA), "internal before");
        produce(alice(KAFKA), "external before");
        assertThat(consumeUntil(alice(KAFKA), "external before")).contains("internal before");
        assertThat(saramaUntil(shell, KAFKA, "external before")).contains("internal before");
    }

    private List<String> saramaUntil(Shell shell, String host, String last) {
        String line =
                String.join(
                        " ",
                        KafkaInstallation.prepared("kq.sarama"),
                        host + ":" + ports.base(),
                        "sarama orders",
                        "'" + last + "'");
        return Credentials.succeed(shell, line).out().lines().toList();
    }

    /** The mirror still exists, and a verification syncs it while the group has no member. */
    private void assertSaramaContinues(Shell shell, Admin kq) throws Exception {
        assertThat(saramaUntil(shell, KQ, "external after"))
                .containsExactly("internal after", "external after");
        assertThat(
                        kq.listConsumerGroupOffsets("sarama")
                                .partitionsToOffsetAndMetadata()
                                .get()
                                .values())
                .singleElement()
                .satisfies(commit -> assertThat(commit.leaderEpoch()).isPresent());
        Credentials.succeed(shell, "kq mirror verify old");
        produce(internal(KQ), "after a sync");
        assertThat(saramaUntil(shell, KQ, "after a sync")).containsExactly("after a sync");
    }

    private static void announce(String step) {
        System.out.println(step);
    }

    /** The queue may repeat jobs, so its deliveries would not show a lost position. */
    private long queuePosition(String host) throws Exception {
        try (Admin admin = Admin.create(internal(host))) {
            return admin
                    .listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                    .partitionsToOffsetInfo("workers")
                    .get()
                    .values()
                    .stream()
                    .mapToLong(SharePartitionOffsetInfo::startOffset)
                    .sum();
        }
    }

    /** What the page's reader already has: a Kafka installation with its file and key store. */
    private String install(Shell shell, String page) throws Exception {
        Credentials.write(shell);
        String listing = FIRST_LISTING.matcher(page).results().findFirst().orElseThrow().group(1);
        Files.writeString(directory.resolve("server.properties"), ports.real(listing));
        return listing;
    }

    private void assertAuditedWithoutCredentials() throws IOException {
        StringBuilder audit = new StringBuilder();
        for (String logs : List.of("logs-2", "logs-3", "logs-4")) {
            try (Stream<Path> files = Files.list(directory.resolve(logs))) {
                for (Path file : files.toList()) {
                    String text = Files.readString(file);
                    assertThat(text).doesNotContain(Login.passwordOf("admin"));
                    audit.append(file.endsWith("audit.log") ? text : "");
                }
            }
        }
        assertThat(audit).containsPattern("(?i)StartMirrorTask.*old.*PROMOTE");
    }

    private void assertSamePermissions(Admin kq) throws Exception {
        Map<String, String> leaders = new HashMap<>();
        for (TopicDescription topic :
                kq.describeTopics(Probe.TOPICS).allTopicNames().get().values()) {
            assertThat(topic.partitions().get(0).replicas()).hasSize(3);
            leaders.put(topic.name(), topic.partitions().get(0).leader().host());
        }
        for (Login login :
                List.of(
                        Login.ANONYMOUS,
                        Login.password("SCRAM-SHA-512", "alice"),
                        Login.password("SCRAM-SHA-512", "alice", "wrong"),
                        Login.password("SCRAM-SHA-512", "guest"),
                        Login.password("PLAIN", "alice"))) {
            assertThat(permissionsOnKq(login, leaders))
                    .as(login.name())
                    .isEqualTo(Probe.permissions(external(KAFKA, login)));
        }
    }

    /** Takes the result of an action on a topic from that topic's leader. */
    private Map<String, String> permissionsOnKq(Login login, Map<String, String> leaders)
            throws IOException {
        Map<String, String> all = new HashMap<>(Probe.permissions(external(KQ, login)));
        for (Map.Entry<String, String> leader : leaders.entrySet()) {
            Map<String, String> there = Probe.permissions(external(leader.getValue(), login));
            all.replaceAll((action, result) ->
                    action.endsWith(" " + leader.getKey())
                            ? there.getOrDefault(action, "rejected")
                            : result);
        }
        return all;
    }

    private static void produce(Map<String, Object> client, String value) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    /** Reads in the group {@code billing} unless the client names another, and commits. */
    private static List<String> consumeUntil(Map<String, Object> client, String last) {
        client.putIfAbsent("group.id", "billing");
        client.put("auto.offset.reset", "earliest");
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            eventually(
                    "the consumer has read " + last,
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(one -> values.add(one.value()));
                        return values.contains(last);
                    });
            consumer.commitSync();
        }
        return values;
    }
}
