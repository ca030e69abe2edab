package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.mirror.source.FakeBroker;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node mirrors another through a link that fails. {@code system-tests/mirror.sh} runs this. */
class FaultyLinkScenario {

    /** By topic, how long the source takes to read it. A fetch that waits less gets no records. */
    private static final Map<Uuid, Integer> READ_MILLIS = new ConcurrentHashMap<>();

    @TempDir private static Path directory;

    private static KafkaCluster east;
    private static KafkaCluster west;
    private static Side source;
    private static Side target;
    private static KqAdmin admin;
    private static FakeBroker link;
    private static volatile boolean cut;

    @BeforeAll
    static void start() throws IOException {
        east = Operator.startNodes(directory.resolve("east"), 1, directory);
        west = Operator.startNodes(directory.resolve("west"), 1, directory);
        source = Side.of(east);
        target = Side.of(west);
        admin = Operator.connect(west);
        link = new FakeBroker(FaultyLinkScenario::forward);
    }

    @AfterAll
    static void stop() throws IOException {
        admin.close();
        source.close();
        target.close();
        west.close();
        link.close();
        east.close();
    }

    private static Optional<ApiMessage> forward(RequestHeader header, AbstractRequest request)
            throws IOException {
        ApiMessage response =
                FakeBroker.forward(Utils.getPort(east.bootstrapServers()), header, request);
        if (cut) {
            throw new IOException("The link is cut.");
        }
        if (response instanceof MetadataResponseData metadata) {
            metadata.brokers().forEach(broker -> broker.setPort(link.port()));
        } else if (response instanceof FetchResponseData fetched) {
            fetched.responses().stream()
                    .filter(topic ->
                            READ_MILLIS.getOrDefault(topic.topicId(), 0)
                                    > ((FetchRequest) request).maxWait())
                    .forEach(topic -> topic.partitions().get(0).setRecords(MemoryRecords.EMPTY));
        }
        return Optional.of(response);
    }

    private static void writeFile(String mirror, String more) throws IOException {
        Files.writeString(
                directory.resolve(mirror + ".properties"),
                "bootstrap.servers=127.0.0.1:" + link.port() + "\n" + more);
    }

    private static Operator mirror(String name) throws IOException {
        writeFile(name, "");
        Operator operator = new Operator(admin, name);
        operator.create(MirrorSelection.ofTopics(name + ".*"));
        return operator;
    }

    private static void createSlow(String topic, int readMillis) throws Exception {
        READ_MILLIS.put(
                source.admin()
                        .createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .topicId(topic)
                        .get(),
                readMillis);
        source.write(topic, "old");
    }

    @Test
    void aSlowTierIsCopiedAndOneThatIsTooSlowIsReported() throws Exception {
        createSlow("tier-slow", 2_000);
        createSlow("tier-stuck", 20_000);
        Operator operator = mirror("tier");
        operator.awaitEnd("tier-slow", 1);
        eventually(
                "the stall is reported",
                Duration.ofMinutes(2),
                () -> operator.describe().toString().contains("raise fetch.max.wait.ms"));
        operator.awaitFinding("does not copy 1 partition(s)");

        writeFile("tier", "fetch.max.wait.ms=20000");
        operator.awaitEnd("tier-stuck", 1);
        assertThat(operator.verify()).isEmpty();
        operator.run(new MirrorCommand.Delete(true));
    }

    @Test
    void aCopyHealsAfterAPurgeHasPassedItsOpenTransactions() throws Exception {
        source.create("purged", Map.of());
        Operator operator = mirror("purged");
        try (KafkaProducer<String, String> ends = source.transactional("ends");
                KafkaProducer<String, String> commits = source.transactional("commits");
                KafkaProducer<String, String> aborts = source.transactional("aborts")) {
            for (var producer : List.of(ends, commits, aborts)) {
                producer.send(Side.record("purged", "copied")).get();
            }
            operator.awaitEnd("purged", 3);
            cut = true;
            ends.commitTransaction();
            source.write("purged", "missed", "missed", "missed");
            eventually("the marker is written", () -> source.end("purged") == 7);
            commits.send(Side.record("purged", "committed")).get();
            aborts.send(Side.record("purged", "aborted")).get();
            source.deleteBefore("purged", 7);
            cut = false;
            assertThat(operator.await("purged", one -> one.endOffset() == 9).stableOffset())
                    .isEqualTo(7);
            commits.commitTransaction();
            aborts.abortTransaction();
        }
        operator.awaitEnd("purged", 11);
        assertThat(operator.verify()).isEmpty();
        assertThat(target.values("purged")).containsExactly("committed");
        assertThat(target.contents("purged")).isEqualTo(source.contents("purged"));
        operator.run(new MirrorCommand.Delete(true));
    }

