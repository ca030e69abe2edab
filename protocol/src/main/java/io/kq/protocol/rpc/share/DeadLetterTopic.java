package io.kq.protocol.rpc.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RecordMessages;
import io.kq.protocol.share.DeadLetter;
import io.kq.protocol.share.DeadLetterQueue;
import io.kq.v1.FetchData;
import io.kq.v1.GetShareGroupRequest;
import io.kq.v1.Record;
import io.kq.v1.ShareGroupServiceGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A group's dead letters, read and sent back with ordinary fetches, produces and commits. */
public final class DeadLetterTopic implements DeadLetterQueue {

    private static final String POSITION_SUFFIX = ".redrive";
    private static final int PAGE_BYTES = 256 << 10;

    /** How many records a crash can make the next redrive repeat. */
    private static final int UNCOMMITTED_MAX = 100;

    private static final int SKIPPED_LISTED_MAX = 100;

    private static final Set<ErrorCode> GONE =
            Set.of(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    ErrorCode.TOPIC_NOT_FOUND,
                    ErrorCode.PARTITION_NOT_FOUND);

    /** Errors about one dead letter, which no later attempt is likely to avoid. */
    private static final Set<ErrorCode> PERMANENT =
            Set.of(
                    ErrorCode.NOT_FOUND,
                    ErrorCode.TOPIC_NOT_FOUND,
                    ErrorCode.PARTITION_NOT_FOUND,
                    ErrorCode.MESSAGE_TOO_LARGE,
                    ErrorCode.INVALID_RECORD);

    private final LogCalls log;
    private final String group;
    private final String topic;

    private DeadLetterTopic(LogCalls log, String group, String topic) {
        this.log = log;
        this.group = group;
        this.topic = topic;
    }

