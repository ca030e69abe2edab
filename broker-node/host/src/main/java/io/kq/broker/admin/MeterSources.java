package io.kq.broker.admin;

import io.kq.broker.capacity.Stores;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.health.Assessment;
import io.kq.broker.net.ClientConnections;
import io.kq.broker.net.NodeTls;
import io.kq.broker.request.AccessRecord;
import io.kq.broker.request.LogTraffic;
import io.kq.broker.rpc.server.CallCounts;
import io.kq.log.disk.DirectoryReport;
import io.kq.metadata.Coordination;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Where the meters of a node look when somebody asks for them. All of it is for any thread, and
 * nothing waits for a disk or another node: whoever watches must be answered when those fail.
 *
 * @param version of kq
 * @param voter the quorum as this node's voter sees it; empty while it is none
 * @param metadataSyncSeconds how long the disk takes with the metadata log; 0: not known
 * @param coordination its part in the coordination of groups; empty likewise
 * @param others what the leaders of partitions elsewhere said some seconds ago
 * @param directories the data directories as they are now
 * @param calls what was asked of each port, by its name
 * @param connections of clients
 * @param certificate of this node; empty: it speaks in the clear
 * @param refusals of clients that are not known, or may not
 * @param health the health model applied to this node's own facts
 * @param outOfTouch whether no controller has answered for a session timeout, so that other nodes
 *     may lead this one's partitions by now
 */
public record MeterSources(
        int nodeId,
        String version,
        Clock clock,
        MetadataSource metadata,
        PartitionCensus census,
        Supplier<Optional<MetadataQuorum.Status>> voter,
        DoubleSupplier metadataSyncSeconds,
        Supplier<Optional<Coordination>> coordination,
        HostedPartitions partitions,
        DistantPartitions others,
        Supplier<List<DirectoryReport>> directories,
        Map<String, CallCounts> calls,
        ClientConnections connections,
        Optional<Supplier<NodeTls.Status>> certificate,
        LogTraffic traffic,
        AccessRecord refusals,
        Supplier<Assessment> health,
        Stores stores,
        BooleanSupplier outOfTouch,
        List<FeatureMeters> features) {

    /** Whether this node is the active controller. */
    boolean isController() {
        return metadata.controller().nodeId() == nodeId;
    }
}
