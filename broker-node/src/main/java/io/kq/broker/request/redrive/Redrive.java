package io.kq.broker.request.redrive;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * One step of a redrive. Records go one at a time, so that what was sent is always a prefix of a
 * partition's dead letters, and one offset describes it. Blocking.
 */
public final class Redrive {

    /** How many records a crash can make the next redrive repeat. */
    private static final int UNCOMMITTED_MAX = 100;

    /** Errors about one dead letter, which no later attempt is likely to avoid. */
    private static final Set<ErrorCode> PERMANENT =
            Set.of(
                    ErrorCode.NOT_FOUND,
                    ErrorCode.TOPIC_NOT_FOUND,
                    ErrorCode.PARTITION_NOT_FOUND,
                    ErrorCode.INVALID_TOPIC_NAME,
                    ErrorCode.MESSAGE_TOO_LARGE,
                    ErrorCode.INVALID_RECORD);

    /**
     * What to send back.
     *
     * @param ends of the dead-letter topic's partitions; empty: the current ones
     * @param countMax how many to send back or skip
     */
    public record Request(Map<Integer, Long> ends, int countMax, boolean skipFailed) {}

    /**
     * What the step did.
     *
     * @param more whether it ended before {@code ends}
     * @param failure why it stopped; definite only if the stored position covers all that was sent
     */
    public record Outcome(
            String topic,
            int sentCount,
            List<RejectedException> skipped,
            boolean more,
            Map<Integer, Long> ends,
            Optional<RejectedException> failure) {}

    private final ClientLog log;
    private final DeadLetterReader reader;
    private final Request request;
    private final List<RejectedException> skipped = new ArrayList<>();
    private int sentCount;
    private @Nullable RejectedException failure;

    /** In the current partition: the offset after the last dead letter that is done. */
    private long position;

    private long committed;

    Redrive(ClientLog log, DeadLetterReader reader, Request request) {
        this.log = log;
        this.reader = reader;
        this.request = request;
    }

    /** Throws a failure if nothing has changed, so that the call can be repeated. */
    Outcome run() {
        SortedMap<Integer, Long> ends = reader.ends();
        if (!request.ends().isEmpty()) {
            ends.replaceAll(
                    (partition, end) -> Math.min(end, request.ends().getOrDefault(partition, 0L)));
        }
        boolean more = false;
        for (var start : reader.starts(ends, reader.positions()).entrySet()) {
            long end = ends.getOrDefault(start.getKey(), 0L);
            if (!more && start.getValue() < end) {
                send(new TopicPartition(reader.topic(), start.getKey()), start.getValue(), end);
                more = position < end || failure != null;
            }
        }
        if (failure != null && failure.definite() && doneCount() == 0) {
            throw failure;
        }
        return new Outcome(
                reader.topic(), sentCount, skipped, more, ends, Optional.ofNullable(failure));
    }

    private int doneCount() {
        return sentCount + skipped.size();
    }

    private void send(TopicPartition id, long from, long to) {
        position = from;
        committed = from;
        try {
            // A caller that may not commit would send the same records with every call.
            log.commit(reader.positionGroup(), id, from, true);
            position = reader.scan(id.partition(), from, to, letter -> take(id, letter));
        } catch (RejectedException rejection) {
            failure = rejection;
        }
        try {
            commit(id);
        } catch (RejectedException rejection) {
            failure =
                    new RejectedException(
                                    rejection.code(),
                                    "Cannot store the position of the redrive, so the next one may"
                                            + " repeat records: "
                                            + rejection.getMessage())
                            .indefinite();
        }
    }

    private void commit(TopicPartition id) {
        if (position > committed) {
            log.commit(reader.positionGroup(), id, position, false);
            committed = position;
        }
    }

    private boolean take(TopicPartition id, StoredLetter letter) {
        if (doneCount() >= request.countMax()) {
            return false;
        }
        try {
            log.produce(letter.source(), reader.original(letter));
            sentCount++;
        } catch (RejectedException rejection) {
            skipOrStop(id, letter.offset(), rejection);
        }
        position = letter.offset() + 1;
        if (doneCount() % UNCOMMITTED_MAX == 0) {
            commit(id);
        }
        return true;
    }

    private void skipOrStop(TopicPartition id, long offset, RejectedException cause) {
        boolean permanent = PERMANENT.contains(cause.code()) && !DeadLetterReader.isDenial(cause);
        RejectedException named =
                new RejectedException(
                        cause.code(),
                        "Cannot send back offset "
                                + offset
                                + " of "
                                + id
                                + ": "
                                + cause.getMessage(),
                        cause.definite(),
                        Map.of("skippable", Boolean.toString(permanent)));
        if (!request.skipFailed() || !permanent) {
            throw named;
        }
        skipped.add(named);
    }
}
