package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.report.Sample;
import java.util.Map;

/** The CPU time of all nodes without clients, as {@code cpu} in percent of one core. */
public record IdleCpuLoad() implements Load {

    @Override
    public Map<String, Double> run(Round round) throws InterruptedException {
        Thread.sleep(round.leadIn().toMillis());
        Usage start = Usage.now(round.cluster(), 0);
        Thread.sleep(round.length().toMillis());
        Usage used = Usage.now(round.cluster(), 0).since(start);
        return Map.of(Sample.CPU, 100.0 * used.cpuNanos() / used.nanos());
    }
}
