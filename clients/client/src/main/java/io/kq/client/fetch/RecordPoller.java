package io.kq.client.fetch;

import io.kq.client.metadata.ClusterView;
import io.kq.client.metadata.NodeRoutes;
import io.kq.client.metadata.StallVisitor;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The positions of a consumer, and the records at them. One thread at a time, except {@link
 * #wakeup} and where a method says "on the loop".
 */
public final class RecordPoller {

    /** Records of one poll: enough to make a poll cheap, few enough to come back soon. */
    private static final int RECORDS_MAX = 1000;

    /** Limit of one decompressed batch: many times what a broker accepts. */
    private static final int PLAIN_BYTES_MAX = 64 << 20;

    /** Given each record; the reader stands on it and moves on afterwards. */
    @FunctionalInterface
    public interface RecordVisitor {
        void onRecord(TopicPartition partition, RecordReader record);
    }

    /** A partition that is read. */
    private static final class Assigned {
        private final TopicPartition partition;

        /** Offset of the next record for the application. */
        private long position;

        /** The newest leader epoch seen. Never falls. */
        private int leaderEpoch;

        /** How far the log is known to have gone in that epoch: not so far as a seek ahead. */
        private long epochEnd;

        /** Counts the seeks: what was fetched for an older one is thrown away. */
        private long generation;

        private boolean paused;
        private @Nullable RejectedException failure;

        Assigned(TopicPartition partition, ReadPosition from, long generation) {
            this.partition = partition;
            this.position = from.offset();
            this.leaderEpoch = from.leaderEpoch();
            this.epochEnd = from.lastEpoch() == ReadPosition.NO_EPOCH ? 0 : from.offset();
            this.generation = generation;
        }

        /** Of the record before {@code offset} or a later one, or -1. */
        private int epochBefore(long offset) {
            return offset <= epochEnd ? leaderEpoch : ReadPosition.NO_EPOCH;
        }

        private void isIn(RecordBatchHeader batch) {
            if (batch.leaderEpoch() > leaderEpoch) {
                leaderEpoch = batch.leaderEpoch();
                epochEnd = batch.nextOffset();
            } else if (batch.leaderEpoch() == leaderEpoch) {
                epochEnd = Math.max(epochEnd, batch.nextOffset());
            }
        }
    }

    private final EventLoop loop;
    private final Clock clock;
    private final FetchBuffer buffer = new FetchBuffer();
    private final Stalls stalls;
    private final Fetcher fetcher;
    private final Map<TopicPartition, Assigned> assigned = new HashMap<>();

    /** Set when the loop has met a bug. */
    private volatile @Nullable RejectedException broken;

    /** Told by nobody yet; by partition. */
    private final Map<TopicPartition, Jumped> jumps = new HashMap<>();

    private long generations = 1;
    private final FetchMemory memory = new FetchMemory();
    private FetchItem.@Nullable Batches current;

    /** What is left of the current one. */
    private ByteBuffer rest = ByteBuffer.allocate(0);

    private @Nullable RecordReader reader;

    /** Records that the current poll has given. */
    private int given;

    /** Whose item left the buffer and was lost to an error: what follows it must not be read. */
    private @Nullable Assigned halfTaken;

    /** Throws what ended the last poll after it had given records. */
    private @Nullable Runnable putOff;

    public RecordPoller(EventLoop loop, Clock clock, FetchSettings settings, Ports ports) {
        this.loop = loop;
        this.clock = clock;
        this.stalls = new Stalls(clock);
        this.fetcher =
                new Fetcher(
                        loop,
                        settings,
                        new Fetcher.Ports(
                                ports.view(), ports.routes(), ports.links(), ports.offsets()),
                        buffer,
                        stalls);
        ports.view().addListener(fetcher);
    }

    /**
     * The ports through which a consumer reaches the cluster.
     *
     * @param routes over the same view
     */
    public record Ports(
            ClusterView view, NodeRoutes routes, FetchLinks links, OffsetLookup offsets) {}

    // ---- positions

    /** Reads these partitions from these offsets, and no others. Their topics are in the view. */
    public void assign(Map<TopicPartition, Long> offsets) {
        Set<TopicPartition> others = new HashSet<>(assigned.keySet());
        others.removeAll(offsets.keySet());
        remove(others);
        Map<TopicPartition, ReadPosition> positions = new HashMap<>();
        offsets.forEach((partition, offset) ->
                positions.put(partition, ReadPosition.in(ReadPosition.NO_EPOCH, offset)));
        add(positions);
    }

    /** Reads these partitions no more; all others go on. */
    public void remove(Set<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            if (assigned.remove(partition) != null) {
                loop.submit(() -> fetcher.stop(partition));
            }
        }
    }

    /** Reads these partitions too, from there. Their topics are in the view. */
    public void add(Map<TopicPartition, ReadPosition> positions) {
        positions.forEach((partition, from) -> {
            Assigned now = new Assigned(partition, from, generations++);
            assigned.put(partition, now);
            start(now);
        });
    }

    private void start(Assigned each) {
        long generation = each.generation;
        ReadPosition from =
                new ReadPosition(each.position, each.leaderEpoch, each.epochBefore(each.position));
        TopicPartition partition = each.partition;
        loop.submit(() -> fetcher.start(partition, generation, from));
    }

    public Set<TopicPartition> assignment() {
        return Set.copyOf(assigned.keySet());
    }

    /** Goes on at another offset. */
    public void seek(TopicPartition partition, long offset) {
        Assigned each = known(partition);
        each.position = offset;
        if (each.failure != null && each.failure.code() == ErrorCode.OFFSET_OUT_OF_RANGE) {
            each.epochEnd = 0; // the application knows, and says where: nobody is to doubt it again
        }
        restart(each);
    }

    /** Goes on from the position: all that was fetched ahead of it is fetched again. */
    private void restart(Assigned each) {
        each.generation = generations++;
        each.failure = null;
        if (!each.paused) {
            start(each);
        }
    }

    public void pause(Set<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            Assigned each = known(partition);
            if (!each.paused) {
                each.paused = true;
                each.generation = generations++;
                loop.submit(() -> fetcher.stop(partition));
            }
        }
    }

    public void resume(Set<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            Assigned each = known(partition);
            if (each.paused) {
                each.paused = false;
                restart(each);
            }
        }
    }

    /** Offset of the next record that {@link #poll} gives. */
    public long position(TopicPartition partition) {
        return known(partition).position;
    }

    /**
     * A leader epoch in which the log is known to have gone up to {@code offset}: that of the
     * record before it or a later one; or -1.
     */
    public int leaderEpoch(TopicPartition partition, long offset) {
        return known(partition).epochBefore(offset);
    }

    /** Gives each partition that cannot be read now: all that {@link #poll} is silent about. */
    public void stalls(StallVisitor visitor) {
        stalls.visit(visitor);
    }

    private Assigned known(TopicPartition partition) {
        Assigned each = assigned.get(partition);
        if (each == null) {
            throw new IllegalStateException(partition + " is not assigned");
        }
        return each;
    }

    /** From where to where a position jumped. */
    private record Jumped(long from, long to) {}

    /** Told of positions that jumped. */
    @FunctionalInterface
    public interface JumpVisitor {
        void onJump(TopicPartition partition, long from, long to);
    }

    /** Gives each position that has jumped since the last time. */
    public void takeJumps(JumpVisitor visitor) {
        if (!jumps.isEmpty()) {
            jumps.forEach((partition, jump) -> visitor.onJump(partition, jump.from(), jump.to()));
            jumps.clear();
        }
    }

    // ---- records

    /**
     * Gives records that have arrived; waits for the first one, at most {@code timeout}.
     *
     * @throws RejectedException what ended the reading of a partition, after all records before it
     *     were given; again each time, until it is sought, paused or no longer assigned
     */
    public void poll(Duration timeout, RecordVisitor visitor) {
        poll(timeout, visitor, false);
    }

    /** The same, and the bytes of all records given stay where they are until the next poll. */
    public void pollInPlace(Duration timeout, RecordVisitor visitor) {
        poll(timeout, visitor, true);
    }

    /**
     * Positions are behind what was given: thrown away with an error, it would be committed unread.
     */
    private void poll(Duration timeout, RecordVisitor visitor, boolean inPlace) {
        Runnable thrower = putOff;
        putOff = null;
        if (thrower != null) {
            thrower.run();
        }
        given = 0;
        try {
            give(timeout, visitor, inPlace);
        } catch (RuntimeException | Error e) {
            if (reader != null) {
                reader.rewind(); // it may stand on a record that was not given
            }
            if (given == 0) {
                throw e;
            }
            if (!(e instanceof OutOfMemoryError)) { // which may be over once these are let go
                putOff =
                        () -> {
                            throw e;
                        };
            }
        }
    }

    private void give(Duration timeout, RecordVisitor visitor, boolean inPlace) {
        fetchHalfTakenAgain();
        long deadlineNanos = clock.nanoTime() + timeout.toNanos();
        while (given < RECORDS_MAX) {
            if (current == null && !takeNext()) {
                if (given > 0) {
                    return;
                }
                throwFailure();
                if (buffer.takeWakeup()) {
                    return;
                }
                if (!await(deadlineNanos - clock.nanoTime())) {
                    return;
                }
                continue;
            }
            read(visitor);
            if (inPlace && given > 0) {
                return; // the next message would take the same memory
            }
        }
    }

    private boolean await(long leftNanos) {
        if (leftNanos <= 0) {
            return false;
        }
        try {
            buffer.await(leftNanos);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void throwFailure() {
        RejectedException bug = broken;
        if (bug != null) {
            throw bug;
        }
        for (Assigned each : assigned.values()) {
            if (each.failure != null && !each.paused) {
                throw each.failure;
            }
        }
    }

    /** Takes items until one has records; false if there is none. */
    private boolean takeNext() {
        for (FetchItem item = buffer.poll(); item != null; item = buffer.poll()) {
            Assigned each = assigned.get(item.partition());
            if (each == null || each.generation != item.generation()) {
                if (item instanceof FetchItem.Batches old) {
                    old.data().drop();
                    old.from().giveBack(old.sizeBytes());
                }
            } else {
                halfTaken = each;
                take(item, each);
                halfTaken = null;
                if (current != null) {
                    return true;
                }
            }
        }
        return false;
    }

    private void take(FetchItem item, Assigned each) {
        if (item instanceof FetchItem.Batches batches) {
            current = batches;
            rest = batches.data().take(memory);
        } else if (item instanceof FetchItem.Jump jump) {
            jumps.merge(
                    each.partition,
                    new Jumped(each.position, jump.offset()),
                    (first, last) -> new Jumped(first.from(), last.to()));
            each.position = jump.offset();
            each.epochEnd = Math.min(each.epochEnd, jump.offset());
        } else if (item instanceof FetchItem.Failure failure) {
            each.failure = located(failure.why(), each);
        }
    }

    /** Not in the error's handler, where memory may still be short; again until it is done. */
    private void fetchHalfTakenAgain() {
        Assigned each = halfTaken;
        if (each != null && each.equals(assigned.get(each.partition))) {
            restart(each);
        }
        halfTaken = null;
    }

    private static RejectedException located(RejectedException why, Assigned each) {
        return why.with("partition", each.partition.toString())
                .with("offset", Long.toString(each.position));
    }

    /** Reads on in the current batches. */
    private void read(RecordVisitor visitor) {
        FetchItem.Batches batches = current;
        Assigned each = batches == null ? null : assigned.get(batches.partition());
        if (batches == null || each == null || each.generation != batches.generation()) {
            drop();
            return;
        }
        try {
            while (given < RECORDS_MAX && moveToRecord(each)) {
                RecordReader record = reader;
                if (record != null && record.offset() >= each.position) {
                    visitor.onRecord(each.partition, record);
                    each.position = record.offset() + 1;
                    given++;
                }
            }
            if (reader == null && !rest.hasRemaining()) {
                each.position = Math.max(each.position, batches.nextOffset());
                drop();
            }
        } catch (RejectedException corrupt) {
            each.failure = located(corrupt, each);
            each.generation = generations++;
            TopicPartition partition = each.partition;
            loop.submit(() -> fetcher.stop(partition));
            drop();
        }
    }

    /** Moves to the next record of data; false at the end of the batches. */
    private boolean moveToRecord(Assigned each) {
        while (true) {
            RecordReader open = reader;
            if (open == null) {
                if (!rest.hasRemaining()) {
                    return false;
                }
                open = RecordReader.openNext(rest, PLAIN_BYTES_MAX);
                each.isIn(open.header());
                reader = open;
            }
            if (!open.isControl() && open.advance()) {
                return true;
            }
            each.position = Math.max(each.position, open.header().nextOffset());
            reader = null;
        }
    }

    /** Their memory is used again when the next ones are taken. */
    private void drop() {
        FetchItem.Batches batches = current;
        current = null;
        reader = null;
        if (batches != null) {
            batches.from().giveBack(batches.sizeBytes());
        }
    }

    /** Makes the current or next {@link #poll} return at once. Any thread. */
    public void wakeup() {
        buffer.wakeup();
    }

    /** Nothing can be read any more: each poll fails with this. Any thread. */
    public void fail(RejectedException why) {
        broken = why;
        buffer.wakeup();
    }

    /** Ends all streams. On the loop. */
    public void close() {
        fetcher.close();
        buffer.close();
    }
}
