package io.kq.broker.request.redrive;

import io.kq.broker.request.redrive.ClientLog.Commit;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * One step of a redrive. Records go one at a time, so that after a failure the position says
 * exactly what was sent. Blocking.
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
     * @param selected the only letters to send; empty: all
     */
    public record Request(
            Map<Integer, Long> ends,
            int countMax,
            boolean skipFailed,
            List<Listing.Place> selected) {}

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

    private final RedriveLease.Owner owner;
    private final DeadLetterReader reader;
    private final RedriveTargets targets;
    private final Request request;
    private final List<RejectedException> skipped = new ArrayList<>();
    private int sentCount;
    private @Nullable RejectedException failure;

    /** In the current partition. */
    private RedrivePosition position = RedrivePosition.of(Commit.NONE);

    Redrive(
            RedriveLease.Owner owner,
            DeadLetterReader reader,
            RedriveTargets targets,
            Request request) {
        this.targets = targets;
        this.owner = owner;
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
        for (Listing.Place place : request.selected()) {
            if (place.offset() < 0 || place.offset() >= ends.getOrDefault(place.partition(), 0L)) {
                throw noLetter(place.partition(), place.offset());
            }
        }
        boolean more = false;
        Map<Integer, Commit> positions = reader.positions();
        for (var start : reader.starts(ends, positions).entrySet()) {
            int partition = start.getKey();
            long end = ends.getOrDefault(partition, 0L);
            Commit seen = positions.getOrDefault(partition, Commit.NONE);
            position = RedrivePosition.of(seen).advancedTo(start.getValue());
            if (!more && hasWork(partition, end)) {
                send(new TopicPartition(reader.topic(), partition), seen, end);
                more = hasWork(partition, end) || failure != null;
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

    private boolean hasWork(int partition, long end) {
        return request.selected().isEmpty()
                ? position.offset() < end
                : !pendingSelected(partition).isEmpty();
    }

    private List<Long> pendingSelected(int partition) {
        return request.selected().stream()
                .filter(place -> place.partition() == partition && !position.isDone(place.offset()))
                .map(Listing.Place::offset)
                .sorted()
                .toList();
    }

    private void send(TopicPartition id, Commit seen, long end) {
        RedriveLease lease;
        try {
            lease = RedriveLease.acquire(owner, reader.positionGroup(), id, seen);
        } catch (RejectedException rejection) {
            failure = rejection;
            return;
        }
        try {
            if (request.selected().isEmpty()) {
                long reached =
                        reader.scan(
                                id.partition(),
                                position.offset(),
                                end,
                                letter -> take(id, lease, letter));
                position = position.advancedTo(reached);
            } else {
                sendSelected(id, lease);
            }
        } catch (RejectedException rejection) {
            failure = rejection;
        }
        try {
            lease.release(position);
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

    private void sendSelected(TopicPartition id, RedriveLease lease) {
        for (long offset : pendingSelected(id.partition())) {
            if (!position.with(offset).fitsACommit()) {
                throw new RejectedException(
                        ErrorCode.LIMIT_EXCEEDED,
                        "The position in "
                                + id
                                + " has no room for more than its "
                                + position.runs().size()
                                + " runs of selected dead letters. Send back the letters between"
                                + " them first.");
            }
            if (reader.scan(id.partition(), offset, offset + 1, letter -> take(id, lease, letter))
                    == offset) {
                return;
            }
            if (!position.isDone(offset)) {
                throw noLetter(id.partition(), offset);
            }
        }
    }

    private RejectedException noLetter(int partition, long offset) {
        return new RejectedException(
                ErrorCode.NOT_FOUND,
                "Offset "
                        + offset
                        + " of "
                        + reader.topic()
                        + "-"
                        + partition
                        + " is not a dead letter of this group.");
    }

    private boolean take(TopicPartition id, RedriveLease lease, StoredLetter letter) {
        if (position.isDone(letter.offset())) {
            return true;
        }
        if (doneCount() >= request.countMax()) {
            return false;
        }
        try {
            targets.require(letter.source().topic());
            BatchRecord original = reader.original(letter);
            if (lease.needsRenewal()) {
                lease.renew(position);
            }
            owner.log().produce(letter.source(), unscheduled(original));
            sentCount++;
        } catch (RejectedException rejection) {
            skipOrStop(id, letter.offset(), rejection);
        }
        position =
                request.selected().isEmpty()
                        ? position.advancedTo(letter.offset() + 1)
                        : position.with(letter.offset());
        if (doneCount() % UNCOMMITTED_MAX == 0) {
            lease.renew(position);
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

    /** Its delivery time has passed, or is why it became a dead letter. */
    private static BatchRecord unscheduled(BatchRecord record) {
        return new BatchRecord(
                record.offset(),
                record.timestampMillis(),
                record.key(),
                record.value(),
                record.headers().stream()
                        .filter(header -> !header.key().equals(DeliveryTime.HEADER))
                        .toList());
    }
}
