package io.kq.benchmark.compare;

import io.kq.benchmark.compare.load.Load;
import io.kq.benchmark.compare.report.Row;
import io.kq.benchmark.compare.report.Row.Unit;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A load and the rows that it yields. The first row decides when the warm-up ends.
 *
 * @param name what {@code --rows} matches
 * @param kqClient whether it also runs with kq's own client
 * @param warmUpWeight its share of the time for warm-ups; 0: it has none
 * @param overheadSeconds about how much longer than the measured time a round takes
 * @param roundTrip added between the nodes
 */
record Workload(
        String name,
        Load load,
        boolean kqClient,
        int warmUpWeight,
        int overheadSeconds,
        Duration roundTrip,
        List<Row> rows) {

    static Workload of(String name, Load load) {
        return new Workload(name, load, false, 1, 2, Duration.ZERO, List.of());
    }

    Workload withKqClient() {
        return new Workload(name, load, true, warmUpWeight, overheadSeconds, roundTrip, rows);
    }

    Workload warmUpWeight(int weight) {
        return new Workload(name, load, kqClient, weight, overheadSeconds, roundTrip, rows);
    }

    Workload overheadSeconds(int seconds) {
        return new Workload(name, load, kqClient, warmUpWeight, seconds, roundTrip, rows);
    }

    Workload roundTrip(Duration time) {
        return new Workload(name, load, kqClient, warmUpWeight, overheadSeconds, time, rows);
    }

    boolean hasFigure(String figure) {
        return rows.stream().anyMatch(row -> row.figure().equals(figure));
    }

    Workload row(String figure, String label, Unit unit) {
        return with(new Row(name, figure, label, unit, false));
    }

    /** A row that the README always shows. */
    Workload headline(String figure, String label, Unit unit) {
        return with(new Row(name, figure, label, unit, true));
    }

    /** The same with only the rows that match. */
    Workload withRows(Predicate<Row> kept) {
        List<Row> some = rows.stream().filter(kept).toList();
        return new Workload(name, load, kqClient, warmUpWeight, overheadSeconds, roundTrip, some);
    }

    private Workload with(Row row) {
        List<Row> all = Stream.concat(rows.stream(), Stream.of(row)).toList();
        return new Workload(name, load, kqClient, warmUpWeight, overheadSeconds, roundTrip, all);
    }
}