    /**
     * Looks up the group's dead-letter topic.
     *
     * @throws RejectedException GROUP_NOT_FOUND; FAILED_PRECONDITION if it has none
     */
    public static DeadLetterQueue of(BlockingCalls calls, String group) {
        String topic =
                calls.ask(
                                ShareGroupServiceGrpc.getGetShareGroupMethod(),
                                GetShareGroupRequest.newBuilder().setGroup(group).build())
                        .getDeadLetterTopic();
        if (topic.isEmpty()) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Share group '"
                            + group
                            + "' has no dead-letter topic: its config"
                            + " errors.deadletterqueue.topic.name is not set, or names a topic that"
                            + " the caller may not describe.");
        }
        return new DeadLetterTopic(new LogCalls(calls), group, topic);
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public String positionGroup() {
        return group + POSITION_SUFFIX;
    }

    @Override
    public Map<Integer, Long> ends() {
        try {
            return log.offsets(topic, false);
        } catch (RejectedException rejection) {
            // A topic that the caller may not see is reported as missing too, with the principal.
            if (rejection.code() == ErrorCode.TOPIC_NOT_FOUND
                    && !rejection.metadata().containsKey("principal")) {
                return Map.of();
            }
            throw rejection;
        }
    }

    /** Where each partition continues: after what was sent back, or deleted. */
    private SortedMap<Integer, Long> starts(Map<Integer, Long> ends, Map<Integer, Long> positions) {
        SortedMap<Integer, Long> starts =
                ends.isEmpty() ? new TreeMap<>() : log.offsets(topic, true);
        starts.replaceAll(
                (partition, first) -> Math.max(first, positions.getOrDefault(partition, 0L)));
        return starts;
    }

    @Override
    public void read(Map<Integer, Long> ends, boolean redriven, Predicate<DeadLetter> visitor) {
        Map<Integer, Long> positions = log.committed(positionGroup(), topic);
        for (var start : starts(ends, redriven ? Map.of() : positions).entrySet()) {
            int partition = start.getKey();
            long position = positions.getOrDefault(partition, 0L);
            if (!scan(
                    partition,
                    start.getValue(),
                    ends.getOrDefault(partition, 0L),
                    letter -> visitor.test(describe(partition, letter, position)))) {
                return;
            }
        }
    }

    /** Visits the group's dead letters in {@code [from, to)}. False if the visitor stopped it. */
    private boolean scan(int partition, long from, long to, Predicate<StoredLetter> visitor) {
        TopicPartition id = new TopicPartition(topic, partition);
        for (long next = from; next < to; ) {
            FetchData page = log.fetch(id, Optional.empty(), next, PAGE_BYTES);
            for (Record record : page.getPlain().getRecordsList()) {
                Optional<StoredLetter> letter =
                        StoredLetter.parse(record).filter(one -> one.group().equals(group));
                if (record.getOffset() < to && letter.isPresent() && !visitor.test(letter.get())) {
                    return false;
                }
            }
            if (page.getNextOffset() <= next) {
                throw new RejectedException(
                        ErrorCode.OFFSET_NOT_AVAILABLE,
                        id + " ends at offset " + next + ", before offset " + to + ".");
            }
            next = page.getNextOffset();
        }
        return true;
    }

    private DeadLetter describe(int partition, StoredLetter letter, long position) {
        Optional<Record> original = Optional.empty();
        Optional<RejectedException> problem = Optional.empty();
        try {
            original = Optional.of(original(letter));
        } catch (RejectedException rejection) {
            problem = Optional.of(rejection);
        }
        return new DeadLetter(
                partition,
                letter.stored().getOffset(),
                letter.stored().getTimestampMs(),
                letter.source(),
                letter.deliveryCount(),
                letter.cause(),
                letter.stored().getOffset() < position,
                original.map(RecordMessages::fromProto),
                problem);
    }

    private Record original(StoredLetter letter) {
        if (letter.copy().isPresent()) {
            return letter.copy().get();
        }
        DeadLetter.Source source = letter.source();
        List<Record> records = List.of();
        try {
            records =
                    log.fetch(source.partition(), letter.topicId(), source.offset(), 1)
                            .getPlain()
                            .getRecordsList();
        } catch (RejectedException rejection) {
            if (!GONE.contains(rejection.code()) || rejection.metadata().containsKey("principal")) {
                throw rejection;
            }
        }
        // After compaction the fetch starts with a later record.
        return records.stream()
                .filter(record -> record.getOffset() == source.offset())
                .findFirst()
                .orElseThrow(
                        () ->
                                new RejectedException(
                                        ErrorCode.NOT_FOUND,
                                        "The dead letter holds no copy, and offset "
                                                + source.offset()
                                                + " of "
                                                + source.partition()
                                                + " no longer exists."));
    }

    @Override
    public Redrive redrive(Map<Integer, Long> ends, long countMax, boolean skipFailed) {
        Run run = new Run(countMax, skipFailed);
        Optional<RejectedException> failure = Optional.empty();
        try {
            for (var start : starts(ends, log.committed(positionGroup(), topic)).entrySet()) {
                run.redrive(
                        start.getKey(), start.getValue(), ends.getOrDefault(start.getKey(), 0L));
            }
        } catch (RejectedException rejection) {
            failure = Optional.of(rejection);
        }
        return new Redrive(run.sentCount, run.skippedCount, List.copyOf(run.skipped), failure);
    }

    /** One redrive. Records go one at a time, so that what was sent is always a prefix. */
    private final class Run {
        private final long countMax;
        private final boolean skipFailed;
        private final List<RejectedException> skipped = new ArrayList<>();
        private long sentCount;
        private long skippedCount;

        /** In the current partition: the offset after the last dead letter that is done. */
        private long position;

        Run(long countMax, boolean skipFailed) {
            this.countMax = countMax;
            this.skipFailed = skipFailed;
        }

        void redrive(int partition, long from, long to) {
            if (from >= to || isFull()) {
                return;
            }
            TopicPartition id = new TopicPartition(topic, partition);
            // A caller that may not commit would send the same records with every run.
            log.commit(positionGroup(), id, from, true);
            position = from;
            try {
                if (scan(partition, from, to, letter -> take(id, letter))) {
                    position = to;
                }
            } finally {
                if (position > from) {
                    log.commit(positionGroup(), id, position, false);
                }
            }
        }

        private boolean isFull() {
            return sentCount + skippedCount >= countMax;
        }

        private boolean take(TopicPartition id, StoredLetter letter) {
            long offset = letter.stored().getOffset();
            try {
                // With its old timestamp, retention could delete the record before it is read.
                log.produce(
                        letter.source().partition(),
                        original(letter).toBuilder().clearTimestampMs().build());
                sentCount++;
            } catch (RejectedException rejection) {
                skipOrStop(id, offset, rejection);
            }
            position = offset + 1;
            if ((sentCount + skippedCount) % UNCOMMITTED_MAX == 0) {
                log.commit(positionGroup(), id, position, false);
            }
            return !isFull();
        }

        private void skipOrStop(TopicPartition id, long offset, RejectedException cause) {
            boolean permanent =
                    PERMANENT.contains(cause.code()) && !cause.metadata().containsKey("principal");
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
                            Map.of(SKIPPABLE, Boolean.toString(permanent)));
            if (!skipFailed || !permanent) {
                throw named;
            }
            if (skippedCount++ < SKIPPED_LISTED_MAX) {
                skipped.add(named);
            }
        }
    }
}
