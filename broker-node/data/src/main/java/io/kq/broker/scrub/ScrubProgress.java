package io.kq.broker.scrub;

import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.io.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What the scrubber remembers across restarts. A pass can take days, so a node that restarts often
 * would otherwise never reach its last replicas.
 *
 * @param passEndMillis when the last pass ended, or the scrubber first started
 * @param cursor how far the running pass has come; empty between passes
 * @param unrepaired the damaged or unreadable replicas that are still in service
 */
record ScrubProgress(long passEndMillis, Optional<Place> cursor, List<Place> unrepaired) {

    /** The order of a pass. */
    static final Comparator<TopicIdPartition> ORDER =
            Comparator.comparing(TopicIdPartition::topicId)
                    .thenComparingInt(TopicIdPartition::partition);

    private static final String NO_CURSOR = "-";

    /** An offset in a replica. */
    record Place(TopicIdPartition partition, long offset) {

        /** Before every replica. */
        static final Place FIRST =
                new Place(new TopicIdPartition(new UUID(Long.MIN_VALUE, Long.MIN_VALUE), 0), 0);

        private String line() {
            return partition.topicId() + " " + partition.partition() + " " + offset;
        }

        private static Place parse(String line) {
            String[] fields = line.split(" ", -1);
            if (fields.length != 3) {
                throw new IllegalArgumentException("'" + line + "' is not a replica and an offset");
            }
            return new Place(
                    new TopicIdPartition(UUID.fromString(fields[0]), Integer.parseInt(fields[1])),
                    Long.parseLong(fields[2]));
        }
    }

    ScrubProgress {
        unrepaired = List.copyOf(unrepaired);
    }

    ScrubProgress at(Place place) {
        return new ScrubProgress(passEndMillis, Optional.of(place), unrepaired);
    }

    ScrubProgress passEnded(long nowMillis) {
        return new ScrubProgress(nowMillis, Optional.empty(), unrepaired);
    }

    boolean isUnrepaired(TopicIdPartition partition) {
        return unrepaired.stream().anyMatch(place -> place.partition().equals(partition));
    }

    ScrubProgress withUnrepaired(Place damage) {
        List<Place> all = new ArrayList<>(withoutUnrepaired(damage.partition()).unrepaired);
        all.add(damage);
        return new ScrubProgress(passEndMillis, cursor, all);
    }

    ScrubProgress withoutUnrepaired(TopicIdPartition partition) {
        return new ScrubProgress(
                passEndMillis,
                cursor,
                unrepaired.stream().filter(place -> !place.partition().equals(partition)).toList());
    }

    void write(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(Long.toString(passEndMillis));
        lines.add(cursor.map(Place::line).orElse(NO_CURSOR));
        unrepaired.forEach(place -> lines.add(place.line()));
        file(directory).write(lines);
    }

    /** Empty if none was written. */
    static Optional<ScrubProgress> read(Path directory) throws IOException {
        List<String> lines = file(directory).read();
        if (lines.size() < 2) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new ScrubProgress(
                            Long.parseLong(lines.get(0)),
                            Optional.of(lines.get(1))
                                    .filter(line -> !line.equals(NO_CURSOR))
                                    .map(Place::parse),
                            lines.stream().skip(2).map(Place::parse).toList()));
        } catch (IllegalArgumentException e) {
            throw new IOException(file(directory).path() + " is malformed: " + e.getMessage(), e);
        }
    }

    private static ChecksummedFile file(Path directory) {
        return new ChecksummedFile(directory.resolve("scrub-progress"), "kq-scrub-progress 1");
    }
}
