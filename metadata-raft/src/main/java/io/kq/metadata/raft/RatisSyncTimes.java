package io.kq.metadata.raft;

import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.impl.RatisMetricRegistryImpl;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.metrics.RaftLogMetricsBase;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;

/**
 * Reads the fsync latency of a Raft log from Ratis' metrics. A leader with a slow disk loses its
 * leadership, and nothing else shows the cause. Any thread.
 */
final class RatisSyncTimes {

    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    private RatisSyncTimes() {}

    /** The p99 sync time over the last minutes, in seconds; 0 before the first sync. */
    static double seconds(RaftGroupMemberId log) {
        for (RatisMetricRegistry registry : MetricRegistries.global().getMetricRegistries()) {
            if (registry instanceof RatisMetricRegistryImpl metrics
                    && isOf(log, registry.getMetricRegistryInfo())) {
                return seconds(
                        metrics.getDropWizardMetricRegistry()
                                .getTimers((name, metric) ->
                                        name.endsWith(SegmentedRaftLogMetrics.RAFT_LOG_FLUSH_TIME))
                                .values());
            }
        }
        return 0;
    }

    private static boolean isOf(RaftGroupMemberId log, MetricRegistryInfo info) {
        return info.getMetricsComponentName().equals(RaftLogMetricsBase.RATIS_LOG_WORKER_METRICS)
                && info.getPrefix().equals(log.toString());
    }

    private static double seconds(Collection<Timer> syncs) {
        return syncs.stream()
                .mapToDouble(timer -> timer.getSnapshot().get99thPercentile() / NANOS_PER_SECOND)
                .max()
                .orElse(0);
    }
}
