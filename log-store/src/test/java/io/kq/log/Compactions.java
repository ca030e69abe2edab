package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.compaction.CompactionReport;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.inspection.LogInspection;
import io.kq.log.inspection.PartitionOnDisk;
import io.kq.log.inspection.SegmentOnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Logs to be compacted, and what is on the disk of them, for tests. */
final class Compactions {

    static final long HOUR = 3_600_000;
    static final CompactionPolicy ALWAYS = new CompactionPolicy(0, 0, Long.MAX_VALUE, HOUR, 2000);
    static final CompactionResources MEANS = new CompactionResources(1 << 20, bytes -> {});
    static final String FILLER = "x".repeat(400);

    private Compactions() {}

    /** One record a batch, four batches to a segment, the keys in turns. */
    static void fill(PartitionLog log, int count, int keys) {
        long first = log.logEndOffset();
        for (long i = first; i < first + count; i++) {
            log.append(KeyedBatches.of("k" + i % keys + "=" + i + FILLER), 1, NOW);
        }
    }

    static CompactionReport compact(PartitionLog log) {
        return compact(log, NOW).orElseThrow();
    }

    static Optional<CompactionReport> compact(PartitionLog log, long nowMillis) {
        log.flush();
        return log.compact(ALWAYS, MEANS, log.logEndOffset(), nowMillis);
    }

    static List<SegmentOnDisk> segments(Path directory) {
        return LogInspection.segments(partition(directory));
    }

    static PartitionOnDisk partition(Path directory) {
        return LogInspection.partitions(directory).get(0);
    }

    static List<String> fileNames(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(partition(directory).directory())) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    static void requireSound(Path directory) {
        assertThat(LogInspection.verify(partition(directory)).defects()).isEmpty();
    }
}
