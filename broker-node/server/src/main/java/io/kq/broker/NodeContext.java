package io.kq.broker;

import io.kq.broker.capacity.Stores;
import io.kq.broker.census.Scans;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.server.NodeServer;
import io.kq.metadata.Coordination;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.work.WorkMonitor;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the parts of the core are built from, before there are partitions and a request layer.
 *
 * @param quorum empty while this node is not a voter
 * @param timers runs short tasks, such as retries and timeouts
 * @param scans runs work that grows with the number of partitions
 */
record NodeContext(
        NodeConfig config,
        LiveSettings settings,
        NodeEnvironment environment,
        MetadataSource metadata,
        Supplier<Optional<MetadataQuorum>> quorum,
        NodeChannels channels,
        ControllerCalls controller,
        NodeServer server,
        EventLoop timers,
        Scans scans,
        Stores stores,
        WorkMonitor work) {

    int nodeId() {
        return config.nodeId();
    }

    Clock clock() {
        return environment.clock();
    }

    /** Empty while this node is not a voter. */
    Optional<Coordination> coordination() {
        return quorum.get().map(MetadataQuorum::coordination);
    }
}
