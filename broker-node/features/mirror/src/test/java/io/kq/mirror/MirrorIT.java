package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorPartition.State;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.runtime.Clock;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node mirrors another. */
@Tag("slow")
class MirrorIT {

    @TempDir private static Path directory;

    private static KafkaCluster east;
    private static KafkaCluster west;
    private static Side source;
    private static Side target;
    private static KqAdmin eastAdmin;
    private static KqAdmin westAdmin;
    private static String registry;
    private static String westRegistry;

    @BeforeAll
    static void start() throws IOException {
        registry = "127.0.0.1:" + FreePorts.row(1);
        westRegistry = "127.0.0.1:" + FreePorts.row(1);
        east =
                Operator.startNodes(
                        directory.resolve("east"),
                        1,
                        directory,
                        "log.retention=30d",
                        objectStore("east"),
                        "remote.upload.interval=100ms",
                        "log.retention.check.interval.ms=1s",
                        "log.cleaner.backoff.ms=100",
                        "admin.listener=" + registry);
        west =
                Operator.startNodes(
                        directory.resolve("west"),
                        1,
                        directory,
                        objectStore("west"),
                        "log.cleaner.backoff.ms=100",
                        "admin.listener=" + westRegistry,
                        "remote.upload.interval=100ms",
                        "log.retention.check.interval.ms=1s");
        source = Side.of(east);
        target = Side.of(west);
        eastAdmin = Operator.connect(east);
        westAdmin = Operator.connect(west);
    }

    private static String objectStore(String name) throws IOException {
        return "remote.storage.url="
                + Files.createDirectory(directory.resolve(name + "-bucket")).toUri();
    }

    @AfterAll
    static void stop() {
        eastAdmin.close();
        westAdmin.close();
        source.close();
        target.close();
        west.close();
        east.close();
    }

    /** The topics whose names start with {@code t-NAME}, and their groups. */
    private static MirrorSelection only(String name) {
        return new MirrorSelection(
                List.of("t-" + name + ".*"),
                List.of(),
                List.of("t-.*"),
                List.of(),
                EnumSet.range(Part.ACLS, Part.USERS),
                false,
                0);
    }

    private static Operator mirror(String name) throws IOException {
        source.writeFile(directory, name);
        Operator operator = new Operator(westAdmin, name);
        assertThat(operator.create(only(name)).differences()).isEmpty();
        return operator;
    }

    private static NewSchema schema(String type) {
        return NewSchema.of(type, SchemaDefinition.of(SchemaType.AVRO, '"' + type + '"'));
    }

