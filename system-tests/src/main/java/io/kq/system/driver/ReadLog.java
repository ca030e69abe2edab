package io.kq.system.driver;

import io.kq.system.driver.Clients.Delivered;
import io.kq.system.history.Event;
import io.kq.system.history.HistoryWriter;
import io.kq.system.history.WrittenValue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Writes down what one reader is given. One thread. */
final class ReadLog {

    private final String reader;
    private final HistoryWriter history;

    /** By partition: the offset that is asked for next. */
    private final Map<Integer, Long> nexts = new ConcurrentHashMap<>();

    ReadLog(String reader, HistoryWriter history) {
        this.reader = reader;
        this.history = history;
    }

    /** By partition: the offset that is asked for next. Any thread. */
    Map<Integer, Long> nexts() {
        return nexts;
    }

    /** Reading begins, or goes on, at this offset. */
    void stand(int partition, long offset) {
        nexts.put(partition, offset);
        history.write(t -> new Event.Positioned(t, reader, partition, offset));
    }

    /** These records came. */
    void read(List<Delivered> records) {
        for (int from = 0; from < records.size(); ) {
            int to = from + 1;
            while (to < records.size() && follows(records.get(to - 1), records.get(to))) {
                to++;
            }
            polled(records.subList(from, to));
            from = to;
        }
    }

    private static boolean follows(Delivered one, Delivered other) {
        return one.partition() == other.partition() && one.offset() + 1 == other.offset();
    }

    private void polled(List<Delivered> run) {
        int partition = run.get(0).partition();
        long first = run.get(0).offset();
        long[] values = new long[run.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = WrittenValue.read(run.get(i).value(), partition);
        }
        long position = nexts.getOrDefault(partition, first);
        nexts.put(partition, first + values.length);
        history.write(t -> new Event.Polled(t, reader, partition, position, -1, first, values));
    }
}
