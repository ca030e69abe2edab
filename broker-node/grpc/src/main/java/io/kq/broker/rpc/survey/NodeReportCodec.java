package io.kq.broker.rpc.survey;

import io.kq.broker.capacity.Store;
import io.kq.broker.health.Finding;
import io.kq.broker.health.FindingKind;
import io.kq.broker.health.NodeReport;
import io.kq.broker.health.NodeReport.Directory;
import io.kq.broker.health.RaftView;
import io.kq.broker.rpc.DiskUseCodec;
import io.kq.internal.v1.DescribeNodeResponse;
import io.kq.internal.v1.DescribeStorageResponse;
import io.kq.internal.v1.HaltedReplica;
import io.kq.internal.v1.NodeFinding;
import io.kq.internal.v1.RaftGroupView;
import io.kq.internal.v1.StalledMoveReport;
import io.kq.internal.v1.StoreUsage;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.balancer.StalledMove;
import io.kq.metadata.controller.Unreachable;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Usage;
import io.kq.v1.DataDirectory;
import io.kq.v1.DataDirectoryState;
import io.kq.v1.Quorum;
import io.kq.v1.Voter;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Node reports as they travel between nodes. */
final class NodeReportCodec {

    private NodeReportCodec() {}

    static DescribeNodeResponse toProto(NodeReport report) {
        DescribeNodeResponse.Builder proto = DescribeNodeResponse.newBuilder();
        for (Directory directory : report.directories()) {
            proto.addDirectories(
                    DataDirectory.newBuilder()
                            .setPath(directory.path())
                            .setState(DiskUseCodec.state(directory.state()))
                            .setProblem(directory.problem())
                            .setQuarantinedCount(directory.quarantinedCount()));
            if (directory.indexMissing()) {
                proto.addDirectoriesWithoutIndex(directory.path());
            }
        }
        NodeReport.Details details = report.details().orElseThrow();
        details.raftGroups().forEach(view -> proto.addRaftGroups(toProto(view)));
        for (TopicPartition halted : details.haltedReplicas()) {
            proto.addHaltedReplicas(
                    HaltedReplica.newBuilder()
                            .setTopic(halted.topic())
                            .setPartition(halted.partition()));
        }
        details.stalledMoves().forEach(move -> proto.addStalledMoves(toProto(move)));
        details.unreachable()
                .forEach((node, cause) -> {
                    switch (cause) {
                        case NODE_PORT -> proto.addNodesWithUnreachablePort(node);
                        case METADATA -> proto.addNodesWithoutMetadata(node);
                    }
                });
        report.stores().forEach((store, usage) -> proto.addStores(toProto(store, usage)));
        report.queueProblems().forEach(problem -> QueueProblemCodec.addTo(proto, problem));
        for (Finding finding : report.findings()) {
            proto.addFindingsBuilder()
                    .setCode(finding.kind().code())
                    .setCount(finding.count())
                    .setNote(!finding.isProblem())
                    .setProblem(finding.problem())
                    .setImpact(finding.impact())
                    .addAllNextSteps(finding.nextSteps());
        }
        return proto.setControllerId(details.controllerId())
                .setRemoteStorage(RemoteReportCodec.toProto(report.remote()))
                .putAllBrokenCodecs(details.brokenCodecs())
                .setOpeningLogCount(details.openingLogCount())
                .build();
    }

    private static RaftGroupView toProto(RaftView view) {
        Quorum.Builder quorum =
                Quorum.newBuilder().setLeaderId(view.leaderId()).setTerm(view.term());
        for (RaftView.Member voter : view.voters()) {
            quorum.addVoters(
                    Voter.newBuilder()
                            .setId(voter.nodeId())
                            .setDirectoryId(voter.directoryId().toString())
                            .setUp(voter.up())
                            .setLag(voter.lag()));
        }
        return RaftGroupView.newBuilder().setShard(view.group()).setQuorum(quorum).build();
    }

    static NodeReport fromProto(int nodeId, DescribeNodeResponse proto) {
        return new NodeReport(
                nodeId,
                directories(proto.getDirectoriesList(), proto.getDirectoriesWithoutIndexList()),
                Optional.of(
                        new NodeReport.Details(
                                proto.getControllerId(),
                                proto.getRaftGroupsList().stream()
                                        .map(NodeReportCodec::view)
                                        .toList(),
                                proto.getBrokenCodecsMap(),
                                proto.getOpeningLogCount(),
                                proto.getHaltedReplicasList().stream()
                                        .map(one ->
                                                new TopicPartition(
                                                        one.getTopic(), one.getPartition()))
                                        .toList(),
                                proto.getStalledMovesList().stream()
                                        .map(NodeReportCodec::stalledMove)
                                        .toList(),
                                unreachable(proto))),
                stores(proto.getStoresList()),
                QueueProblemCodec.fromProto(proto),
                RemoteReportCodec.fromProto(proto.getRemoteStorage()),
                proto.getFindingsList().stream().flatMap(NodeReportCodec::finding).toList());
    }

