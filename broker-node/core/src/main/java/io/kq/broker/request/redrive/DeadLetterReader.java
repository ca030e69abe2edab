package io.kq.broker.request.redrive;

import io.kq.broker.request.redrive.ClientLog.Commit;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads one group's dead letters and their originals for one call. The topic may also hold those of
 * other groups. Blocking.
 */
final class DeadLetterReader {

    private static final int FETCH_BYTES = 256 << 10;

    private static final Set<ErrorCode> GONE =
            Set.of(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    ErrorCode.TOPIC_NOT_FOUND,
                    ErrorCode.PARTITION_NOT_FOUND);

    private final ClientLog log;
    private final String groupId;
    private final String topic;
    private final BooleanSupplier timeIsUp;

    /** A call that has read nothing goes on whatever the time is, so that calls always advance. */
    private boolean advanced;

    /** Records often fail together with their neighbours in a batch. */
    private @Nullable SourceBatch lastSource;

    private record SourceBatch(
            TopicPartition partition, Optional<UUID> topicId, List<BatchRecord> records) {}

    DeadLetterReader(ClientLog log, String groupId, String topic, BooleanSupplier timeIsUp) {

        this.log = log;
        this.groupId = groupId;
        this.topic = topic;
        this.timeIsUp = timeIsUp;
    }

    String topic() {
        return topic;
    }

    /** The consumer group whose offsets say which dead letters were sent back. */
    String positionGroup() {
        return groupId + ".redrive";
    }

    Map<Integer, Commit> positions() {
        return log.committed(positionGroup(), topic);
    }

    /** Empty if the topic does not exist yet. */
    SortedMap<Integer, Long> ends() {
        try {
            return log.ends(topic);
        } catch (RejectedException rejection) {
            if (rejection.code() == ErrorCode.TOPIC_NOT_FOUND && !isDenial(rejection)) {
                return new TreeMap<>();
            }
            throw rejection;
        }
    }

    /** A topic that the caller may not see is reported as missing too, with the principal. */
    static boolean isDenial(RejectedException rejection) {
        return rejection.metadata().containsKey("principal");
    }

    /** Where each partition continues: at its position, unless retention has passed that. */
    SortedMap<Integer, Long> starts(Map<Integer, Long> ends, Map<Integer, Commit> positions) {
        SortedMap<Integer, Long> starts = ends.isEmpty() ? new TreeMap<>() : log.starts(topic);
        starts.replaceAll((partition, first) ->
                Math.max(first, positions.getOrDefault(partition, Commit.NONE).offset()));
        return starts;
    }

    /**
     * Offers the group's dead letters in {@code [from, to)} until one is declined or time is up.
     *
     * @return the offset before which all were taken
     */
    long scan(int partition, long from, long to, Predicate<StoredLetter> taker) {
        TopicPartition id = new TopicPartition(topic, partition);
        long next = from;
        while (next < to && !mustStop()) {
            ClientLog.Fetched fetched = log.fetch(id, Optional.empty(), next, FETCH_BYTES);
            if (fetched.nextOffset() <= next) {
                throw notYet(id, next);
            }
            for (BatchRecord record : fetched.records()) {
                StoredLetter letter = StoredLetter.parse(record).orElse(null);
                if (letter != null && letter.groupId().equals(groupId) && letter.offset() < to) {
                    if (mustStop() || !taker.test(letter)) {
                        return letter.offset();
                    }
                    advanced = true;
                }
            }
            advanced = true;
            next = Math.min(to, fetched.nextOffset());
        }
        return next;
    }

    /** An empty fetch does not show that a record is gone: its download may be slow. */
    private static RejectedException notYet(TopicPartition partition, long offset) {
        return new RejectedException(
                ErrorCode.OFFSET_NOT_AVAILABLE,
                "Offset " + offset + " of " + partition + " cannot be read yet.");
    }

    private boolean mustStop() {
        return advanced && timeIsUp.getAsBoolean();
    }

    /**
     * The dead letter's copy, or else the record in the source.
     *
     * @throws RejectedException NOT_FOUND if that is gone
     */
    BatchRecord original(StoredLetter letter) {

        return letter.copy()
                .or(() -> inLastSource(letter))
                .or(() -> inSource(letter))
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.NOT_FOUND,
                                "The dead letter holds no copy, and offset "
                                        + letter.sourceOffset()
                                        + " of "
                                        + letter.source()
                                        + " no longer exists."));
    }

    private Optional<BatchRecord> inSource(StoredLetter letter) {
        try {
            ClientLog.Fetched fetched =
                    log.fetch(letter.source(), letter.topicId(), letter.sourceOffset(), 1);
            if (fetched.nextOffset() <= letter.sourceOffset()) {
                throw notYet(letter.source(), letter.sourceOffset());
            }
            lastSource = new SourceBatch(letter.source(), letter.topicId(), fetched.records());
        } catch (RejectedException rejection) {
            if (!GONE.contains(rejection.code()) || isDenial(rejection)) {
                throw rejection;
            }
        }
        return inLastSource(letter);
    }

    /** After compaction, a fetch starts with a later record. */
    private Optional<BatchRecord> inLastSource(StoredLetter letter) {
        return Optional.ofNullable(lastSource)
                .filter(batch -> batch.partition().equals(letter.source()))
                .filter(batch -> batch.topicId().equals(letter.topicId()))
                .stream()
                .flatMap(batch -> batch.records().stream())
                .filter(record -> record.offset() == letter.sourceOffset())
                .findFirst();
    }
}
