package io.kq.broker;

import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.ImageWaits;
import io.kq.broker.request.admin.LeaderOffsets;
import io.kq.broker.request.admin.LocalReplicas;
import io.kq.broker.request.admin.MetadataChanges;
import io.kq.broker.request.admin.QuorumDescriber;
import io.kq.broker.rpc.admin.PropagationService;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.broker.rpc.forward.GrpcRemoteBrokers;
import io.kq.broker.rpc.forward.GrpcRemoteController;
import io.kq.broker.rpc.group.GrpcLogStarts;
import io.kq.log.LogStore;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Composes a node's administrative operations. */
final class NodeAdmin {

    private NodeAdmin() {}

    /** Builds the operations, and serves the part of them that other nodes call. */
    static AdminOperations start(
            NodeContext node,
            QuorumDescriber quorum,
            ImageWaits waits,
            NodeStorage storage,
            PartitionRegistry partitions) {
        int nodeId = node.nodeId();
        Forwarder forwarder = new Forwarder(nodeId, node.channels());
        MetadataChanges changes =
                new MetadataChanges(
                        node.controller().router(),
                        new GrpcRemoteController(forwarder),
                        waits,
                        node.environment().random());
        AdminOperations.Host host =
                new AdminOperations.Host(
                        nodeId,
                        node.metadata(),
                        node.settings(),
                        quorum,
                        new StoredReplicas(storage.store(), partitions),
                        node.timers(),
                        node.scans());
        AdminOperations operations =
                AdminOperations.of(
                        host,
                        changes,
                        waits,
                        new GrpcRemoteBrokers(forwarder, node.channels()),
                        new LeaderOffsets(new GrpcLogStarts(nodeId, node.channels())::findEnds));
        node.server().serveNodesEarly(new PropagationService(operations.propagation()));
        return operations;
    }

    private record StoredReplicas(LogStore store, PartitionRegistry partitions)
            implements LocalReplicas {

        @Override
        public boolean isLeaderStarting(String topic, int partition) {
            try {
                partitions.route(topic, partition, null);
                return false;
            } catch (RejectedException unavailable) {
                return unavailable.code() == ErrorCode.NOT_READY;
            }
        }

        @Override
        public List<LogDirectory> directories() {
            return store.directories().stream().map(this::describe).toList();
        }

        private LogDirectory describe(DirectoryReport report) {
            Map<TopicIdPartition, Long> sizes = new HashMap<>();
            for (TopicIdPartition id : store.partitionsIn(report.directory())) {
                partitions.logOf(id).ifPresent(log -> sizes.put(id, log.sizeBytes()));
            }
            return new LogDirectory(
                    report.directory().toAbsolutePath().toString(),
                    report.health() == DiskHealth.WRITABLE
                            || report.health() == DiskHealth.DISK_FULL,
                    report.totalBytes(),
                    report.freeBytes(),
                    sizes);
        }
    }
}
