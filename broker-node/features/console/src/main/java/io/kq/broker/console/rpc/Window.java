package io.kq.broker.console.rpc;

import io.kq.v1.Error;
import io.kq.v1.FetchData;
import io.kq.v1.FetchSubscription;
import io.kq.v1.IsolationLevel;
import io.kq.v1.Record;
import io.kq.v1.RecordFormat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Records that are wanted between two offsets of a partition: the first ones or the last ones, so
 * many and so large as may be. One thread.
 */
final class Window {

    private final int partition;
    private final long end;
    private final Keep keep;
    private final PageSize page;
    private final Deque<Record> found = new ArrayDeque<>();
    private Optional<Error> error = Optional.empty();

    /** From here on all is found that is wanted: what was found before it had to make room. */
    private long from;

    private boolean cut;
    private long position;
    private long bytes;
    private boolean full;

    /**
     * What is kept where there is more than is wanted.
     *
     * @param newest the last ones, else the first ones
     * @param recordsMax at least 1
     * @param bytesMax what they have together
     * @param anyway whether one record may exceed that, if the page has room for it
     */
    record Keep(boolean newest, int recordsMax, long bytesMax, boolean anyway) {}

    /** Not read yet; {@code end} is exclusive. */
    Window(int partition, long from, long end, Keep keep, PageSize page) {
        this.page = page;
        this.partition = partition;
        this.from = from;
        this.position = from;
        this.end = end;
        this.keep = keep;
    }

    int partition() {
        return partition;
    }

    /** Whether there is nothing more to read, or to find. */
    boolean isDone() {
        return full || error.isPresent() || position >= end;
    }

    /** What to ask the partition's leader for next. */
    FetchSubscription next(String topic, IsolationLevel isolation, int bytesAtMost) {
        return FetchSubscription.newBuilder()
                .setSubscriptionId(partition)
                .setTopic(topic)
                .setPartition(partition)
                .setOffset(position)
                .setFormat(RecordFormat.RECORD_FORMAT_PLAIN)
                .setIsolation(isolation)
                .setMaxBytes(bytesAtMost)
                .build();
    }

    /** Takes what was answered. */
    void take(FetchData data, Predicate<Record> wanted, SearchDeadline deadline) {
        if (data.hasError()) {
            error = Optional.of(data.getError());
            return;
        }
        for (Record record : data.getPlain().getRecordsList()) {
            if (record.getOffset() >= end) {
                position = end;
                return;
            }
            if (record.getOffset() >= position) {
                if (deadline.isOver()) {
                    return;
                }
                if (wanted.test(record) && !add(record)) {
                    full = true;
                    return;
                }
                position = record.getOffset() + 1;
            }
        }
        position = Math.min(end, Math.max(position, data.getNextOffset()));
    }

    /** False: there is no room for it. */
    private boolean add(Record record) {
        int size = PageSize.of(record);
        if (!keep.newest() && !fits(size)) {
            return false;
        }
        while (!found.isEmpty() && !fits(size)) {
            Record oldest = found.removeFirst();
            bytes -= PageSize.of(oldest);
            page.remove(PageSize.of(oldest));
            cutBehind(oldest);
        }
        if (fits(size)) {
            page.add(size);
            found.add(record);
            bytes += size;
        } else {
            cutBehind(record);
        }
        return true;
    }

    private boolean fits(int size) {
        return found.size() < keep.recordsMax()
                && page.hasRoomFor(size)
                && (bytes + size <= keep.bytesMax() || (keep.anyway() && found.isEmpty()));
    }

    private void cutBehind(Record record) {
        from = record.getOffset() + 1;
        cut = true;
    }

    /** Whether there was more than there is room for. */
    boolean isCut() {
        return cut;
    }

    long from() {
        return from;
    }

    /** Where the search came to: behind it is what was not looked at. */
    long position() {
        return position;
    }

    /** Oldest first. */
    List<Record> found() {
        return List.copyOf(found);
    }

    long bytes() {
        return bytes;
    }

    Optional<Error> error() {
        return error;
    }
}
