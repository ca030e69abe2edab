package io.kq.broker.continuity.core;

import java.util.ArrayList;
import java.util.List;

/**
 * How far one voter's disk has come. The voter adds a mark at each start and whenever its Raft logs
 * have grown, and makes it durable before anybody hears of it. So of any two views of a voter one
 * includes the other, unless its disk went back in time.
 *
 * <p>A counter alone would not do: a restored disk that runs for long enough passes any number. A
 * mark therefore names the process that made it.
 *
 * @param floor every mark up to this sequence number counts as included
 * @param marks the last one of each recent process, oldest first
 */
public record History(long floor, List<Mark> marks) {

    /** Of a disk that has never made a mark. */
    public static final History EMPTY = new History(0, List.of());

    static final int RUNS_MAX = 32;

    /** More marks than a voter makes in a century. */
    private static final long BEYOND_REACH = 1L << 32;

    /**
     * One point in a history.
     *
     * @param run random for each process
     * @param sequence rises across processes
     */
    public record Mark(long run, long sequence) {}

    public History {
        marks = List.copyOf(marks);
    }

    /** Of the newest mark. */
    public long sequence() {
        return marks.isEmpty() ? floor : newest().sequence();
    }

    /** Whether {@code other} is this history or an earlier state of it. */
    public boolean includes(History other) {
        return other.sequence() <= floor
                || (!other.marks.isEmpty() && marks.stream().anyMatch(other::endsBy));
    }

    /** Whether the same process made the newest mark of both, or neither has one. */
    public boolean isSameRunAs(History other) {
        return (marks.isEmpty() || other.marks.isEmpty())
                ? marks.equals(other.marks)
                : newest().run() == other.newest().run();
    }

    /** Whether the voter went back in time and has run since: neither includes the other. */
    boolean forksFrom(History other) {
        return !includes(other) && !other.includes(this);
    }

    /** With one more mark by the process {@code run}. */
    History advanced(long run) {
        List<Mark> next = new ArrayList<>(marks);
        if (!marks.isEmpty() && newest().run() == run) {
            next.remove(next.size() - 1);
        }
        next.add(new Mark(run, sequence() + 1));
        long nextFloor = next.size() > RUNS_MAX ? next.remove(0).sequence() : floor;
        return new History(nextFloor, next);
    }

    /** A history that includes this one, {@code other}, and whatever else followed either. */
    History superseding(History other) {
        return new History(Math.max(sequence(), other.sequence()) + BEYOND_REACH, List.of());
    }

    private boolean endsBy(Mark mark) {
        return mark.run() == newest().run() && mark.sequence() >= sequence();
    }

    private Mark newest() {
        return marks.get(marks.size() - 1);
    }
}
