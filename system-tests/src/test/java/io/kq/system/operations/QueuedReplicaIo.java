package io.kq.system.operations;

import com.google.gson.JsonObject;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.EmbeddedCli;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;

/** The segment files of the workload's topic in a data directory that no node has open. */
final class QueuedReplicaIo {

    private final List<JsonObject> inspection;

    QueuedReplicaIo(ClusterUnderLoad load, Path dataDirectory) {
        inspection =
                EmbeddedCli.against(load.cluster())
                        .jsonLines(
                                "inspect",
                                dataDirectory.toString(),
                                "--topic=" + load.plan().topic(),
                                "--records",
                                "--output=jsonl");
    }

    /** Unlike the number of records, it does not fall when uploaded segments are deleted. */
    long endOffsetSum() {
        long sum = 0;
        long end = 0;
        for (JsonObject line : inspection) {
            if (kind(line).equals("partition")) {
                sum += end;
                end = line.get("logStartOffset").getAsLong();
            } else if (kind(line).equals("batch")) {
                end = line.get("lastOffset").getAsLong() + 1;
            }
        }
        return sum + end;
    }

    /**
     * Cuts each log within its first batch that is not known to be synced, as a volume does that
     * loses its dirty pages.
     *
     * @return how many records are gone
     */
    long dropUnsynced() throws IOException {
        long dropped = 0;
        long recoveryPoint = 0;
        String segment = "";
        for (JsonObject line : inspection) {
            if (kind(line).equals("partition")) {
                recoveryPoint = line.get("recoveryPoint").getAsLong();
            } else if (kind(line).equals("segment")) {
                segment = line.get("file").getAsString();
            } else if (kind(line).equals("batch")
                    && line.get("baseOffset").getAsLong() >= recoveryPoint) {
                long middle =
                        line.get("position").getAsLong() + line.get("sizeBytes").getAsLong() / 2;
                shorten(segment, middle);
                dropped += line.get("recordCount").getAsLong();
            }
        }
        return dropped;
    }

    private static void shorten(String segment, long lengthMax) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment, "rw")) {
            file.setLength(Math.min(file.length(), lengthMax));
        }
    }

    private static String kind(JsonObject line) {
        return line.get("kind").getAsString();
    }
}
