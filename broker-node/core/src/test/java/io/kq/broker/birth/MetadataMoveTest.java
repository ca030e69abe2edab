package io.kq.broker.birth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kq.broker.config.StartRefusedException;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataMoveTest {
    private static final List<String> FILES =
            List.of("raft/group/log_1", "raft/vote", "voter-marks");

    private final RandomSource random = RandomSource.seeded(1);
    @TempDir private Path root;

    private Path voter(String name) throws IOException {
        Path data = root.resolve(name);
        Files.createDirectories(data.resolve("raft/group"));
        for (String file : FILES) {
            Files.writeString(data.resolve(file), file);
        }
        new IdentityFile(data)
                .write(
                        new DirectoryIdentity(
                                0,
                                random.nextUuid(),
                                "cluster",
                                List.of(),
                                0,
                                Optional.empty(),
                                true,
                                Map.of()));
        return data;
    }

    private void start(Path data, Path metadata) throws Exception {
        MetadataMove.settle(data, metadata, random).close();
    }

    private static void assertLogsIn(Path home, Path data) {
        assertThat(new IdentityFile(data).raftDirectory()).isEqualTo(home.resolve("raft"));
        FILES.forEach(file -> assertThat(home.resolve(file)).hasContent(file));
    }

    private void assertRefused(Path data, Path metadata, String code) {
        assertThatThrownBy(() -> start(data, metadata))
                .isInstanceOfSatisfying(
                        StartRefusedException.class,
                        refused -> assertThat(refused.forPeople()).contains(code));
    }

    @ParameterizedTest
    @CsvSource({"data,a,a", "data,a,data", "data,a,b", "a,data,data", "a,data,a", "a,b,b"})
    void crashAtAnyStepLeavesOneCopyWhereTheNextStartWantsIt(String from, String to, String next)
            throws Exception {
        boolean crashed = true;
        for (int steps = 0; crashed; steps++) {
            Path data = voter(steps + "/data");
            start(data, data.resolveSibling(from));
            crashed = crashesAfter(steps, data, Files.createDirectories(data.resolveSibling(to)));
            assertLogsIn(MetadataLocation.find(data), data);

            start(data, data.resolveSibling(next));

            assertLogsIn(data.resolveSibling(next), data);
            try (Stream<Path> all = Files.walk(root.resolve(Integer.toString(steps)))) {
                assertThat(
                                all.filter(file ->
                                        file.endsWith("log_1") || file.endsWith("voter-marks")))
                        .hasSize(2);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"data,data/raft", "a,a/raft", "a,a/raft/below", "a,link/below"})
    void refusesToMoveTheLogsIntoThemselves(String from, String to) throws Exception {
        Path data = voter("data");
        start(data, root.resolve(from));
        Files.createSymbolicLink(root.resolve("link"), root.resolve(from).resolve("raft"));

        assertRefused(data, root.resolve(to), "INVALID_CONFIG");

        assertLogsIn(root.resolve(from), data);
        try (Stream<Path> entries = Files.list(root.resolve(from).resolve("raft"))) {
            assertThat(entries).hasSize(2);
        }
    }

    private boolean crashesAfter(int steps, Path data, Path target) throws IOException {
        AtomicInteger left = new AtomicInteger(steps);
        Runnable crash =
                () -> {
                    if (left.getAndDecrement() == 0) {
                        throw new CancellationException();
                    }
                };
        try {
            new MetadataMove(data, target, random, crash).run();
            return false;
        } catch (CancellationException crashed) {
            return true;
        }
    }

    @Test
    void voterWaitsForItsVolumeAndFindsItAtANewMountPoint() throws Exception {
        Path data = voter("data");
        start(data, root.resolve("a"));
        Path remounted = Files.move(root.resolve("a"), root.resolve("new 100%+"));

        assertRefused(data, root.resolve("a"), "METADATA_LOST");
        assertRefused(data, data, "METADATA_LOST");
        start(data, remounted);

        assertLogsIn(remounted, data);
    }

    @Test
    void anotherNodesLogsAreNeitherUsedNorOverwritten() throws Exception {
        Path data = voter("data");
        Path other = voter("other");
        Path metadata = root.resolve("a");
        AutoCloseable running = MetadataMove.settle(data, metadata, random);
        assertRefused(other, metadata, "DATA_DIRECTORY_IN_USE");
        running.close();

        assertRefused(other, metadata, "METADATA_MISMATCH");
        assertRefused(other, data, "METADATA_MISMATCH");
        assertRefused(
                Files.createDirectory(root.resolve("emptied")), metadata, "METADATA_MISMATCH");

        assertLogsIn(metadata, data);
        assertLogsIn(other, other);
    }

    @Test
    void copyOfTheDataDirectoryDoesNotTakeTheOriginalsLogs() throws Exception {
        Path data = voter("data");
        start(data, root.resolve("a"));
        Path copy = Files.createDirectory(root.resolve("copy"));
        for (String file : List.of("meta.properties", "metadata-location")) {
            Files.copy(data.resolve(file), copy.resolve(file));
        }

        assertRefused(copy, copy, "METADATA_LOST");

        assertLogsIn(root.resolve("a"), data);
    }

    @Test
    void copyOfTheMetadataDirectoryIsNotTakenForTheOriginal() throws Exception {
        Path data = voter("data");
        Path original = root.resolve("a");
        Path copy = root.resolve("b");
        start(data, original);
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.relativize(file)));
            }
        }

        assertRefused(data, copy, "METADATA_MISMATCH");

        assertLogsIn(original, data);
    }

    @Test
    void secondNameOfTheMetadataDirectoryIsNoCopy() throws Exception {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "a symbolic link needs a privilege");
        Path data = voter("data");
        start(data, root.resolve("a"));
        Path link = Files.createSymbolicLink(root.resolve("link"), root.resolve("a"));

        start(data, link);

        assertLogsIn(link, data);
    }

    @Test
    void restoredLogsMoveDespiteWhatAnInterruptedMoveHasLeft() throws Exception {
        Path data = voter("data");
        Files.createDirectories(data.resolve("raft.incomplete/group"));

        start(data, root.resolve("a"));

        assertLogsIn(root.resolve("a"), data);
    }

    @Test
    void brokerWithoutAVoteAcceptsAnEmptyVolume() throws Exception {
        Path data = Files.createDirectory(root.resolve("data"));
        start(data, root.resolve("a"));
        new IdentityFile(data).write(DirectoryIdentity.fresh(3, random.nextUuid()));
        Files.move(root.resolve("a"), root.resolve("lost"));

        start(data, root.resolve("a"));

        assertThat(MetadataLocation.find(data)).isEqualTo(root.resolve("a"));
    }
}
