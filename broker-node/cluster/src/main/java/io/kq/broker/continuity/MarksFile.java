package io.kq.broker.continuity;

import io.kq.broker.continuity.core.History;
import io.kq.broker.continuity.core.History.Mark;
import io.kq.broker.continuity.core.Marks;
import io.kq.runtime.io.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code voter-marks}: the cluster id, then one line for each history, {@code <own or Raft
 * name> <floor> <run>:<sequence>...}. Blocking; one writer.
 */
public final class MarksFile implements MarksStore {

    private static final Logger LOG = LoggerFactory.getLogger(MarksFile.class);

    private static final String OWN = "own";

    private final ChecksummedFile file;
    private final String clusterId;

    /** In the data directory that holds the Raft logs. */
    public MarksFile(Path directory, String clusterId) {
        this.file = new ChecksummedFile(directory.resolve("voter-marks"), "kq voter marks 1");
        this.clusterId = clusterId;
    }

    /**
     * No marks if the file is missing, damaged, or left over from before a restore as a new
     * cluster. That is the safe side: to a witness, such a disk looks rolled back.
     */
    @Override
    public Marks read(UUID name) {
        try {
            List<String> lines = file.read();
            if (lines.isEmpty() || !lines.get(0).equals(clusterId)) {
                return Marks.none(name);
            }
            History own = History.EMPTY;
            Map<UUID, History> seen = new HashMap<>();
            for (String line : lines.subList(1, lines.size())) {
                List<String> fields = List.of(line.split(" "));
                History history = parse(fields);
                if (fields.get(0).equals(OWN)) {
                    own = history;
                } else {
                    seen.put(UUID.fromString(fields.get(0)), history);
                }
            }
            return new Marks(name, own, seen);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            LOG.warn("Ignoring unreadable voter marks file={} cause={}", file.path(), e.toString());
            return Marks.none(name);
        }
    }

    @Override
    public void write(Marks marks) throws IOException {
        List<String> lines = new ArrayList<>(List.of(clusterId, line(OWN, marks.own())));
        marks.seen().forEach((name, history) -> lines.add(line(name.toString(), history)));
        file.write(lines);
    }

    private static History parse(List<String> fields) {
        List<Mark> marks = new ArrayList<>();
        for (String field : fields.subList(2, fields.size())) {
            String[] parts = field.split(":", 2);
            marks.add(new Mark(HexFormat.fromHexDigitsToLong(parts[0]), Long.parseLong(parts[1])));
        }
        return new History(Long.parseLong(fields.get(1)), marks);
    }

    private static String line(String key, History history) {
        StringBuilder line = new StringBuilder(key).append(' ').append(history.floor());
        for (Mark mark : history.marks()) {
            line.append(' ').append(HexFormat.of().toHexDigits(mark.run()));
            line.append(':').append(mark.sequence());
        }
        return line.toString();
    }
}
