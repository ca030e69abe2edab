package io.kq.metadata.raft;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.raft.GroupDirectory.Segment;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The size of a real Raft log, and restarts from what a crash leaves of it. */
@Tag("slow")
class RaftLogIT {

    /** Gives segments of 64 KiB and a snapshot every 512 KiB. */
    private static final long SMALL_HEAP = 1 << 20;

    /** Gives segments of 16 MiB, the size that version 0.1.0 writes. */
    private static final long LARGE_HEAP = 1L << 32;

    private static final int ENTRY_BYTES = 20_000;

    @TempDir Path directory;

    private final List<Voter> voters = new ArrayList<>();
    private final Map<Integer, RatisQuorum> running = new HashMap<>();
    private final Collection<Throwable> faults = new ConcurrentLinkedQueue<>();

    @AfterEach
    void stop() {
        running.values().forEach(RatisQuorum::abandon);
        assertThat(faults).isEmpty();
    }

    private void bootstrap(int count, long heapBytes) throws IOException {
        for (int id = 0; id < count; id++) {
            voters.add(new Voter(id, new UUID(1, id), "127.0.0.1", FreePorts.next()));
        }
        for (int id = 0; id < count; id++) {
            start(id, heapBytes);
        }
    }

    private void start(int id, long heapBytes) throws IOException {
        Voter voter = voters.get(id);
        running.put(
                id,
                RatisQuorum.start(
                        "cluster",
                        id,
                        new UUID(1, id),
                        RaftConfig.of(voters, raft(id), voter.host(), voter.port())
                                .withElectionTimeout(Duration.ofSeconds(1))
                                .withMemory(heapBytes, 1),
                        new RatisQuorumIT.NoEvents(),
                        shard -> {
                            throw new IllegalStateException("no shard");
                        },
                        (where, cause) -> faults.add(new IllegalStateException(where, cause))));
    }

    private RatisQuorum voter(int id) {
        return Objects.requireNonNull(running.get(id));
    }

    private void kill(int id) {
        voter(id).abandon();
        running.remove(id);
    }

    private Path raft(int id) {
        return directory.resolve("raft-" + id);
    }

    private GroupDirectory group(int id) {
        return GroupDirectory.of(raft(id), RaftNames.groupId("cluster"));
    }

    private Optional<RatisQuorum> leader() {
        return running.values().stream()
                .filter(q -> q.metadata().readyTerm().isPresent())
                .findAny();
    }

    /** Each entry replaces the one before, so the state stays small while the log grows. */
    private void append(int entries) throws Exception {
        eventually("a leader", () -> leader().isPresent());
        RatisQuorum leader = leader().orElseThrow();
        long term = leader.metadata().readyTerm().orElseThrow();
        MetadataRecord record =
                new BrokerConfigChanged(
                        BrokerConfigChanged.ALL, "k", Optional.of("x".repeat(ENTRY_BYTES)));
        for (int i = 0; i < entries; i++) {
            long sequence = leader.image().cluster().lastBatchSequence() + 1;
            // Only the snapshot of a cluster that exists holds the batch sequence.
            List<MetadataRecord> records =
                    sequence == 1
                            ? List.of(new ClusterCreated("cluster", 1, 1, 0), record)
                            : List.of(record);
            leader.append(new MetadataBatch(term, sequence, 1, records)).get(30, TimeUnit.SECONDS);
        }
    }

    private void awaitApplied(int id, long batches) {
        eventually(
                batches + " batches",
                () -> voter(id).image().cluster().lastBatchSequence() == batches);
    }

    private List<Long> segmentSizes(int id) throws IOException {
        return group(id).segments().stream()
                .map(segment -> segment.file().toFile().length())
                .toList();
    }

    private long logBytes(int id) throws IOException {
        return segmentSizes(id).stream().mapToLong(Long::longValue).sum();
    }

    @Test
    void fewLargeEntriesAreSnapshottedAndPurged() throws Exception {
        bootstrap(1, SMALL_HEAP);
        append(200);
        kill(0);
        assertThat(logBytes(0)).isLessThan(100L * ENTRY_BYTES);
        assertThat(GroupDirectory.list(group(0).snapshots()))
                .hasSize(2 * RaftSettings.SNAPSHOTS_RETAINED);
        start(0, SMALL_HEAP);
        awaitApplied(0, 200);
    }

    @Test
    void restartsMoreFrequentThanSnapshotsPurgeToo() throws Exception {
        bootstrap(1, SMALL_HEAP);
        for (int restart = 0; restart < 4; restart++) {
            append(15);
            voter(0).close();
            start(0, SMALL_HEAP);
        }
        awaitApplied(0, 60);
        assertThat(logBytes(0)).isLessThan(30L * ENTRY_BYTES);
    }

    @Test
    void segmentsTooLargeForTheHeapAreSplitBeforeRatisLoadsThem() throws Exception {
        bootstrap(1, LARGE_HEAP);
        append(12);
        kill(0);
        start(0, LARGE_HEAP);
        append(12);
        kill(0);
        assertThat(segmentSizes(0)).hasSize(2).allMatch(bytes -> bytes > 12 * ENTRY_BYTES);
        start(0, SMALL_HEAP);
        assertThat(segmentSizes(0)).allMatch(bytes -> bytes < 7 * ENTRY_BYTES);
        append(1);
        awaitApplied(0, 25);
    }

