package io.kq.system.operations.load;

import static io.kq.runtime.Eventually.eventually;

import io.kq.log.remote.format.FooterCodec;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.TransactionMarker;
import io.kq.system.check.Verdict;
import io.kq.system.check.ledger.Findings;
import io.kq.system.harness.Companion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Collects the restore points that the cluster writes to a directory during the faults, and checks
 * them against the commit markers there.
 */
public final class BackupLoad implements Companion {

    private final Path bucket;
    private final Runnable verify;

    /** The log ends of each point, by its file name. */
    private final Map<String, Map<TopicIdPartition, Long>> points = new ConcurrentHashMap<>();

    private final Repeater repeater = new Repeater();

    /** {@code verify} fails unless the bucket can be restored. */
    public BackupLoad(Path bucket, Runnable verify) {
        this.bucket = bucket;
        this.verify = verify;
    }

    @Override
    public void start() {
        repeater.every(Duration.ofSeconds(1), "backup", this::collect);
        awaitRecovery();
    }

    private void collect() {
        try {
            for (Path file : files("points", ".backup")) {
                String name = file.getFileName().toString();
                if (!points.containsKey(name)) {
                    points.put(name, BackupFile.read(file).tiers().logEnds());
                }
            }
        } catch (IOException | UncheckedIOException expired) {
            // There is no point yet, or one was deleted during the listing.
        }
    }

    private List<Path> files(String directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(bucket.resolve(directory))) {
            return all.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    /** None: a point rightly waits for the workloads' stalled transactions. */
    @Override
    public Map<String, Long> counters() {
        return Map.of();
    }

    @Override
    public void awaitRecovery() {
        int before = points.size();
        eventually("a further restore point", Duration.ofSeconds(90), () -> points.size() > before);
    }

    @Override
    public void finish() {
        awaitRecovery();
        repeater.finish();
        verify.run();
    }

    @Override
    public Map<String, Verdict> check() throws IOException {
        Findings findings = new Findings();
        Map<TransactionMarker, Map<TopicIdPartition, Long>> commits = commits();
        points.forEach((point, ends) ->
                commits.forEach((marker, offsets) -> {
                    long sides =
                            offsets.entrySet().stream()
                                    .map(at -> at.getValue() < ends.getOrDefault(at.getKey(), 0L))
                                    .distinct()
                                    .count();
                    if (sides > 1) {
                        findings.violation(
                                "T3", "%s has a part of %s at %s", point, marker, offsets);
                    }
                }));
        return Map.of(
                "backup",
                Verdict.of(
                        findings,
                        commits.isEmpty() ? List.of("no commit was uploaded") : List.of(),
                        points.size() + " restore points, " + commits.size() + " commits"));
    }

    /** Where each transaction's commit markers are. */
    private Map<TransactionMarker, Map<TopicIdPartition, Long>> commits() throws IOException {
        Map<TransactionMarker, Map<TopicIdPartition, Long>> commits = new HashMap<>();
        for (Path file : files("topics", ".batches")) {
            Path key = bucket.relativize(file);
            TopicIdPartition partition =
                    new TopicIdPartition(
                            UUID.fromString(key.getName(1).toString()),
                            Integer.parseInt(key.getName(3).toString()));
            byte[] bytes = Files.readAllBytes(file);
            for (BatchBytes batch :
                    BatchBytes.split(
                            ByteBuffer.wrap(
                                    bytes,
                                    0,
                                    bytes.length - FooterCodec.sizeOf(bytes, bytes.length)))) {
                TransactionMarker.read(batch.toContiguous())
                        .filter(TransactionMarker::commit)
                        .ifPresent(marker ->
                                commits.computeIfAbsent(marker, first -> new HashMap<>())
                                        .merge(partition, batch.header().baseOffset(), Math::min));
            }
        }
        return commits;
    }

    @Override
    public void close() {
        repeater.close();
    }
}
