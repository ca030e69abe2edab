package io.kq.broker.rpc.backup;

import io.grpc.stub.StreamObserver;
import io.kq.broker.backup.PointCatalog;
import io.kq.broker.backup.PointNote;
import io.kq.broker.backup.PurgeWriter;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.ListRemainingCopiesRequest;
import io.kq.v1.ListRemainingCopiesResponse;
import io.kq.v1.ListRestorePointsRequest;
import io.kq.v1.ListRestorePointsResponse;
import io.kq.v1.PurgeDeletedRecordsRequest;
import io.kq.v1.PurgeDeletedRecordsResponse;
import io.kq.v1.RestorePoint;
import io.kq.v1.RestorePointServiceGrpc.RestorePointServiceImplBase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

/** The gRPC service for the cluster backup. */
public final class RestorePointService extends RestorePointServiceImplBase {

    private static final int TOPICS_MAX = 1000;

    private final MetadataSource metadata;
    private final Optional<Store> store;

    /** What needs an object store. The executor may block. */
    public record Store(PointCatalog catalog, PurgeWriter purges, Executor executor) {}

    /** {@code store} is empty on a node without an object store. */
    public RestorePointService(MetadataSource metadata, Optional<Store> store) {
        this.metadata = metadata;
        this.store = store;
    }

    @Override
    public void purgeDeletedRecords(
            PurgeDeletedRecordsRequest request,
            StreamObserver<PurgeDeletedRecordsResponse> observer) {
        Answers.unary(
                observer,
                () -> purge(Access.current().context(), request),
                remaining ->
                        PurgeDeletedRecordsResponse.newBuilder()
                                .addAllRemaining(remaining)
                                .build());
    }

    private CompletableFuture<List<String>> purge(
            RequestContext context, PurgeDeletedRecordsRequest request) {
        Resource resource = Resource.topic(request.getTopic());
        context.require(Operation.DELETE_RECORDS, resource);
        Store target = store.orElseThrow(PurgeWriter::noBackup);
        String detail = "purge from the restore points" + (request.getForce() ? ", forced" : "");
        return context.audited(
                new Change(Operation.DELETE_RECORDS, List.of(resource), () -> detail, false),
                () ->
                        run(
                                target,
                                purges ->
                                        purges.purge(
                                                request.getTopic(),
                                                request.getForce(),
                                                mayName(context))));
    }

    @Override
    public void listRemainingCopies(
            ListRemainingCopiesRequest request,
            StreamObserver<ListRemainingCopiesResponse> observer) {
        Answers.unary(
                observer,
                () -> remaining(Access.current().context(), request.getTopic()),
                remaining ->
                        ListRemainingCopiesResponse.newBuilder()
                                .addAllRemaining(remaining)
                                .build());
    }

    private CompletableFuture<List<String>> remaining(RequestContext context, String topic) {
        context.require(Operation.DELETE_RECORDS, Resource.topic(topic));
        return run(
                store.orElseThrow(RestorePointService::noStore),
                purges -> purges.remainingCopies(topic, mayName(context)));
    }

    private static Predicate<String> mayName(RequestContext context) {
        return topic -> context.mayDescribe(Resource.topic(topic));
    }

    private interface PurgeTask {
        List<String> run(PurgeWriter purges) throws InterruptedException;
    }

    private static CompletableFuture<List<String>> run(Store target, PurgeTask task) {
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            return task.run(target.purges());
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                            throw new RejectedException(
                                    ErrorCode.NOT_READY, "The node is stopping.");
                        }
                    },
                    target.executor());
        } catch (RejectedExecutionException full) {
            throw new RejectedException(ErrorCode.NOT_READY, "Too many purges are waiting.");
        }
    }

    private static RejectedException noStore() {
        return new RejectedException(
                ErrorCode.FAILED_PRECONDITION, "remote.storage.url is not set on this node.");
    }

    @Override
    public void listRestorePoints(
            ListRestorePointsRequest request, StreamObserver<ListRestorePointsResponse> observer) {
        Answers.unary(
                observer,
                () -> CompletableFuture.completedFuture(list(Access.current().context())),
                response -> response);
    }

    private ListRestorePointsResponse list(RequestContext context) {
        MetadataImage image = metadata.image();
        List<String> unprotected = image.unprotectedTopics();
        ListRestorePointsResponse.Builder response =
                ListRestorePointsResponse.newBuilder()
                        .setBackupEnabled(image.brokerConfigs().backsUp())
                        .setUnprotectedTopicCount(unprotected.size());
        unprotected.stream()
                .filter(topic -> context.mayDescribe(Resource.topic(topic)))
                .limit(TOPICS_MAX)
                .forEach(response::addUnprotectedTopics);
        if (response.getBackupEnabled()) {
            PointCatalog catalog = store.orElseThrow(RestorePointService::unread).catalog();
            for (StoredPoints.Name point :
                    catalog.list().orElseThrow(RestorePointService::unread)) {
                RestorePoint.Builder entry =
                        response.addPointsBuilder()
                                .setTakenAtMs(point.takenAtMillis())
                                .setClusterId(point.clusterId());
                catalog.noteOf(point).ifPresent(note -> describe(note, context, entry));
            }
        }
        return response.build();
    }

    private static void describe(
            PointNote note, RequestContext context, RestorePoint.Builder point) {
        point.setCompleteUntilMs(note.completeUntilMillis())
                .setPartial(!note.incompleteTopics().isEmpty());
        note.incompleteTopics().stream()
                .filter(topic -> context.mayDescribe(Resource.topic(topic)))
                .forEach(point::addPartialTopics);
    }

    private static RejectedException unread() {
        return new RejectedException(
                ErrorCode.NOT_READY,
                "This node has not read the restore points from remote.storage.url yet.");
    }
}
