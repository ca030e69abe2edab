package io.kq.broker.history.rpc;

import io.kq.broker.census.Scans;
import io.kq.broker.history.ClusterHistory;
import io.kq.broker.history.HistoryKeeper;
import io.kq.broker.rpc.NodeChannels;
import io.kq.metadata.Coordination;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import java.util.Optional;
import java.util.function.Supplier;

/** A node's part in remembering what the cluster does. */
public final class NodeHistory {

    private final ClusterHistory history = new ClusterHistory();
    private final LocalTraffic traffic;
    private final MetadataSource metadata;
    private final NodeChannels channels;
    private final Clock clock;

    /** Remembers nothing yet. */
    public NodeHistory(
            LocalTraffic traffic, MetadataSource metadata, NodeChannels channels, Clock clock) {
        this.traffic = traffic;
        this.metadata = metadata;
        this.channels = channels;
        this.clock = clock;
    }

    /** What other nodes ask. */
    public HistoryService service(Scans scans) {
        return new HistoryService(traffic, history, scans);
    }

    /** What this node has to remember. */
    public ClusterHistory remembered() {
        return history;
    }

    /** What the console asks. */
    public HistoryReader reader() {
        return new HistoryReader(traffic.nodeId(), history, metadata, channels, clock);
    }

    /**
     * Begins to remember, for as long as the result is not closed.
     *
     * @param coordination of this node; empty while it is no voter
     */
    public HistoryKeeper keep(Supplier<Optional<Coordination>> coordination, FaultHandler faults) {
        return new HistoryKeeper(
                history,
                metadata,
                coordination,
                new TrafficSurvey(traffic.nodeId(), traffic, channels),
                clock,
                faults);
    }
}
