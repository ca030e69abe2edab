package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.report.Sample;
import java.util.Map;

/**
 * Figures: the p99 of each of the {@link SmallApplications} in milliseconds, and the bulk {@code
 * rate} in MiB per second.
 */
public record BulkWritesLoad(int partitions, int mebibytesPerSecond) implements Load {
    @Override
    public Map<String, Double> run(Round round) throws Exception {
        try (var applications = new SmallApplications(round, partitions, mebibytesPerSecond)) {
            applications.awaitSteady();
            Usage start = applications.usage();
            applications.runFor(round.length());
            Usage used = applications.usage().since(start);
            applications.finish();
            Map<String, Double> figures = applications.p99Millis();
            figures.putAll(used.consumed(SmallApplications.BULK_BYTES));
            double bulkBytesPerSecond = used.perSecond() * SmallApplications.BULK_BYTES;
            figures.put(Sample.ACHIEVED, 100 * bulkBytesPerSecond / (mebibytesPerSecond << 20));
            return figures;
        }
    }
}
