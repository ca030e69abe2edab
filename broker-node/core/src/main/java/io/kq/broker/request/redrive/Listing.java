package io.kq.broker.request.redrive;

import io.kq.broker.request.redrive.ClientLog.Commit;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads one page of dead letters. Blocking. */
public final class Listing {

    /** A page stays below the 4 MiB that clients take. */
    private static final int PAGE_BYTES = 2 << 20;

    /** An upper bound on what encoding adds to a header, and to a dead letter with an error. */
    private static final int HEADER_BYTES = 16;

    private static final int ENTRY_BYTES = 1024;

    /** A place in the dead-letter topic. */
    public record Place(int partition, long offset) {
        public static final Place FIRST = new Place(0, 0);
    }

    /** Which dead letters to list. */
    public record Request(Place from, int countMax, boolean includeRedriven) {}

    /**
     * One dead letter.
     *
     * @param problem why there is no original
     */
    public record Entry(
            int partition,
            StoredLetter letter,
            boolean redriven,
            Optional<BatchRecord> original,
            Optional<RejectedException> problem) {}

    /**
     * The result.
     *
     * @param next empty: it is the last page
     */
    public record Page(
            String topic, List<Entry> entries, Optional<Place> next, Map<Integer, Long> ends) {}

    private final DeadLetterReader reader;
    private final Request request;
    private final List<Entry> entries = new ArrayList<>();
    private long pageBytes;

    Listing(DeadLetterReader reader, Request request) {
        this.reader = reader;
        this.request = request;
    }

    Page read() {
        Map<Integer, Long> ends = reader.ends();
        Map<Integer, Commit> positions = reader.positions();
        Place first = request.from();
        var starts = reader.starts(ends, request.includeRedriven() ? Map.of() : positions);
        for (var start : starts.tailMap(first.partition()).entrySet()) {
            int partition = start.getKey();
            long from =
                    Math.max(start.getValue(), partition == first.partition() ? first.offset() : 0);
            long end = ends.getOrDefault(partition, 0L);
            RedrivePosition position =
                    RedrivePosition.of(positions.getOrDefault(partition, Commit.NONE));
            long reached =
                    reader.scan(partition, from, end, letter -> add(partition, letter, position));
            if (reached < end) {
                Place next = new Place(partition, reached);
                return new Page(reader.topic(), entries, Optional.of(next), ends);
            }
        }
        return new Page(reader.topic(), entries, Optional.empty(), ends);
    }

    private boolean add(int partition, StoredLetter letter, RedrivePosition position) {
        boolean redriven = position.isDone(letter.offset());
        if (redriven && !request.includeRedriven()) {
            return true;
        }
        if (entries.size() >= request.countMax()) {
            return false;
        }
        Optional<BatchRecord> original = Optional.empty();
        Optional<RejectedException> problem = Optional.empty();
        try {
            original = Optional.of(requireSmall(reader.original(letter)));
        } catch (RejectedException rejection) {
            problem = Optional.of(rejection);
        }
        long bytes =
                ENTRY_BYTES
                        + textBytes(letter.cause())
                        + textBytes(letter.source().topic())
                        + original.map(Listing::sizeBytes).orElse(0L);
        if (!entries.isEmpty() && pageBytes + bytes > PAGE_BYTES) {
            return false;
        }
        pageBytes += bytes;
        entries.add(new Entry(partition, letter, redriven, original, problem));
        return true;
    }

    /** One such record must not keep a client from listing the others. */
    private static BatchRecord requireSmall(BatchRecord record) {
        long bytes = sizeBytes(record);
        if (bytes > MessageLimits.ORDINARY_BATCH_BYTES_MAX) {
            throw new RejectedException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "The record has "
                            + bytes
                            + " bytes, and a listing shows up to "
                            + MessageLimits.ORDINARY_BATCH_BYTES_MAX
                            + ". Read it from its source.");
        }
        return record;
    }

    private static long sizeBytes(BatchRecord record) {
        long bytes = length(record.key()) + length(record.value());
        for (BatchRecord.Header header : record.headers()) {
            bytes += HEADER_BYTES + textBytes(header.key()) + length(header.value());
        }
        return bytes;
    }

    /** At most so many in UTF-8. */
    private static long textBytes(String text) {
        return 3L * text.length();
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
