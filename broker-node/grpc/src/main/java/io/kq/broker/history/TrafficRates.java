package io.kq.broker.history;

import io.kq.broker.history.LineName.Measure;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** From counters that only grow to rates of the whole cluster. One thread; time is passed in. */
final class TrafficRates {

    private static final double NANOS_PER_SECOND = 1e9;

    private static final Map<Measure, ToLongFunction<NodeTraffic>> COUNTERS =
            Map.of(
                    Measure.RECORDS_IN, NodeTraffic::recordsIn,
                    Measure.BYTES_IN, NodeTraffic::bytesIn,
                    Measure.RECORDS_OUT, NodeTraffic::recordsOut,
                    Measure.BYTES_OUT, NodeTraffic::bytesOut);

    /** What each node said last, and when. */
    private final Map<Integer, Answer> last = new HashMap<>();

    private record Answer(long atNanos, NodeTraffic traffic) {}

    /**
     * What was moved a second since the last time.
     *
     * @param up nodes that should have answered
     * @param answers of those that did
     * @return NaN where one is missing, or nothing was known before
     */
    Map<Measure, Float> next(long nowNanos, Set<Integer> up, Map<Integer, NodeTraffic> answers) {
        boolean known = !last.isEmpty() && answers.keySet().containsAll(up);
        Map<Measure, Float> rates = new HashMap<>();
        COUNTERS.forEach((measure, counter) -> {
            double sum = 0;
            for (Map.Entry<Integer, NodeTraffic> node : answers.entrySet()) {
                sum += rate(nowNanos, counter, node.getKey(), node.getValue());
            }
            rates.put(measure, known ? (float) sum : Float.NaN);
        });
        last.keySet().retainAll(up);
        answers.forEach((node, traffic) -> last.put(node, new Answer(nowNanos, traffic)));
        return rates;
    }

    /** A node that was started anew counts from 0 again; one that is new here is not known yet. */
    private double rate(
            long nowNanos, ToLongFunction<NodeTraffic> counter, int node, NodeTraffic traffic) {
        Answer before = last.get(node);
        if (before == null || before.atNanos() >= nowNanos) {
            return 0;
        }
        long now = counter.applyAsLong(traffic);
        long then = counter.applyAsLong(before.traffic());
        return (now >= then ? now - then : now) * NANOS_PER_SECOND / (nowNanos - before.atNanos());
    }
}
