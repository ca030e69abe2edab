package io.kq.system.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.system.check.ledger.ReplicaDump;
import io.kq.system.check.ledger.ReplicaDump.Replica;
import io.kq.system.history.JsonLine;
import io.kq.system.history.WrittenValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads what {@code kq inspect DIRECTORY --topic T --records -o jsonl} prints of one node. */
final class DumpReader {

    private final ReplicaDump dump;
    private int partition = -1;
    private @Nullable Replica replica;

    private DumpReader(int node) {
        dump = new ReplicaDump(node);
    }

    static ReplicaDump read(int node, Path file) throws IOException {
        DumpReader reader = new DumpReader(node);
        int number = 0;
        try (BufferedReader lines = Files.newBufferedReader(file, UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                try {
                    reader.take(line);
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException(
                            file + ":" + number + " is no line of a dump: " + e.getMessage(), e);
                }
            }
        }
        return reader.dump;
    }

    /** What may stand in a line, of whatever kind; the fields are named as its members. */
    private static final class Members {
        private String kind = "";
        private int partition = -1;
        private long logStartOffset;
        private long baseOffset = -1;
        private long lastOffset = -1;
        private int leaderEpoch = -1;
        private long producerId = -1;
        private int producerEpoch = -1;
        private int baseSequence = -1;
        private boolean control;
        private boolean crcMatches = true;
        private boolean inTail;
        private long offset = -1;
        private long position;
        private @Nullable String value;
        private String problem = "";
    }

    private void take(String line) {
        Members m = JsonLine.read(line, Members.class);
        switch (m.kind) {
            case "partition" -> {
                partition = m.partition;
                replica = dump.replica(partition);
                replica.startsAt(m.logStartOffset);
            }
            case "batch" -> batch(m);
            case "record" -> {
                long value =
                        WrittenValue.read(
                                m.value == null ? null : m.value.getBytes(UTF_8), partition);
                current().record(m.offset, value);
            }
            case "defect" -> {
                if (!m.inTail) {
                    defect(m, m.problem);
                }
            }
            default -> {}
        }
    }

    private void batch(Members m) {
        if (!m.crcMatches) {
            defect(m, "the CRC of the batch at offset " + m.baseOffset + " does not match");
        }
        current()
                .batch(
                        new ReplicaDump.Batch(
                                m.baseOffset,
                                m.lastOffset,
                                m.leaderEpoch,
                                m.producerId,
                                m.producerEpoch,
                                m.baseSequence,
                                m.control));
    }

    private void defect(Members m, String problem) {
        dump.defect("partition " + partition + " position " + m.position + ": " + problem);
    }

    private Replica current() {
        Replica present = replica;
        if (present == null) {
            throw new IllegalArgumentException("a batch or record before any partition");
        }
        return present;
    }
}