    @Test
    void everythingComesAlongAndContinuesAfterThePromotion() throws Exception {
        source.writeFile(
                directory, "old", "schema.registry.url=http://" + registry, "kq.copy.users=true");
        source.admin()
                .alterUserScramCredentials(
                        List.of(
                                new UserScramCredentialUpsertion(
                                        "alice",
                                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096),
                                        "secret")))
                .all()
                .get();
        SchemaRegistry schemas = westAdmin.schemas();
        SchemaVersion early = eastAdmin.schemas().register(schema("string")).join();
        Migration migration = new Migration(source, target, new Operator(westAdmin, "old"), true);
        migration.fill();
        migration.copy(
                new MirrorSelection(
                        List.of(), List.of("t-.*"), List.of(), List.of(), Set.of(), false, 0));
        assertThat(schemas.version(early.key(), false).join()).isEqualTo(early);
        assertThatThrownBy(() -> schemas.register(schema("long")).join())
                .hasMessageContaining("IMPORT");
        assertThat(westAdmin.exportMetadata().join().rules().credentials())
                .isNotEmpty()
                .isEqualTo(eastAdmin.exportMetadata().join().rules().credentials());
        assertThat(migration.operator().run(new MirrorCommand.Verify(List.of())).warnings())
                .anyMatch(line -> line.startsWith("User:app has no ACL to read schemas"));
        migration.follow();
        SchemaVersion late = eastAdmin.schemas().register(schema("int")).join();
        migration.promote();
        assertThat(schemas.version(late.key(), false).join()).isEqualTo(late);
        SchemaVersion own = schemas.register(schema("long")).join();
        assertThat(own.id()).isGreaterThan(late.id());
        moveBack(own);
    }

    private static void moveBack(SchemaVersion schema) throws Exception {
        target.write("emptied", "done", "waiting");
        target.admin()
                .alterShareGroupOffsets("movers", Map.of(Side.first("emptied"), 3L))
                .all()
                .get();
        target.writeFile(directory, "new", "schema.registry.url=http://" + westRegistry);
        Operator back = new Operator(eastAdmin, "new");
        back.run(
                new MirrorCommand.Create(
                        new MirrorSelection(
                                List.of("payments", "prices", "emptied"),
                                List.of(),
                                List.of(),
                                List.of(),
                                Set.of(),
                                false,
                                0),
                        true,
                        false,
                        false));
        assertThat(back.verify()).isEmpty();
        assertThat(source.admin().describeAcls(AclBindingFilter.ANY).values().get())
                .as("the fence, on the way back")
                .filteredOn(acl -> acl.entry().principal().equals("User:*"))
                .extracting(acl -> acl.pattern().name())
                .contains("orders")
                .doesNotContain("payments");
        assertThat(eastAdmin.schemas().version(schema.key(), false).join()).isEqualTo(schema);
        var queue =
                source.admin()
                        .listShareGroupOffsets(Map.of("movers", new ListShareGroupOffsetsSpec()));
        assertThat(queue.partitionsToOffsetInfo("movers").get().values())
                .extracting(at -> at.startOffset())
                .containsExactly(3L);
        SchemaVersion polled = westAdmin.schemas().register(schema("float")).join();
        eventually(
                "the background copies a schema",
                () ->
                        eastAdmin
                                .schemas()
                                .version(polled.key(), false)
                                .handle((found, failure) -> polled.equals(found))
                                .join());
        back.run(new MirrorCommand.Pause());
        SchemaVersion late = westAdmin.schemas().register(schema("bytes")).join();
        back.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT));
        assertThat(eastAdmin.schemas().register(schema("double")).join().id())
                .isGreaterThan(polled.id() + 1_000_000);
        eventually(
                "the id that the failover lacked arrives",
                () ->
                        eastAdmin
                                .schemas()
                                .schema(late.id())
                                .handle((found, failure) -> late.definition().equals(found))
                                .join());
        back.run(new MirrorCommand.Delete(false));
    }

    @Test
    void aQueueRepeatsNoJobThatItFinishedBehindAWaitingOne() throws Exception {
        source.create("t-jobs", Map.of());
        for (Side side : List.of(source, target)) {
            side.set(ConfigResource.Type.GROUP, "t-workers", "share.delivery.delay.ms", "0");
        }
        source.admin()
                .alterShareGroupOffsets("t-workers", Map.of(Side.first("t-jobs"), 0L))
                .all()
                .get();
        try (var producer = source.producer(Map.of())) {
            var waiting = Side.record("t-jobs", "waiting");
            waiting.headers()
                    .add(
                            DeliveryTime.HEADER,
                            DeliveryTime.format(
                                    Clock.system().epochMillis() + Duration.ofDays(3).toMillis()));
            producer.send(waiting).get();
        }
        source.write("t-jobs", "first");
        assertThat(work(source)).containsExactly("first");
        Operator operator = mirror("jobs");
        assertThat(operator.verify()).isEmpty();
        source.write("t-jobs", "second");
        assertThat(work(source)).containsExactly("second");
        source.write("t-jobs", "open");

        operator.run(new MirrorCommand.Promote(List.of(), false, Operator.TIMEOUT));

        assertThat(westAdmin.shareGroups().positions("t-workers").join().values())
                .containsExactly(new SharePosition(0, OffsetRanges.of(1, 3)));
        assertThat(work(target)).containsExactly("open");
        operator.run(new MirrorCommand.Delete(true));
    }

    /** Accepts the next jobs of t-jobs. */
    private static List<String> work(Side side) {
        List<String> jobs = new ArrayList<>();
        try (var worker =
                new KafkaShareConsumer<>(
                        side.with(Map.of("group.id", "t-workers", "fetch.max.wait.ms", 50)),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            worker.subscribe(List.of("t-jobs"));
            eventually(
                    "a job",
                    () -> {
                        worker.poll(Duration.ofMillis(50)).forEach(job -> jobs.add(job.value()));
                        return !jobs.isEmpty();
                    });
            worker.commitSync();
        }
        return jobs;
    }

    @Test
    void aRecreatedTopicStopsAloneAndKeepsItsRecordsUntilAResync() throws Exception {
        source.create("t-stop", Map.of());
        source.create("t-stop-not", Map.of());
        source.write("t-stop", "old");
        Operator operator = mirror("stop");
        operator.awaitEnd("t-stop", 1);

        source.admin().deleteTopics(List.of("t-stop")).all().get();
        source.create("t-stop", Map.of());
        source.write("t-stop", "new", "newer");
        source.write("t-stop-not", "goes on");
        assertThat(operator.await("t-stop", one -> one.state() == State.STOPPED).detail())
                .contains("recreated");
        operator.awaitEnd("t-stop-not", 1);
        operator.awaitFinding("mirror_stopped");
        assertThat(target.values("t-stop")).containsExactly("old");
        assertThatThrownBy(() -> operator.promote(false)).hasMessageContaining("recreated");

        operator.run(new MirrorCommand.Resync(List.of("t-stop")));
        assertThat(operator.verify()).isEmpty();
        assertThat(target.values("t-stop")).containsExactly("new", "newer");
        assertThatThrownBy(() -> operator.run(new MirrorCommand.Delete(false)))
                .hasMessageContaining("2 read-only");
        operator.run(new MirrorCommand.Delete(true));
        assertThat(target.admin().listTopics().names().get()).doesNotContain("t-stop");
    }

    @Test
    void aFailoverAbortsOpenTransactionsAndTheWayBackKeepsAnUncopiedTail() throws Exception {
        source.create("t-dr", Map.of());
        source.create("t-dr-open", Map.of());
        source.write("t-dr", "before");
        source.commit("t-readers", "t-dr", 1);
        Operator operator = mirror("dr");
        assertThat(operator.verify()).isEmpty();
        try (KafkaProducer<String, String> refused = target.transactional("refused")) {
            assertThatThrownBy(() -> refused.send(Side.record("t-dr", "local")).get())
                    .hasMessageContaining("read-only");
            refused.abortTransaction();
        }
        // Returns only when the abort has completed, without a marker in the copy.
        target.transactional("refused").close(Duration.ZERO);
        try (KafkaProducer<String, String> open = source.transactional("open")) {
            open.send(Side.record("t-dr-open", "undecided")).get();
            operator.awaitEnd("t-dr-open", 1);
            Files.delete(directory.resolve("dr.properties"));
            MirrorTask result =
                    operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT));
            assertThat(result.partitions())
                    .extracting(MirrorPartition::detail)
                    .containsExactly("", "Aborted the open transaction(s) at offset(s) [0].");
            assertThat(
                            operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT))
                                    .partitions())
                    .as("a repetition")
                    .isEqualTo(result.partitions());
            open.commitTransaction();
        }
        target.write("t-dr", "after");
        target.write("t-dr-open", "after");
        target.commit("t-readers", "t-dr", 2);
        assertThat(target.values("t-dr-open")).containsExactly("after");
        // The source has committed the transaction that the failover aborted here.
        operator.run(new MirrorCommand.Delete(false, true));

        source.writeFile(directory, "dr");
        assertThatThrownBy(() ->
                        operator.run(new MirrorCommand.Create(only("dr"), true, false, false)))
                .hasMessageContaining("would become read-only here");
        assertThatThrownBy(operator::describe).hasMessageContaining("does not exist");

        eventually("the commit is complete", () -> source.end("t-dr-open") == 2);
        target.writeFile(directory, "back");
        Operator back = new Operator(eastAdmin, "back");
        assertThat(back.run(new MirrorCommand.Create(only("dr"), true, false, false)).differences())
                .isEmpty();
        back.awaitEnd("t-dr", 2);
        assertThat(back.await("t-dr-open", one -> one.state() == State.STOPPED).detail())
                .contains("another record at offset 1");
        assertThat(source.values("t-dr-open")).containsExactly("undecided");
        back.run(new MirrorCommand.Resync(List.of("t-dr-open")));
        back.awaitEnd("t-dr-open", 3);
        assertThat(source.values("t-dr-open")).containsExactly("after");
        back.run(new MirrorCommand.Promote(List.of("t-dr"), false, Operator.TIMEOUT));
        source.write("t-dr", "back");
        assertThat(source.values("t-dr")).containsExactly("before", "after", "back");
        assertThat(source.committed("t-readers", "t-dr")).isEqualTo(2);
        assertThat(
                        operator.run(new MirrorCommand.Create(only("dr"), true, false, true))
                                .differences())
                .as("now the other cluster is the former source")
                .isEmpty();
        back.run(new MirrorCommand.Delete(true));
    }

    @Test
    void aCommitWithTheFetchedLeaderEpochIsAClients() throws Exception {
        source.create("t-echo", Map.of());
        source.write("t-echo", "a", "b", "c");
        List<String> groups = List.of("t-plain", "t-transactional", "t-late");
        for (String group : groups) {
            source.commit(group, "t-echo", 1);
        }
        Operator operator = mirror("echo");
        assertThat(operator.verify()).isEmpty();
        var partition = Side.first("t-echo");
        try (var plain = target.consumer(Map.of("group.id", "t-plain"));
                var other = target.consumer(Map.of("group.id", "t-transactional"));
                var producer = target.transactional("echo")) {
            var epoch =
                    requireNonNull(plain.committed(Set.of(partition)).get(partition)).leaderEpoch();
            var echoed = Map.of(partition, new OffsetAndMetadata(1, epoch, "at 1"));
            plain.commitSync(echoed);
            producer.sendOffsetsToTransaction(echoed, other.groupMetadata());
            producer.commitTransaction();
        }
        operator.promote(false);

        for (String group : groups) {
            source.commit(group, "t-echo", 2);
        }
        assertThat(operator.verify()).isEmpty();
        assertThat(target.committed("t-late", "t-echo")).isEqualTo(2);
        assertThat(target.committed("t-plain", "t-echo")).isOne();
        assertThat(target.committed("t-transactional", "t-echo")).isOne();
        operator.run(new MirrorCommand.Delete(false));
    }

    @Test
    void aCopyCompactsOnlyWhatItsSourceMayCompact() throws Exception {
        source.create(
                "t-policy",
                Map.of(
                        "segment.ms",
                        "1",
                        "max.compaction.lag.ms",
                        "1",
                        "min.cleanable.dirty.ratio",
                        "0.01"));
        source.write("t-policy", "a1", "a2");
        Operator operator = mirror("policy");
        operator.awaitEnd("t-policy", 2);
        source.set(ConfigResource.Type.TOPIC, "t-policy", "cleanup.policy", "compact");
        eventually("the copy is compacted", () -> target.values("t-policy").equals(List.of("a2")));

        source.set(ConfigResource.Type.TOPIC, "t-policy", "cleanup.policy", "delete");
        source.write("t-policy", "b1", "b2");
        operator.awaitEnd("t-policy", 4);
        eventually(
                "the policy arrives",
                () ->
                        target.config(ConfigResource.Type.TOPIC, "t-policy", "cleanup.policy")
                                .equals("delete"));
        assertThat(target.values("t-policy")).containsExactly("a2", "b1", "b2");
        operator.run(new MirrorCommand.Delete(true));
    }

    @Test
    void aFailoverWithoutItsSourceDeletesNothingUntilTheOperatorResumes() throws Exception {
        Map<String, String> expiring = Map.of("segment.ms", "1", "retention.ms", "1");
        Map<String, String> tiered = new HashMap<>(expiring);
        tiered.put("remote.storage.enable", "true");
        Map<String, String> compacted =
                Map.of(
                        "segment.ms", "1",
                        "cleanup.policy", "compact",
                        "max.compaction.lag.ms", "1",
                        "min.cleanable.dirty.ratio", "0.01");
        Map<String, Map<String, String>> held =
                Map.of("t-hold-plain", expiring, "t-hold-tier", tiered, "t-hold-keys", compacted);
        for (var topic : held.entrySet()) {
            source.create(topic.getKey(), topic.getValue());
            source.create(topic.getKey() + "-freed", topic.getValue());
        }
        Operator operator = mirror("hold");
        Files.delete(directory.resolve("hold.properties"));
        eventually("the source is out of reach", () -> !operator.describe().problems().isEmpty());
        operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT));

        // A twin that is not held shows that the cleanup has had its turn.
        for (String topic : held.keySet()) {
            String twin = topic + "-freed";
            target.set(ConfigResource.Type.TOPIC, twin, "delete.retention.ms", "1000");
            target.write(topic, "a1", "a2");
            target.write(twin, "a1", "a2");
        }
        for (String topic : held.keySet()) {
            awaitCleanup(topic + "-freed");
        }
        for (String topic : held.keySet()) {
            assertThat(target.values(topic)).as(topic).containsExactly("a1", "a2");
        }

        operator.resume();
        for (String topic : held.keySet()) {
            awaitCleanup(topic);
        }
        operator.run(new MirrorCommand.Delete(false));
    }

    private static void awaitCleanup(String topic) {
        eventually(topic + " is cleaned up", () -> !target.values(topic).contains("a1"));
    }

    @Test
    void aStandbyIsACopyAgainAfterADrill() throws Exception {
        source.create("t-standby", Map.of());
        source.write("t-standby", "before");
        Operator operator = mirror("standby");
        operator.awaitEnd("t-standby", 1);
        operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT));
        operator.run(new MirrorCommand.Delete(false));
        source.write("t-standby", "during");

        operator.run(new MirrorCommand.Create(only("standby"), true, true, false));
        operator.awaitEnd("t-standby", 2);
        assertThat(target.values("t-standby")).containsExactly("before", "during");
        operator.run(new MirrorCommand.Delete(true));
    }

    @Test
    void aTieredTopicIsReadFromItsStoreAndTieredAgain() throws Exception {
        source.create(
                "t-tier",
                Map.of(
                        "remote.storage.enable",
                        "true",
                        "segment.bytes",
                        "4096",
                        "local.retention.bytes",
                        "1"));
        for (String letter : List.of("a", "b", "c", "d")) {
            source.write(Map.of(), "t-tier", letter.repeat(3000));
        }
        source.deleteBefore("t-tier", 1);
        eventually(
                "the source's disk has only the last record",
                () -> source.offset("t-tier", OffsetSpec.earliestLocal()) >= 3);

        Operator operator = mirror("tier");
        eventually(
                "so has the copy's",
                () -> target.offset("t-tier", OffsetSpec.earliestLocal()) >= 3);
        assertThat(operator.verify()).isEmpty();
        source.deleteBefore("t-tier", 2);
        eventually(
                "the log start is followed",
                () -> target.offset("t-tier", OffsetSpec.earliest()) == 2);
        assertThat(target.contents("t-tier")).isEqualTo(source.contents("t-tier"));
        operator.run(new MirrorCommand.Delete(true));
    }

    @Test
    void deletedRecordsCanBeKeptAndThoseNeverCopiedAreReported() throws Exception {
        source.create("t-keep", Map.of());
        source.write("t-keep", "kept");
        source.writeFile(directory, "keep");
        Operator operator = new Operator(westAdmin, "keep");
        operator.create(
                new MirrorSelection(
                        List.of("t-keep"),
                        List.of(),
                        List.of(),
                        List.of(".*"),
                        EnumSet.range(Part.ACLS, Part.USERS),
                        true,
                        1 << 20));
        operator.awaitEnd("t-keep", 1);

        operator.run(new MirrorCommand.Pause());
        source.write("t-keep", "missed");
        source.write("t-keep", "later");
        source.deleteBefore("t-keep", 2);
        operator.resume();
        operator.awaitEnd("t-keep", 3);
        eventually(
                "the gap is reported",
                () -> operator.describe().problems().toString().contains("offsets 1 to 1"));
        assertThat(target.values("t-keep")).containsExactly("kept", "later");
        operator.run(new MirrorCommand.Delete(true));
    }

    @Test
    void aCopiedDeadLetterTopicDoesNotGetTheNodesRights() throws Exception {
        String key = "errors.deadletterqueue.topic.name";
        source.set(ConfigResource.Type.GROUP, "t-jobs", key, "dlq.jobs");
        Operator operator = mirror("letters");
        MirrorCommand verify = new MirrorCommand.Verify(List.of());

        assertThat(target.config(ConfigResource.Type.GROUP, "t-jobs", key)).isEqualTo("dlq.jobs");
        assertThat(operator.run(verify).warnings())
                .anyMatch(line -> line.contains("User:kq-mirror"));
        target.set(ConfigResource.Type.GROUP, "t-jobs", key, "dlq.jobs");
        assertThat(operator.run(verify).warnings()).isEmpty();
        operator.run(new MirrorCommand.Delete(false));
    }

    @Test
    void mistakesAreNamedAndChangeNothing() throws Exception {
        Operator operator = new Operator(westAdmin, "wrong");
        assertThatThrownBy(operator::describe).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> operator.create(only("wrong")))
                .hasMessageContaining("wrong.properties");
        assertThatThrownBy(() -> new Operator(westAdmin, "../wrong").create(only("wrong")))
                .hasMessageContaining("name must be");
        target.writeFile(directory, "wrong");
        assertThatThrownBy(() -> operator.create(only("wrong")))
                .hasMessageContaining("this cluster itself");
        source.writeFile(
                directory,
                "wrong",
                "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=PLAIN",
                "sasl.jaas.config=a.Module required password=top hunter2;");
        assertThatThrownBy(() -> operator.create(only("wrong")))
                .hasMessageContaining("sasl.jaas.config")
                .hasMessageNotContaining("hunter2");
        source.writeFile(directory, "wrong");
        assertThatThrownBy(() -> operator.create(MirrorSelection.ofTopics("*")))
                .hasMessageContaining("not a regular expression");

        source.create("t-wrong", Map.of());
        target.create("t-wrong", Map.of());
        assertThat(operator.create(only("wrong")).differences())
                .singleElement()
                .asString()
                .contains("exists here");
        assertThatThrownBy(() -> operator.create(only("wrong")))
                .hasMessageContaining("already exists");
        operator.awaitFinding("mirror_failing");
        assertThat(operator.verify()).isNotEmpty();
        assertThat(operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT)).warnings())
                .anyMatch(line -> line.startsWith("Topic 't-wrong' has partitions without a copy"));
        operator.run(new MirrorCommand.Delete(true));
        target.write("t-wrong", "still this cluster's");
    }
}