    /** Empty for a note that this version does not know. */
    private static Stream<Finding> finding(NodeFinding proto) {
        return Stream.of(FindingKind.values())
                .filter(kind -> kind.code().equals(proto.getCode()))
                .findFirst()
                .or(() ->
                        proto.getNote()
                                ? Optional.empty()
                                : Optional.of(FindingKind.NEWER_NODE_PROBLEM))
                .stream()
                .map(kind ->
                        new Finding(
                                kind,
                                proto.getCount(),
                                proto.getProblem(),
                                proto.getImpact(),
                                proto.getNextStepsList()));
    }

    private static Map<Integer, Unreachable> unreachable(DescribeNodeResponse proto) {
        Map<Integer, Unreachable> nodes = new HashMap<>();
        proto.getNodesWithUnreachablePortList().forEach(id -> nodes.put(id, Unreachable.NODE_PORT));
        proto.getNodesWithoutMetadataList().forEach(id -> nodes.put(id, Unreachable.METADATA));
        return nodes;
    }

    private static StalledMove stalledMove(StalledMoveReport proto) {
        return new StalledMove(
                new TopicPartition(proto.getTopic(), proto.getPartition()),
                proto.getBrokerIdsList(),
                proto.getRevertCount());
    }

    private static StalledMoveReport toProto(StalledMove move) {
        return StalledMoveReport.newBuilder()
                .setTopic(move.partition().topic())
                .setPartition(move.partition().partition())
                .addAllBrokerIds(move.brokers())
                .setRevertCount(move.revertCount())
                .build();
    }

    private static StoreUsage toProto(Store store, Usage usage) {
        return StoreUsage.newBuilder()
                .setStore(store.code())
                .setUsed(usage.used())
                .setLimit(usage.limit())
                .build();
    }

    /** Leaves out the stores that this version does not know. */
    private static Map<Store, Usage> stores(List<StoreUsage> reported) {
        Map<Store, Usage> stores = new EnumMap<>(Store.class);
        for (StoreUsage one : reported) {
            Store.ofCode(one.getStore())
                    .ifPresent(
                            store -> stores.put(store, new Usage(one.getUsed(), one.getLimit())));
        }
        return stores;
    }

    /** All that a node of an older version reports. */
    static NodeReport fromStorage(int nodeId, DescribeStorageResponse proto) {
        return new NodeReport(
                nodeId, directories(proto.getDirectoriesList(), List.of()), Optional.empty());
    }

    private static List<Directory> directories(List<DataDirectory> all, List<String> withoutIndex) {
        return all.stream()
                .map(one ->
                        new Directory(
                                one.getPath(),
                                state(one.getState()),
                                one.getProblem(),
                                one.getQuarantinedCount(),
                                withoutIndex.contains(one.getPath())))
                .toList();
    }

    /** A state that this version does not know counts as a fault. */
    private static DiskHealth state(DataDirectoryState state) {
        return switch (state) {
            case DATA_DIRECTORY_STATE_FULL -> DiskHealth.DISK_FULL;
            case DATA_DIRECTORY_STATE_FAILED, UNRECOGNIZED -> DiskHealth.FAILED;
            case DATA_DIRECTORY_STATE_OFFLINE -> DiskHealth.OFFLINE;
            case DATA_DIRECTORY_STATE_WRITABLE, DATA_DIRECTORY_STATE_UNSPECIFIED ->
                    DiskHealth.WRITABLE;
        };
    }

    private static RaftView view(RaftGroupView proto) {
        Quorum quorum = proto.getQuorum();
        return new RaftView(
                proto.getShard(),
                quorum.getLeaderId(),
                quorum.getTerm(),
                quorum.getVotersList().stream()
                        .map(voter ->
                                new RaftView.Member(
                                        voter.getId(),
                                        UUID.fromString(voter.getDirectoryId()),
                                        voter.getUp(),
                                        voter.getLag()))
                        .toList());
    }
}
