package io.kq.system.check;

import com.google.gson.JsonObject;
import io.kq.protocol.TopicPartition;
import io.kq.system.check.ledger.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * R7 and S3 for transactional topics: all replicas have the same batches, markers and records below
 * the high watermark. It reads the output of {@code kq inspect --records -o jsonl}. Compacted
 * topics cannot be compared, because each replica compacts by itself.
 */
public final class ReplicaComparison {
    private final Findings findings = new Findings();
    private long compared;

    /** A replica's batches by base offset, each followed by its records. */
    private record Replica(int node, NavigableMap<Long, List<JsonObject>> batches, long end) {}

    /** Compares one partition, given each node's dump of its topic. */
    public void compare(
            TopicPartition partition, long highWatermark, Map<Integer, List<JsonObject>> dumps) {
        List<Replica> replicas = new ArrayList<>();
        dumps.forEach((node, dump) -> replicas.add(read(partition, node, dump)));
        for (Replica replica : replicas) {
            if (replica.end() < highWatermark) {
                findings.violation(
                        "R7",
                        "%s: node %d ends at %d, below the high watermark %d",
                        partition,
                        replica.node(),
                        replica.end(),
                        highWatermark);
            }
            for (Replica other : replicas) {
                if (other.node() != replica.node() && !other.batches().isEmpty()) {
                    requireContained(partition, replica, other, highWatermark);
                }
            }
        }
    }

    /** Retention and tiering move the start of each replica separately. */
    private void requireContained(TopicPartition partition, Replica one, Replica other, long end) {
        long start = Math.min(other.batches().firstKey(), end);
        for (var batch : one.batches().subMap(start, end).entrySet()) {
            compared++;
            if (!batch.getValue().equals(other.batches().get(batch.getKey()))) {
                findings.violation(
                        "R7",
                        "%s offset %d: node %d has %s, and node %d has %s",
                        partition,
                        batch.getKey(),
                        one.node(),
                        batch.getValue(),
                        other.node(),
                        other.batches().getOrDefault(batch.getKey(), List.of()));
                return;
            }
        }
    }

    private Replica read(TopicPartition partition, int node, List<JsonObject> dump) {
        NavigableMap<Long, List<JsonObject>> batches = new TreeMap<>();
        List<JsonObject> batch = new ArrayList<>();
        long end = 0;
        for (JsonObject line : linesOf(partition, dump)) {
            if (isFalse(line, "crcMatches") || isFalse(line, "inTail")) {
                findings.violation("S3", "%s: node %d is damaged: %s", partition, node, line);
            }
            switch (line.get("kind").getAsString()) {
                case "partition" -> end = line.get("logStartOffset").getAsLong();
                case "batch" -> {
                    batch = new ArrayList<>(List.of(line.deepCopy()));
                    // Replicas may roll their segments at different offsets.
                    batch.get(0).remove("position");
                    batches.put(line.get("baseOffset").getAsLong(), batch);
                    end = line.get("lastOffset").getAsLong() + 1;
                }
                case "record" -> batch.add(line);
                default -> {}
            }
        }
        return new Replica(node, batches, end);
    }

    private static List<JsonObject> linesOf(TopicPartition partition, List<JsonObject> dump) {
        List<JsonObject> lines = new ArrayList<>();
        int current = -1;
        for (JsonObject line : dump) {
            if (line.get("kind").getAsString().equals("partition")) {
                current = line.get("partition").getAsInt();
            }
            if (current == partition.partition()) {
                lines.add(line);
            }
        }
        return lines;
    }

    private static boolean isFalse(JsonObject line, String name) {
        return line.has(name) && !line.get(name).getAsBoolean();
    }

    public Verdict verdict() {
        return Verdict.of(
                findings,
                compared == 0 ? List.of("no batch was compared") : List.of(),
                compared + " comparisons of batches");
    }
}