    @Test
    void splitThatACrashInterruptedIsDiscardedOrCompleted() throws Exception {
        bootstrap(1, LARGE_HEAP);
        append(3);
        kill(0);
        start(0, LARGE_HEAP);
        append(3);
        kill(0);
        Path committed = group(0).segments().get(0).file();
        Path uncommitted = group(0).segments().get(1).file();
        Path staging = SegmentSplit.staging(group(0));
        Files.move(
                committed,
                Files.createDirectories(staging.resolve("log_0-99"))
                        .resolve(committed.getFileName()));
        Files.write(
                Files.createDirectories(staging.resolve(uncommitted.getFileName()))
                        .resolve("log_7-8"),
                new byte[9]);
        start(0, LARGE_HEAP);
        awaitApplied(0, 6);
        assertThat(staging).doesNotExist();
    }

    @Test
    void followerBehindThePurgedLogInstallsASnapshotAndRestartsFromIt() throws Exception {
        bootstrap(3, SMALL_HEAP);
        append(2);
        int follower = (leader().orElseThrow().metadata().view().leaderId() + 1) % 3;
        awaitApplied(follower, 2);
        kill(follower);
        Segment stale = group(follower).openSegment().orElseThrow();
        byte[] staleBytes = Files.readAllBytes(stale.file());
        append(80);
        start(follower, SMALL_HEAP);
        awaitApplied(follower, 82);
        kill(follower);
        assertThat(group(follower).segments().get(0).firstIndex()).isGreaterThan(50);

        // As after a crash between the installation and the purge.
        for (Segment segment : group(follower).segments()) {
            Files.delete(segment.file());
        }
        Files.write(stale.file(), staleBytes);
        start(follower, SMALL_HEAP);
        assertThat(stale.file()).doesNotExist();
        append(1);
        awaitApplied(follower, 83);
    }

    @ParameterizedTest(name = "purged={0}, busy={1}")
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void followerRestoredFromAnOlderCopyCatchesUpWithoutAnElection(boolean purged, boolean busy)
            throws Exception {
        long heapBytes = purged ? SMALL_HEAP : LARGE_HEAP;
        bootstrap(3, heapBytes);
        append(2);
        RatisQuorum leader = leader().orElseThrow();
        RatisGroup.View before = leader.metadata().view();
        int follower = (before.leaderId() + 1) % 3;
        awaitApplied(follower, 2);
        kill(follower);
        Path copy = directory.resolve("copy");
        copyTree(raft(follower), copy);
        start(follower, heapBytes);
        // More than one request holds.
        append(120);
        awaitApplied(follower, 122);
        assertThat(group(before.leaderId()).segments().get(0).firstIndex() > 10).isEqualTo(purged);

        kill(follower);
        Files.move(raft(follower), directory.resolve("lost"));
        Files.move(copy, raft(follower));
        start(follower, heapBytes);
        eventually(
                "the follower has what it lost",
                () -> {
                    for (int i = 0; busy && i < 20; i++) {
                        leader.metadata().announceCommitted();
                    }
                    return voter(follower).image().cluster().lastBatchSequence() == 122;
                });

        // The next entry needs the restored follower's acknowledgement.
        kill((follower + 1) % 3);
        append(1);
        assertThat(leader.metadata().readyTerm()).hasValue(before.term());
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    @Test
    void interruptedSnapshotInstallationAndPurgeAreRecovered() throws Exception {
        bootstrap(1, SMALL_HEAP);
        append(10);
        Segment purged = group(0).segments().get(0);
        byte[] purgedBytes = Files.readAllBytes(purged.file());
        append(70);
        kill(0);
        assertThat(purged.file()).doesNotExist();
        Files.write(purged.file(), purgedBytes);
        Files.move(group(0).snapshots(), group(0).root().resolve("sm.tmp20260101-000000_000"));
        Files.createDirectories(group(0).incoming().resolve("snapshot-1"));
        start(0, SMALL_HEAP);
        awaitApplied(0, 80);
        assertThat(group(0).incoming()).isEmptyDirectory();
    }

    @Test
    void unsyncedPageThatOvertookAnotherIsTruncatedButAMissingSyncedPageIsDamage()
            throws Exception {
        bootstrap(1, LARGE_HEAP);
        append(5);
        kill(0);
        Path segment = group(0).openSegment().orElseThrow().file();
        overwrite(segment, Files.size(segment) + 8192, LogTailRepairTest.entry(300));
        start(0, LARGE_HEAP);
        append(5);
        awaitApplied(0, 10);
        kill(0);
        overwrite(group(0).openSegment().orElseThrow().file(), 12 * 4096, new byte[4096]);
        assertThatThrownBy(() -> start(0, LARGE_HEAP))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("were synced");
    }

    private static void overwrite(Path file, long position, byte[] bytes) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(position);
            out.write(bytes);
        }
    }
}