    @Test
    void aFailoverNamesStatefulGroupsAndHealthReportsAPauseAndLateWrites() throws Exception {
        source.create("count-input", Map.of());
        source.create("count-sums-changelog", Map.of());
        source.write("count-input", "a");
        source.commit("count", "count-input", 1);
        source.commit("billing", "count-input", 1);
        Operator operator = mirror("count");
        assertThat(operator.verify()).isEmpty();
        operator.run(new MirrorCommand.Pause());
        operator.awaitFinding("'count' is paused");

        assertThat(operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT)).warnings())
                .anyMatch(line ->
                        line.matches("The state of group 'count' .* count-sums-changelog\\."))
                .anyMatch(line -> line.endsWith("state changes: billing."));
        source.write("count-input", "late");
        operator.awaitFinding("'count' has 1 partition(s) with later records");
        assertThat(operator.run(new MirrorCommand.Delete(false, true)).warnings())
                .containsExactly("Only the source has the records of count-input-0 from offset 1.");
    }

    @Test
    void aTopicThatGetsRecordsAfterThePromotionIsReportedAndKeepsTheMirror() throws Exception {
        source.create("moved", Map.of());
        Operator operator = mirror("moved");
        operator.promote(false);
        source.create("moved-empty", Map.of());
        source.create("moved-late", Map.of());
        source.write("moved-late", "a");

        operator.awaitFinding("'moved' has 1 partition(s) with later records");
        assertThatThrownBy(() -> operator.run(new MirrorCommand.Delete(false)))
                .hasMessageContaining("--topic moved-late --partition 0 --offset 0");
        operator.run(new MirrorCommand.Delete(false, true));
    }

    @Test
    void theTailOfAFormerSourceStartsWithATransactionThatTheFailoverAborted() throws Exception {
        source.create("tail", Map.of());
        source.write("tail", "a", "b");
        Operator operator = mirror("tail");
        try (KafkaProducer<String, String> open = source.transactional("open")) {
            open.send(Side.record("tail", "undecided")).get();
            source.write("tail", Collections.nCopies(2_000, "copied").toArray(String[]::new));
            operator.awaitEnd("tail", 2_003);
            operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT));
            operator.run(new MirrorCommand.Delete(false));
            open.commitTransaction();
        }
        source.write("tail", "lost");
        eventually("the marker is written", () -> source.end("tail") == 2_005);
        target.write("tail", "new", "newer");

        target.writeFile(directory, "back");
        try (KqAdmin former = Operator.connect(east)) {
            Operator back = new Operator(former, "back");
            back.run(
                    new MirrorCommand.Create(MirrorSelection.ofTopics("tail"), true, false, false));
            assertThat(back.awaitStop("tail"))
                    .contains("another record at offset 2003", "records from offset 2 may");
            back.run(new MirrorCommand.Delete(true));
        }
    }

    @Test
    void aSourceThatHasLostItsControllerIsNotPromotedFrom() throws Exception {
        try (KafkaCluster north = KafkaCluster.start(directory.resolve("north"), 3);
                Side side = Side.of(north)) {
            side.admin()
                    .createTopics(List.of(new NewTopic("headless", Map.of(0, List.of(0)))))
                    .all()
                    .get();
            side.write("headless", "a");
            side.writeFile(directory, "headless", "request.timeout.ms=3000");
            Operator operator = new Operator(admin, "headless");
            operator.create(MirrorSelection.ofTopics("headless"));
            operator.awaitEnd("headless", 1);
            assertThat(operator.verify()).noneMatch(line -> line.contains("controller"));

            north.stopWithoutDraining(List.of(1, 2));

            eventually(
                    "the sync reports it",
                    Duration.ofMinutes(1),
                    () -> operator.describe().problems().toString().contains("its controller"));
            assertThatThrownBy(() ->
                            operator.run(
                                    new MirrorCommand.Promote(
                                            List.of(), false, Duration.ofSeconds(1))))
                    .hasMessageContaining("does not reach its controller");
            operator.run(new MirrorCommand.Delete(true));
        }
    }
}
