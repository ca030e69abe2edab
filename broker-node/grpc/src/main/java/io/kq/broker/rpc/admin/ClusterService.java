package io.kq.broker.rpc.admin;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.kq.broker.census.Census;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.census.Scans;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.MetadataChanges;
import io.kq.broker.request.admin.TopicCatalog;
import io.kq.broker.request.security.UserAdmin;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.CallContext;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.survey.DiskSurvey;
import io.kq.broker.rpc.survey.HealthSurvey;
import io.kq.internal.v1.DescribeStorageResponse;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.DrainBroker;
import io.kq.metadata.decision.MetadataOperation.ResumeBroker;
import io.kq.metadata.decision.MetadataOperation.UnregisterBroker;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.v1.AddVoterRequest;
import io.kq.v1.AddVoterResponse;
import io.kq.v1.BrokerDetail;
import io.kq.v1.ClusterServiceGrpc.ClusterServiceImplBase;
import io.kq.v1.DescribeQuorumRequest;
import io.kq.v1.DescribeQuorumResponse;
import io.kq.v1.DrainBrokerRequest;
import io.kq.v1.DrainBrokerResponse;
import io.kq.v1.ExportMetadataRequest;
import io.kq.v1.ExportMetadataResponse;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.GetHealthResponse;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.GetMetadataResponse;
import io.kq.v1.ListBrokersRequest;
import io.kq.v1.ListBrokersResponse;
import io.kq.v1.RemoveVoterRequest;
import io.kq.v1.RemoveVoterResponse;
import io.kq.v1.ReplaceVoterRequest;
import io.kq.v1.ReplaceVoterResponse;
import io.kq.v1.ResumeBrokerRequest;
import io.kq.v1.ResumeBrokerResponse;
import io.kq.v1.UnregisterBrokerRequest;
import io.kq.v1.UnregisterBrokerResponse;
import io.kq.v1.WatchMetadataRequest;
import io.kq.v1.WatchMetadataResponse;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The cluster as this node's image shows it. */
public final class ClusterService extends ClusterServiceImplBase {

    /** For callers without a deadline. */
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(30);

    private final ClusterPicture picture;
    private final MetadataSource metadata;
    private final PartitionCensus census;
    private final MetadataWatch watch;
    private final DiskSurvey disks;
    private final HealthSurvey health;
    private final MetadataChanges changes;
    private final Scans scans;
    private final TopicCatalog catalog;
    private final VoterCalls voters;

    /** Answers for the node whose {@code picture} it is. */
    public ClusterService(
            ClusterPicture picture,
            PartitionCensus census,
            MetadataWatch watch,
            DiskSurvey disks,
            HealthSurvey health,
            AdminOperations admin,
            VoterCalls voters) {
        this.picture = picture;
        this.metadata = picture.metadata();
        this.census = census;
        this.watch = watch;
        this.disks = disks;
        this.health = health;
        this.changes = admin.changes();
        this.scans = admin.scans();
        this.catalog = admin.catalog();
        this.voters = voters;
    }

    @Override
    public void getMetadata(
            GetMetadataRequest request, StreamObserver<GetMetadataResponse> observer) {
        Supplier<GetMetadataResponse> take = () -> picture.take(request, Access.current());
        if (request.getTopicsCount() > 0 || request.getExcludeTopics()) {
            Supplier<GetMetadataResponse> inCall = Answers.inCall(take);
            Answers.unary(
                    observer,
                    () ->
                            catalog.createMissing(
                                    Access.current().context(), request.getTopicsList(), false),
                    errors -> inCall.get());
        } else {
            Answers.unary(
                    observer,
                    () -> scans.runIfLarge(metadata.image(), Answers.inCall(take)),
                    answer -> answer);
        }
    }

    @Override
    public void watchMetadata(
            WatchMetadataRequest request, StreamObserver<WatchMetadataResponse> observer) {
        // The watch reports the topic when it exists.
        var _ = catalog.createMissing(Access.current().context(), request.getTopicsList(), false);
        watch.add(
                (ServerCallStreamObserver<WatchMetadataResponse>) observer,
                request,
                Access.current());
    }

    @Override
    public void listBrokers(
            ListBrokersRequest request, StreamObserver<ListBrokersResponse> observer) {
        String listener = CallContext.LISTENER.get();
        Answers.unary(
                observer,
                () ->
                        disks.ask(metadata.image().brokers().keySet())
                                .thenCompose(answers ->
                                        scans.run(() -> details(census.take(), answers, listener))),
                details -> {
                    ListBrokersResponse.Builder answer = ListBrokersResponse.newBuilder();
                    details.values().forEach(answer::addBrokers);
                    return answer.build();
                });
    }

