package io.kq.broker.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.birth.MetadataMove;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.StartRefusedException;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.runtime.RandomSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterRestoreTest {

    private static final UUID TRUCKS = new UUID(1, 2);
    private static final long TAKEN = 1_795_580_553_775L;

    @TempDir private Path directory;
    private Path file;

    @BeforeEach
    void backUp() throws IOException {
        file = directory.resolve("kq.backup");
        Topic trucks =
                new Topic(
                        "trucks",
                        TRUCKS,
                        List.of(new Partition(List.of(0, 1), 3), new Partition(List.of(1), 3)),
                        Map.of(),
                        false,
                        1);
        BackupFile.write(
                file, new ClusterBackup("old", TAKEN, Rules.NONE, List.of(trucks), List.of()));
    }

    private StoppedNode node(int id) {
        return new StoppedNode(
                id,
                List.of(directory.resolve("node-" + id)),
                List.of(peer(0), peer(1)),
                HostPort.parse("127.0.0.1:1"),
                4);
    }

    private static Peer peer(int id) {
        return new Peer(id, HostPort.parse("127.0.0.1:2" + id));
    }

    /** A node that was of the cluster, with logs of these partitions. */
    private StoppedNode former(int id, String... logs) throws IOException {
        StoppedNode node = node(id);
        for (String log : logs) {
            Files.createDirectories(node.firstDirectory().resolve("partitions").resolve(log));
        }
        Files.createDirectories(node.firstDirectory());
        identityFile(id)
                .write(DirectoryIdentity.fresh(id, UUID.randomUUID()).in("old", List.of(), 7));
        return node;
    }

    private IdentityFile identityFile(int id) {
        return new IdentityFile(node(id).firstDirectory());
    }

    private DirectoryIdentity identity(int id) {
        return identityFile(id).written().orElseThrow();
    }

    private void restore(StoppedNode node) {
        ClusterRestore.plan(file, node).execute(RandomSource.secure(), TAKEN + 1);
    }

    @Test
    void hasTheFirstVoterBeginAndTheOthersJoinTheSameCluster() throws IOException {
        restore(former(0));
        restore(former(1));
        assertThat(identity(0).isVoter()).isTrue();
        assertThat(identity(0).voters()).hasSize(1);
        assertThat(node(0).raftDirectory().resolve("restored/metadata")).exists();
        assertThat(identity(1).isVoter()).isFalse();
        assertThat(node(1).raftDirectory()).doesNotExist();
        assertThat(identity(1).clusterId())
                .isEqualTo(identity(0).clusterId())
                .hasSize(22)
                .isNotEqualTo("old");
    }

    @Test
    void changesNothingBeforeItIsTold() throws IOException {
        StoppedNode node = former(0, TRUCKS + "-1");
        DirectoryIdentity before = identity(0);
        ClusterRestore _ = ClusterRestore.plan(file, node);
        assertThat(identity(0)).isEqualTo(before);
        assertThat(node.firstDirectory().resolve("partitions/" + TRUCKS + "-1")).exists();
    }

    @Test
    void keepsLogsThatTheBackupDoesNotKnow() throws IOException {
        String younger = new UUID(3, 4) + "-0";
        StoppedNode node = former(0, TRUCKS + "-0", TRUCKS + "-1", younger);
        restore(node);
        try (var logs = Files.list(node.firstDirectory().resolve("partitions"))) {
            assertThat(logs.map(log -> log.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            TRUCKS + "-0", TRUCKS + "-1.kept", younger + ".kept");
        }
    }

    @Test
    void tellsWhichRecordsAreNotThere() throws IOException {
        assertThat(described(former(1, TRUCKS + "-0", TRUCKS + "-1"))).doesNotContain("records");
        assertThat(described(former(0)))
                .contains("\n  records of 1 partition(s) that it hosted are not on its disks: ");
    }

    private String described(StoppedNode node) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ClusterRestore.plan(file, node).describe(new PrintStream(out, true, UTF_8));
        return out.toString(UTF_8);
    }

    @Test
    void refusesToGoBehindWhatAVoterStillHas() throws IOException {
        StoppedNode node = former(0);
        Path log = node.raftDirectory().resolve("group/current/log_inprogress_0");
        Files.createDirectories(log.resolveSibling(""));
        Files.writeString(log, "entries"); // now, which is after the backup was taken
        Files.setLastModifiedTime(log, FileTime.fromMillis(TAKEN + 1));
        refused(node, "NEWER_METADATA");
        Files.setLastModifiedTime(log, FileTime.fromMillis(TAKEN - 1));
        restore(node);
        assertThat(node.firstDirectory().resolve("raft.kept/group/current")).exists();
    }

    /** A voter that has run with its Raft logs in {@code metadata}. */
    private StoppedNode formerWith(Path metadata) throws Exception {
        StoppedNode plain = former(0);
        identityFile(0).write(identity(0).withRaftStarted());
        Files.writeString(Files.createDirectories(plain.raftDirectory()).resolve("vote"), "old");
        StoppedNode node = configured(plain, metadata);
        start(node);
        return node;
    }

    private static StoppedNode configured(StoppedNode node, Path metadata) {
        return new StoppedNode(
                node.id(),
                node.directories(),
                metadata,
                node.peers(),
                node.raftAddress(),
                node.shardCount(),
                node.retention(),
                node.uploadInterval());
    }

    private static void start(StoppedNode node) throws Exception {
        MetadataMove.settle(node.firstDirectory(), node.metadataDirectory(), RandomSource.secure())
                .close();
    }

    @Test
    void setsTheLogsInMetadataDirAsideAndKeepsTheWayBack() throws Exception {
        Path metadata = directory.resolve("metadata");
        StoppedNode node = formerWith(metadata);
        Path wayBack = Files.move(node.firstDirectory(), directory.resolve("way-back"));
        assertThat(described(node)).contains("set aside: " + metadata.resolve("raft"));

        restore(node);
        start(node);
        assertThat(metadata.resolve("raft/restored/metadata")).exists();

        Files.move(node.firstDirectory(), directory.resolve("abandoned"));
        Files.move(wayBack, node.firstDirectory());
        String next = catchThrowableOfType(StartRefusedException.class, () -> start(node)).next();
        StoppedNode back = configured(node, Path.of(next.substring(next.indexOf('=') + 1)));
        start(back);
        assertThat(back.raftDirectory().resolve("vote")).hasContent("old");
    }

    @Test
    void findsTheLogsOfAVolumeAtANewMountPoint() throws Exception {
        StoppedNode before = formerWith(directory.resolve("metadata"));
        Path mounted = Files.move(before.metadataDirectory(), directory.resolve("mounted"));
        StoppedNode node = configured(before, mounted);
        assertThat(node.raftDirectory().resolve("vote")).hasContent("old");

        restore(node);
        start(node);

        assertThat(mounted.resolve("raft/restored/metadata")).exists();
    }

    @Test
    void refusesTheMetadataDirOfAnotherNode() throws Exception {
        Path metadata = formerWith(directory.resolve("metadata")).metadataDirectory();
        refused(configured(former(1), metadata), "METADATA_MISMATCH");
        assertThat(metadata.resolve("raft/vote")).hasContent("old");
    }

    @Test
    void refusesWhatDoesNotFit() throws IOException {
        StoppedNode node = former(0);
        identityFile(0)
                .write(DirectoryIdentity.fresh(0, UUID.randomUUID()).in("other", List.of(), 7));
        refused(node, "CLUSTER_MISMATCH");
        identityFile(0)
                .write(DirectoryIdentity.fresh(1, UUID.randomUUID()).in("old", List.of(), 7));
        refused(node, "NODE_MISMATCH");
        Files.writeString(file, Files.readString(file).replace("trucks", "tracks"));
        refused(node, "BACKUP_UNUSABLE");
        Files.delete(file);
        refused(node, "BACKUP_UNUSABLE");
    }

    @Test
    void mayBeRunAgainUntilTheNodeHasRun() throws IOException {
        StoppedNode node = former(1);
        restore(node);
        restore(node);
        identityFile(1).write(identity(1).withVoters(List.of(), 1));
        refused(node, "ALREADY_RESTORED");
    }

    private void refused(StoppedNode node, String reason) {
        assertThatThrownBy(() -> ClusterRestore.plan(file, node))
                .extracting("reason")
                .isEqualTo(reason);
    }
}
