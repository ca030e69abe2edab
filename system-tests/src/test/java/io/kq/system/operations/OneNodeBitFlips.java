package io.kq.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.kq.system.harness.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Flipped bits in the files of a node without replicas. A read is right or fails. */
final class OneNodeBitFlips {
    private static final int LINES = 4000;
    private static final int BATCH_BYTES = 8000;

    /** Shorter than the request timeout: a consumer must not retry a damaged batch. */
    private static final Duration FAILED_READ_TIMEOUT = Duration.ofSeconds(10);

    private OneNodeBitFlips() {}

    /** Above the recovery point, recovery truncates the log at the damaged batch. */
    static void flipUnsynced(OneNode node) throws IOException {
        LinePartition lines = node.startIn(node.process().dataDirectory());
        for (long bytesBeforeEnd : List.of(50L, 50L * BATCH_BYTES)) {
            fill(lines);
            int acknowledged = lines.acknowledged();
            node.process().kill();
            long position = Files.size(segment(node)) - bytesBeforeEnd;
            flip(segment(node), position);
            int logged = node.process().log().length();
            node.start();

            assertThat(lines.consumeSurvivors()).as("the end offset").isLessThan(acknowledged);
            assertThat(node.process().log().substring(logged)).contains("Truncated torn tail");
            assertThat(Files.size(segment(node))).isGreaterThan(position - 2 * BATCH_BYTES);
        }
        node.stopAndVerify();
    }

    /** Below it, reads fail and nothing is truncated. */
    static void flipSynced(OneNode node) throws IOException {
        Path data = node.process().dataDirectory();
        LinePartition lines = node.startIn(data);
        fill(lines);
        node.process().stop();
        Path segment = segment(node);
        long size = Files.size(segment);
        flip(segment, size / 2);
        node.start();

        Ran read = assertTimeoutPreemptively(FAILED_READ_TIMEOUT, lines::tryConsume);
        assertThat(read.exitCode()).as(read.err()).isEqualTo(1);
        assertThat(read.err()).contains("STORAGE_FAULT");
        assertThat(segment).hasSize(size);
        node.process().stop();
        Ran verify = node.kq().run(List.of("inspect", data.toString(), "--verify"), "");
        assertThat(verify.exitCode()).as(verify.toString()).isEqualTo(10);
        assertThat(verify.out()).contains(segment.getFileName() + " at byte");
    }

    static void flipIndex(OneNode node) throws IOException {
        Path data = node.process().dataDirectory();
        LinePartition lines = node.startIn(data);
        fill(lines);
        node.process().stop();
        List<Path> files =
                FileDamage.list(data.resolve("index"), "").stream()
                        .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
                        .toList();
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            flip(file, Files.size(file) / 2);
        }
        node.start();

        lines.assertHasAllLines();
    }

    private static void fill(LinePartition lines) {
        lines.produce(LINES, "--batch-size=" + BATCH_BYTES);
    }

    private static Path segment(OneNode node) {
        return OneNode.segments(node.process().dataDirectory()).get(0);
    }

    private static void flip(Path file, long position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[Math.toIntExact(position)] ^= 4;
        Files.write(file, bytes);
    }
}