    @Override
    public void getHealth(GetHealthRequest request, StreamObserver<GetHealthResponse> observer) {
        Access access = Access.current();
        Duration waitMax = CallContext.timeLeft(HEALTH_TIMEOUT).dividedBy(2);
        Answers.unary(
                observer,
                () -> health.assess(topic -> access.shows(ResourceType.TOPIC, topic), waitMax),
                HealthReport::of);
    }

    @Override
    public void exportMetadata(
            ExportMetadataRequest request, StreamObserver<ExportMetadataResponse> observer) {
        if (picture.isStale()) {
            throw new RejectedException(
                    ErrorCode.QUORUM_LOST,
                    "this node has no contact with an active controller, so its metadata may be"
                            + " stale");
        }
        Answers.scanned(observer, scans, () -> export(request));
    }

    private ExportMetadataResponse export(ExportMetadataRequest request) {
        ClusterBackup backup =
                UserAdmin.exported(
                        Access.current().context(),
                        MetadataBackup.of(metadata.image(), picture.clock().epochMillis()),
                        request.getIncludeCredentials());
        return ExportMetadataResponse.newBuilder()
                .setBackup(BackupText.of(backup, request.getReadableLevel()))
                .build();
    }

    @Override
    public void drainBroker(
            DrainBrokerRequest request, StreamObserver<DrainBrokerResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        submit(
                                request.getRequestId(),
                                new DrainBroker(request.getBrokerId(), request.getForce())),
                applied ->
                        DrainBrokerResponse.newBuilder()
                                .setRemainingLeaderCount(applied.reply())
                                .setVersion(applied.version())
                                .build());
    }

    @Override
    public void resumeBroker(
            ResumeBrokerRequest request, StreamObserver<ResumeBrokerResponse> observer) {
        Answers.unary(
                observer,
                () -> submit(request.getRequestId(), new ResumeBroker(request.getBrokerId())),
                applied -> ResumeBrokerResponse.newBuilder().setVersion(applied.version()).build());
    }

    @Override
    public void unregisterBroker(
            UnregisterBrokerRequest request, StreamObserver<UnregisterBrokerResponse> observer) {
        Answers.unary(
                observer,
                () -> submit(request.getRequestId(), new UnregisterBroker(request.getBrokerId())),
                applied ->
                        UnregisterBrokerResponse.newBuilder()
                                .setVersion(applied.version())
                                .build());
    }

    /** These changes exist only in gRPC, so the gate alone authorizes and audits them. */
    private CompletableFuture<Applied<Integer>> submit(
            String requestId, MetadataOperation<Integer> operation) {
        return changes.submit(
                Access.current().context(), RequestIds.parse(requestId, changes), operation);
    }

    @Override
    public void describeQuorum(
            DescribeQuorumRequest request, StreamObserver<DescribeQuorumResponse> observer) {
        Answers.unary(
                observer, () -> voters.describe(Access.current().context()), answer -> answer);
    }

    @Override
    public void addVoter(AddVoterRequest request, StreamObserver<AddVoterResponse> observer) {
        Answers.unary(observer, () -> voters.add(request), answer -> answer);
    }

    @Override
    public void removeVoter(
            RemoveVoterRequest request, StreamObserver<RemoveVoterResponse> observer) {
        Answers.unary(observer, () -> voters.remove(request), answer -> answer);
    }

    @Override
    public void replaceVoter(
            ReplaceVoterRequest request, StreamObserver<ReplaceVoterResponse> observer) {
        Answers.unary(observer, () -> voters.replace(request), answer -> answer);
    }

    private static Map<Integer, BrokerDetail.Builder> details(
            Census partitions, Map<Integer, DescribeStorageResponse> disks, String listener) {
        BrokerCounts counts = new BrokerCounts(partitions);
        Map<Integer, BrokerDetail.Builder> details = new TreeMap<>();
        for (BrokerImage broker : partitions.image().allBrokers()) {
            // A broker may have registered since the disks were surveyed.
            DescribeStorageResponse disk = disks.getOrDefault(broker.id(), DiskSurvey.UNKNOWN);
            details.put(
                    broker.id(),
                    counts.of(broker.id())
                            .setBroker(ImageCodec.broker(broker, listener))
                            .setDiskUsedBytes(disk.getUsedBytes())
                            .setDiskFreeBytes(disk.getFreeBytes())
                            .addAllDirectories(disk.getDirectoriesList()));
        }
        return details;
    }
}
