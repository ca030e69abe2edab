package io.kq.broker.rpc.admin;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.TopicCatalog;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.ReassignmentPlan;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicPartition;
import io.kq.v1.AlterReplicaAssignmentsRequest;
import io.kq.v1.AlterReplicaAssignmentsResponse;
import io.kq.v1.ElectLeadersRequest;
import io.kq.v1.ElectLeadersResponse;
import io.kq.v1.ElectionType;
import io.kq.v1.ListReassignmentsRequest;
import io.kq.v1.ListReassignmentsResponse;
import io.kq.v1.PartitionServiceGrpc.PartitionServiceImplBase;
import io.kq.v1.PlanReassignmentsRequest;
import io.kq.v1.PlanReassignmentsResponse;
import io.kq.v1.ReplicaReassignment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** Leaders and replicas of partitions: changed by the active controller, read from the image. */
public final class PartitionService extends PartitionServiceImplBase {

    private final MetadataSource metadata;
    private final AdminOperations admin;

    public PartitionService(MetadataSource metadata, AdminOperations admin) {
        this.metadata = metadata;
        this.admin = admin;
    }

    @Override
    public void electLeaders(
            ElectLeadersRequest request, StreamObserver<ElectLeadersResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        if (request.getType() != ElectionType.ELECTION_TYPE_PREFERRED
                && request.getType() != ElectionType.ELECTION_TYPE_UNCLEAN) {
            throw invalid("type", "the election type must be preferred or unclean");
        }
        ElectLeaders operation =
                new ElectLeaders(
                        request.getType() == ElectionType.ELECTION_TYPE_UNCLEAN,
                        request.getPartitionsList().stream()
                                .map(PartitionCodec::partition)
                                .toList(),
                        List.of());
        Answers.unary(
                observer,
                () -> admin.partitions().elect(Access.current().context(), id, operation),
                applied ->
                        ElectLeadersResponse.newBuilder()
                                .addAllResults(
                                        applied.reply().stream()
                                                .map(PartitionCodec::result)
                                                .toList())
                                .setVersion(applied.version())
                                .build());
    }

    @Override
    public void alterReplicaAssignments(
            AlterReplicaAssignmentsRequest request,
            StreamObserver<AlterReplicaAssignmentsResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        AlterReplicas operation =
                new AlterReplicas(
                        request.getReassignmentsList().stream()
                                .map(PartitionService::reassignment)
                                .toList(),
                        request.getValidateOnly(),
                        request.getPlanned());
        Answers.unary(
                observer,
                () -> admin.partitions().reassign(Access.current().context(), id, operation),
                applied ->
                        AlterReplicaAssignmentsResponse.newBuilder()
                                .setChangedCount(applied.reply())
                                .setVersion(applied.version())
                                .build());
    }

    private static Reassignment reassignment(ReplicaReassignment proto) {
        TopicPartition partition = PartitionCodec.partition(proto.getPartition());
        if (proto.getCancel() != proto.getReplicaIdsList().isEmpty()) {
            throw invalid(
                    "reassignments",
                    "the reassignment of "
                            + partition
                            + " must either list replicas or be a cancellation, not both");
        }
        return new Reassignment(
                partition,
                proto.getCancel() ? Optional.empty() : Optional.of(proto.getReplicaIdsList()));
    }

    @Override
    public void listReassignments(
            ListReassignmentsRequest request, StreamObserver<ListReassignmentsResponse> observer) {
        Answers.scanned(observer, admin.scans(), () -> list(request));
    }

    private ListReassignmentsResponse list(ListReassignmentsRequest request) {
        Set<String> named = SortedCopy.setOf(request.getTopicsList());
        return ReassignmentPages.page(
                request,
                from -> {
                    Stream<PartitionRef> ongoing =
                            admin.partitions()
                                    .reassignments(
                                            Access.current().context(),
                                            from,
                                            name -> named.isEmpty() || named.contains(name));
                    // After authorization, so that the error does not reveal which topics exist.
                    var _ = topics(request.getTopicsList(), metadata.image());
                    return ongoing;
                });
    }

    @Override
    public void planReassignments(
            PlanReassignmentsRequest request, StreamObserver<PlanReassignmentsResponse> observer) {
        Answers.scanned(observer, admin.scans(), () -> plan(request));
    }

    private PlanReassignmentsResponse plan(PlanReassignmentsRequest request) {
        MetadataImage image = metadata.image();
        List<BrokerImage> allowed = allowed(request, image);
        Collection<TopicImage> topics = topics(request.getTopicsList(), image);
        int wanted = request.getReplicationFactor();
        if (wanted < 0) {
            throw invalid(
                    "replication_factor", "the replication factor must not be negative: " + wanted);
        }
        int replicas = wanted > 0 ? wanted : mostReplicas(topics);
        if (replicas > allowed.size()) {
            throw new RejectedException(
                    ErrorCode.INSUFFICIENT_BROKERS,
                    "A partition would have "
                            + replicas
                            + " replica(s), but only "
                            + allowed.size()
                            + " broker(s) are eligible.");
        }
        Map<TopicPartition, List<Integer>> plan =
                request.getSpread()
                        ? ReassignmentPlan.spreadOver(allowed, topics, wanted, image)
                        : ReassignmentPlan.moveTo(allowed, topics, wanted, image);
        PlanReassignmentsResponse.Builder answer = PlanReassignmentsResponse.newBuilder();
        plan.forEach((partition, target) ->
                answer.addReassignments(
                        ReplicaReassignment.newBuilder()
                                .setPartition(
                                        PartitionCodec.ref(
                                                partition.topic(), partition.partition()))
                                .addAllReplicaIds(target)));
        return answer.build();
    }

    private static int mostReplicas(Collection<TopicImage> topics) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToInt(partition -> partition.targetReplicas().size())
                .max()
                .orElse(0);
    }

    private static List<BrokerImage> allowed(
            PlanReassignmentsRequest request, MetadataImage image) {
        for (int id : request.getBrokerIdsList()) {
            if (image.broker(id).isEmpty()) {
                throw new RejectedException(
                        ErrorCode.BROKER_NOT_FOUND, "No broker has the id " + id + ".");
            }
            if (image.isControllerOnly(id)) {
                throw invalid(
                        "broker_ids", "node " + id + " is controller-only and hosts no replicas");
            }
        }
        return image.replicaHosts().stream()
                .filter(broker ->
                        request.getBrokerIdsList().isEmpty()
                                || request.getBrokerIdsList().contains(broker.id()))
                .filter(broker -> !request.getExcludedBrokerIdsList().contains(broker.id()))
                .toList();
    }

    /** By name; a topic that is named must be there. */
    private static Collection<TopicImage> topics(List<String> names, MetadataImage image) {
        if (names.isEmpty()) {
            return image.topics().values();
        }
        List<TopicImage> found = new ArrayList<>();
        for (String name : new TreeSet<>(names)) {
            found.add(
                    image.topic(name)
                            .orElseThrow(() ->
                                    TopicCatalog.notFound(
                                            Access.current().context(), name, image)));
        }
        return found;
    }

    private static RejectedException invalid(String field, String why) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, why).with("field", field);
    }
}
