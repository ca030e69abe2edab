package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.log.inspection.LogInspection;
import io.kq.log.inspection.SegmentOnDisk;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.Clock;
import io.kq.runtime.NodeWatch;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import io.kq.runtime.heap.MemoryPlan;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The volumes of {@code metadata.dir} go back in time, and the data directories do not. */
class MetadataRollbackIT {
    private static final String REFUSED = "METADATA_ROLLED_BACK";

    @TempDir private Path directory;

    @SuppressWarnings("NullAway.Init") // each test starts its own
    private KafkaCluster cluster;

    private int swaps;

    private void start(int nodeCount, int voterCount) {
        cluster =
                KafkaCluster.start(
                        directory,
                        nodeCount,
                        voterCount,
                        id -> List.of("metadata.dir=" + metadata(id)));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aNodeRefusesUntilTheNewerMetadataIsBackOrTheClusterIsRestored() throws Exception {
        start(1, 1);
        create("old", 0);
        cluster.stopNode(0);
        Path snapshot = copy(metadata(0), directory.resolve("snapshot"));
        cluster.startNode(0);
        create("young", 0);
        assertThat(append("old")).isEqualTo(1);
        cluster.stopNode(0);

        Path newer = replaceMetadata(0, snapshot);
        assertThat(refusals(0)).containsExactly(REFUSED);
        assertThat(refusals(0)).containsExactly(REFUSED);
        replaceMetadata(0, newer);
        cluster.startNode(0);
        assertThat(append("young")).isEqualTo(1);
        cluster.stopNode(0);

        replaceMetadata(0, snapshot);
        assertThat(refusals(0)).containsExactly(REFUSED);
        restore(0);
        cluster.startNode(0);
        assertThat(append("old")).isEqualTo(2);
        assertThat(logs(0, "young")).singleElement().asString().endsWith(".kept");
    }

    /** No topic changes after the snapshot, and the node stops at once. */
    @Test
    void theOnlyVoterRefusesIfOnlyItsTransactionsAreOlder() throws Exception {
        rollBackTransactions();

        assertThat(refusals(0)).containsExactly(REFUSED);
        assertThat(refusals(0)).containsExactly(REFUSED);
        restore(0);
        cluster.startNode(0);

        commit("third");
        assertThat(consumeValues("old", 7)).containsExactly("old", "first", "second", "third");
    }

    @Test
    void anAllowedRollbackOfTheOnlyVoterIsNotRefusedAtTheNextStart() throws Exception {
        rollBackTransactions();

        cluster.startNode(0, List.of("metadata.allow.rollback=true"));
        cluster.stopNode(0);

        assertThat(refusals(0)).containsExactly("started");
    }

    @Test
    void movingOlderMetadataIntoTheDataDirectoryDoesNotHideIt() throws Exception {
        rollBackTransactions();

        assertThatThrownBy(() -> cluster.startNode(0, List.of("metadata.dir=")))
                .hasStackTraceContaining("which the quorum has lost");
    }

    private void rollBackTransactions() throws Exception {
        start(1, 1);
        create("old", 0);
        commit("first");
        Path snapshot = directory.resolve("snapshot");
        // The running node replaces files, so a copy can miss one that it has just listed.
        eventually(
                "a whole copy",
                () -> {
                    Path attempt = Files.createTempDirectory(directory, "copy").resolve("metadata");
                    return Files.exists(Files.move(copy(metadata(0), attempt), snapshot));
                });
        commit("second");
        cluster.stopNode(0);
        replaceMetadata(0, snapshot);
    }

    private void commit(String value) throws Exception {
        try (var producer = cluster.producer(Map.of("transactional.id", "checkout"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("old", value.getBytes(UTF_8))).get();
            producer.commitTransaction();
        }
    }

    @Test
    void threeVotersRefuseAndKeepEveryReplica() throws Exception {
        List<Integer> all = List.of(0, 1, 2);
        start(3, 3);
        create("old", 0, 1, 2);
        cluster.stopWithoutDraining(all);
        for (int id : all) {
            copy(metadata(id), directory.resolve("snapshot-" + id));
        }
        cluster.startNodes(all);
        create("young", 0, 1, 2);
        assertThat(append("old")).isEqualTo(1);
        cluster.stopWithoutDraining(all);
        for (int id : all) {
            replaceMetadata(id, directory.resolve("snapshot-" + id));
        }

        assertThat(refusals(0, 1, 2)).hasSizeGreaterThan(1).containsOnly(REFUSED);

        restore(0, 1, 2);
        cluster.startNodes(all);
        assertThat(append("old")).isEqualTo(2);
        for (int id : all) {
            assertThat(logs(id, "young")).singleElement().asString().endsWith(".kept");
        }
    }

    @Test
    void aBrokerDeletesWhatWasRemovedWhileItWasDownAndSetsAsideWhatWasLost() throws Exception {
        start(2, 1);
        create("deleted", 1);
        create("moved", 0, 1);
        cluster.stopWithoutDraining(List.of(1));
        try (Admin admin = cluster.admin()) {
            admin.deleteTopics(List.of("deleted")).all().get();
            admin.alterPartitionReassignments(
                            Map.of(
                                    new TopicPartition("moved", 0),
                                    Optional.of(new NewPartitionReassignment(List.of(0)))))
                    .all()
                    .get();
            eventually(
                    "moved",
                    () -> admin.listPartitionReassignments().reassignments().get().isEmpty());
        }
        cluster.stopNode(0);
        Path snapshot = copy(metadata(0), directory.resolve("snapshot"));
        Path voterData = copy(cluster.dataDirectory(0), directory.resolve("voter-data"));
        cluster.startNodes(List.of(0, 1));
        eventually("the disk is freed", () -> logs(1, "").isEmpty());

        create("young", 1);
        cluster.stopWithoutDraining(List.of(0, 1));
        replaceMetadata(0, snapshot);
        replace(cluster.dataDirectory(0), voterData);
        cluster.startNode(0);
        assertThat(refusals(1)).containsExactly(REFUSED);

        cluster.startNode(1, List.of("metadata.allow.rollback=true"));
        eventually("reported", () -> findings().contains("stray_logs"));
        eventually("set aside", () -> logs(1, "young").get(0).toString().endsWith(".stray"));
        Path stray = logs(1, "young").get(0);
        assertThat(Files.readAllBytes(stray.resolve("00000000000000000000.log")))
                .containsSequence("young".getBytes(UTF_8));
        Files.move(stray, directory.resolve("removed"));
        eventually("no longer reported", () -> !findings().contains("stray_logs"));
    }

    /** The later uploads use the offsets that a write would get, and a restore prefers them. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "false, false"})
    void aPartitionThatIsOlderThanItsUploadsTakesNoWritesUntilTheOperatorChooses(
            boolean tiered, boolean keepsLater) throws Exception {
        rollBackAllVolumesBehindUploads(tiered ? Storage.TIERED : Storage.BACKED_UP, 1, 2);
        cluster.startNode(0);

        assertThat(acceptsWrite()).isFalse();
        eventually(
                "reported",
                () ->
                        findings()
                                .containsAll(
                                        List.of("remote_storage_failing", "backup_set_aside")));

        if (keepsLater) {
            cluster.stopNode(0);
            restore(0);
            cluster.startNode(0);
        } else {
            setForAllBrokers("remote.backup.enable", "false");
        }
        assertThat(append("old")).isEqualTo(keepsLater ? 3 : 1);
        eventually("no longer reported", () -> !findings().contains("remote_storage_failing"));
    }

    /** The unchecked writes get the later uploads' offsets, and can get their leader epoch too. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"TIERED, 1, 1", "BACKED_UP, 3, 3", "COMPACTED, 1, 5"})
    void writesDuringAnOutageOfTheStoreAreSetAsideOnlyIfTheRestoreNamesTheirTopic(
            Storage storage, int nodeCount, int writeCount) throws Exception {
        rollBackAllVolumesBehindUploads(storage, nodeCount, 2);
        List<Integer> all = IntStream.range(0, nodeCount).boxed().toList();
        Path store = directory.resolve("store");
        Path away = Files.move(store, directory.resolve("unmounted"));
        cluster.startNodes(all);
        for (int i = 1; i <= writeCount; i++) {
            assertThat(append("old", "outage " + i)).isEqualTo(i);
        }
        for (int id : all) {
            Path log = logs(id, "old").get(0);
            eventually("replicated", () -> valuesIn(log).contains("outage " + writeCount));
            if (storage == Storage.COMPACTED) {
                eventually(
                        "no batch is left at the uploads' offsets",
                        () -> !valuesIn(log).contains("outage 2"));
            }
        }
        Files.move(away, store);
        eventually("the store has responded", () -> findings().contains("backup_set_aside"));
        eventually("writes stop", () -> !acceptsWrite());

        cluster.stopWithoutDraining(all);
        String file = directory.resolve("last.backup").toString();
        command(0, "server", "backup", file);
        for (int id : all) {
            String restore = "server restore " + file + " --execute --force";
            for (String refused : List.of(restore, restore + " --set-aside another")) {
                assertThatThrownBy(() -> command(id, refused.split(" ")))
                        .isInstanceOfSatisfying(
                                StartRefusedException.class,
                                e -> assertThat(e.reason()).isEqualTo("LOGS_DIVERGED"));
            }
            command(id, (restore + " --set-aside old").split(" "));
            assertThat(valuesIn(logs(id, "old").get(0))).contains("outage " + writeCount);
        }
        cluster.startNodes(all);

        assertThat(append("old")).isEqualTo(3);
        assertThat(consumeValues("old", 4)).endsWith("later 1", "later 2", "old");
    }

    /** The backup is as old as the snapshots above, but the disks have seen the later uploads. */
    @Tag("slow")
    @Test
    void anOrdinaryRestartDuringAnOutageLeavesNothingToSetAside() throws Exception {
        startWithStore(Storage.BACKED_UP, 1);
        appendAndAwaitUpload("first");
        cluster.stopNode(0);
        String file = directory.resolve("old.backup").toString();
        command(0, "server", "backup", file);
        Path store = directory.resolve("store");
        Path away = Files.move(store, directory.resolve("unmounted"));
        cluster.startNode(0);
        append("old", "outage");
        Files.move(away, store);
        appendAndAwaitUpload("later 1");
        appendAndAwaitUpload("later 2");
        cluster.stopNode(0);

        Files.move(cluster.dataDirectory(0).resolve("raft"), directory.resolve("lost"));
        command(0, "server", "restore", file, "--execute", "--force");

        assertThat(logs(0, "old")).singleElement().asString().doesNotEndWith(".kept");
    }

    /** It looks like the leftover of a leader that crashed, so the partition carries on. */
    @Tag("slow")
    @Test
    void aSingleLaterUploadIsSetAsideAndReported() throws Exception {
        rollBackAllVolumesBehindUploads(Storage.TIERED, 1, 1);
        Path store = directory.resolve("store");
        byte[] later = Files.readAllBytes(objectsAtOffsetOne(store.resolve("topics")).get(0));

        cluster.startNode(0);
        appendAndAwaitUpload("new");

        List<Path> copies = objectsAtOffsetOne(store.resolve("set-aside"));
        assertThat(copies).singleElement().satisfies(c -> assertThat(c).hasBinaryContent(later));
        Path download = directory.resolve("download").resolve(logs(0, "old").get(0).getFileName());
        Files.copy(
                copies.get(0),
                Files.createDirectories(download).resolve("00000000000000000001.log"));
        assertThat(valuesIn(download)).containsExactly("later 1");
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()))) {
            eventually(
                    "reported",
                    () -> admin.healthReport().join().toString().contains("set-aside/uploads/"));
        }
    }

    private static List<Path> objectsAtOffsetOne(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.getFileName().toString().matches("0+1-.*batches"))
                    .toList();
        }
    }

    private boolean acceptsWrite() {
        try (var producer =
                cluster.producer(
                        Map.of("request.timeout.ms", 1_000, "delivery.timeout.ms", 1_500))) {
            producer.send(new ProducerRecord<>("old", new byte[1], new byte[1])).get();
            return true;
        } catch (ExecutionException | InterruptedException e) {
            assertThat(e).hasCauseInstanceOf(RetriableException.class);
            return false;
        }
    }

    /** How the topic {@code old} uses the object store. */
    enum Storage {
        TIERED,
        BACKED_UP,
        COMPACTED;

        Map<String, String> configs() {
            return switch (this) {
                case TIERED -> Map.of("remote.storage.enable", "true");
                case BACKED_UP -> Map.of();
                case COMPACTED ->
                        Map.of(
                                "cleanup.policy", "compact",
                                "segment.ms", "1",
                                "min.cleanable.dirty.ratio", "0");
            };
        }
    }

    private void startWithStore(Storage storage, int nodeCount) throws Exception {
        cluster =
                KafkaCluster.start(
                        directory,
                        nodeCount,
                        "remote.storage.url="
                                + Files.createDirectories(directory.resolve("store")).toUri(),
                        "remote.backup.enable=true",
                        "remote.backup.interval=500ms",
                        "remote.backup.compaction.wait=5s",
                        "log.cleaner.backoff.ms=200",
                        "remote.upload.interval=100ms");
        try (Admin admin = cluster.admin()) {
            NewTopic topic = new NewTopic("old", 1, (short) nodeCount).configs(storage.configs());
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    /** The volumes have one record of {@code old}, and the object store has later ones too. */
    private void rollBackAllVolumesBehindUploads(Storage storage, int nodeCount, int laterCount)
            throws Exception {
        List<Integer> all = IntStream.range(0, nodeCount).boxed().toList();
        startWithStore(storage, nodeCount);
        appendAndAwaitUpload("first");
        awaitMetadataBackup();
        cluster.stopWithoutDraining(all);
        for (int id : all) {
            copy(cluster.dataDirectory(id), directory.resolve("snapshot-" + id));
        }

        cluster.startNodes(all);
        for (int i = 1; i <= laterCount; i++) {
            appendAndAwaitUpload("later " + i);
        }
        awaitMetadataBackup();
        cluster.stopWithoutDraining(all);
        for (int id : all) {
            replace(cluster.dataDirectory(id), directory.resolve("snapshot-" + id));
        }
    }

    /**
     * Waits until the backups' position has the current metadata. The next backup is not enough: it
     * may have been begun at the start, with the same metadata as the snapshots.
     */
    private void awaitMetadataBackup() {
        cluster.awaitApplied();
        Node node = cluster.node(0).node();
        long sequence = node.requests().log().image().cluster().lastBatchSequence();
        Path position = directory.resolve("store/positions").resolve(node.clusterId());
        eventually(
                "a backup of metadata batch " + sequence,
                () ->
                        Files.exists(position)
                                && Long.parseLong(Files.readString(position).split(" ", -1)[0])
                                        >= sequence);
    }

    /** As {@code kq inspect} reads a log's directory. */
    private static List<String> valuesIn(Path log) {
        List<String> values = new ArrayList<>();
        for (SegmentOnDisk segment :
                LogInspection.segments(LogInspection.singleLog(log).orElseThrow())) {
            var unusedTail =
                    LogInspection.batches(
                            segment,
                            batch -> {
                                RecordReader.readAll(LogInspection.bytes(batch), 1 << 20)
                                        .forEach(one -> values.add(new String(one.value(), UTF_8)));
                                return true;
                            });
        }
        return values;
    }

    private List<String> consumeValues(String topic, long endOffset) throws Exception {
        List<String> values = new ArrayList<>();
        TopicPartition partition = new TopicPartition(topic, 0);
        try (var consumer = cluster.consumer(Map.of())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            eventually(
                    "the end is reached",
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(one -> values.add(new String(one.value(), UTF_8)));
                        return consumer.position(partition) >= endOffset;
                    });
        }
        return values;
    }

    private void appendAndAwaitUpload(String value) throws Exception {
        long end = append("old", value) + 1;
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()))) {
            eventually(
                    "the upload",
                    () ->
                            admin.describeTiers("old").join().stream()
                                    .anyMatch(tier -> tier.remoteEndOffset() == end));
        }
    }

    private void setForAllBrokers(String key, String value) throws Exception {
        try (Admin admin = cluster.admin()) {
            AlterConfigOp set =
                    new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(
                                    new ConfigResource(ConfigResource.Type.BROKER, ""),
                                    List.of(set)))
                    .all()
                    .get();
        }
    }

    private Path metadata(int nodeId) {
        return directory.resolve("metadata-" + nodeId);
    }

    /** With one record. */
    private void create(String topic, Integer... replicas) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                    .all()
                    .get();
        }
        cluster.awaitApplied();
        assertThat(append(topic)).isZero();
    }

    private long append(String topic) throws Exception {
        return append(topic, topic);
    }

    /** The writes of an outage share a key, and all others have their own. */
    private long append(String topic, String value) throws Exception {
        byte[] key = (value.startsWith("outage") ? "outage" : value).getBytes(UTF_8);
        try (KafkaProducer<byte[], byte[]> producer = cluster.producer(Map.of())) {
            return producer.send(new ProducerRecord<>(topic, key, value.getBytes(UTF_8)))
                    .get()
                    .offset();
        }
    }

    private List<String> findings() {
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()))) {
            return admin.healthReport().join().findings().stream().map(f -> f.code()).toList();
        }
    }

    /** The directories of the topics whose names start with {@code prefix}. */
    private List<Path> logs(int nodeId, String prefix) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> all = Files.list(cluster.dataDirectory(nodeId).resolve("partitions"))) {
            for (Path log : all.toList()) {
                if (prefix.isEmpty()
                        || Files.readString(log.resolve("partition.properties"))
                                .contains("topic.name=" + prefix)) {
                    found.add(log);
                }
            }
        }
        return found;
    }

    private NodeConfig config(int nodeId) {
        return InJvmNode.config(
                cluster.dataDirectory(nodeId), cluster.settingsOf(nodeId).toArray(String[]::new));
    }

    /** Starts the nodes until a majority has ended. The rest could wait for a quorum for ever. */
    private List<String> refusals(int... nodeIds) {
        List<StopSequence> stops = new ArrayList<>();
        List<CompletableFuture<Optional<String>>> outcomes = new ArrayList<>();
        for (int id : nodeIds) {
            StopSequence stop = new StopSequence();
            stops.add(stop);
            outcomes.add(
                    CompletableFuture.supplyAsync(
                            () -> attemptStart(id, stop),
                            task -> Threads.named("test-node").newThread(task).start()));
        }
        eventually(
                "most starts end",
                () ->
                        outcomes.stream().filter(CompletableFuture::isDone).count()
                                > stops.size() / 2);
        stops.forEach(StopSequence::abandonStart);
        return outcomes.stream().flatMap(outcome -> outcome.join().stream()).toList();
    }

    /** Empty if the start was abandoned. */
    private Optional<String> attemptStart(int nodeId, StopSequence stop) {
        NodeWatch watch = new NodeWatch();
        try {
            Node.start(
                    config(nodeId),
                    new NodeEnvironment(
                            Clock.system(),
                            RandomSource.secure(),
                            watch,
                            InJvmNode.HOST,
                            MemoryPlan.PROCESS),
                    stop);
            return Optional.of("started");
        } catch (StartRefusedException refused) {
            return Optional.of(refused.reason());
        } catch (CompletionException abandoned) {
            assertThat(abandoned).hasMessageContaining("stopped while it was starting");
            return Optional.empty();
        } finally {
            stop.run();
            watch.stopped();
        }
    }

    /** What the error tells the operator to do. */
    private void restore(int... nodeIds) {
        String file = directory.resolve("last.backup").toString();
        command(0, "server", "backup", file);
        for (int id : nodeIds) {
            command(id, "server", "restore", file, "--execute");
        }
    }

    private void command(int nodeId, String... words) {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        new OfflineCommands(config(nodeId), InJvmNode.HOST, out, out).run(Arguments.parse(words));
    }

    private Path replaceMetadata(int nodeId, Path snapshot) throws IOException {
        return replace(metadata(nodeId), snapshot);
    }

    /** Returns what was there. */
    private Path replace(Path volume, Path snapshot) throws IOException {
        Path replaced = Files.move(volume, directory.resolve("replaced-" + swaps++));
        copy(snapshot, volume);
        return replaced;
    }

    private static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        return to;
    }
}
