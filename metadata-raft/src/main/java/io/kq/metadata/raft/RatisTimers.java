package io.kq.metadata.raft;

import java.lang.reflect.Field;
import java.util.Set;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.metrics.impl.MetricRegistriesImpl;
import org.apache.ratis.metrics.impl.MetricRegistryFactoryImpl;
import org.apache.ratis.metrics.impl.RatisMetricRegistryImpl;
import org.apache.ratis.server.metrics.LeaderElectionMetrics;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;

/**
 * Turns off the timers of Ratis that nobody reads. An entry passes about ten of them on each voter,
 * and each one updates a sorted reservoir. Ratis has no setting for this.
 */
final class RatisTimers {

    private static final Set<String> KEPT =
            Set.of(
                    SegmentedRaftLogMetrics.RAFT_LOG_FLUSH_TIME,
                    LeaderElectionMetrics.LEADER_ELECTION_TIME_TAKEN);

    private static final Timekeeper.Context UNTIMED = () -> 0;
    private static final Timekeeper OFF = () -> UNTIMED;

    private RatisTimers() {}

    /** Applies to the servers that are built afterwards. */
    static void turnOffUnused() {
        try {
            Field factory = MetricRegistriesImpl.class.getDeclaredField("factory");
            factory.setAccessible(true);
            factory.set(MetricRegistries.global(), new Factory());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Ratis version creates its meters differently", e);
        }
    }

    private static final class Factory extends MetricRegistryFactoryImpl {
        @Override
        public RatisMetricRegistryImpl create(MetricRegistryInfo info) {
            return new RatisMetricRegistryImpl(info) {
                @Override
                public Timekeeper timer(String name) {
                    return KEPT.contains(name) ? super.timer(name) : OFF;
                }
            };
        }
    }
}
