package io.kq.broker.rpc.backup;

import io.grpc.stub.StreamObserver;
import io.kq.broker.backup.PointCatalog;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.ListRestorePointsRequest;
import io.kq.v1.ListRestorePointsResponse;
import io.kq.v1.RestorePoint;
import io.kq.v1.RestorePointServiceGrpc.RestorePointServiceImplBase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The gRPC service for the cluster backup. */
public final class RestorePointService extends RestorePointServiceImplBase {

    private static final int TOPICS_MAX = 1000;

    private final MetadataSource metadata;
    private final Optional<PointCatalog> catalog;

    /** {@code catalog} is empty on a node without an object store. */
    public RestorePointService(MetadataSource metadata, Optional<PointCatalog> catalog) {
        this.metadata = metadata;
        this.catalog = catalog;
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
            for (StoredPoints.Name point :
                    catalog.flatMap(PointCatalog::list).orElseThrow(RestorePointService::unread)) {
                response.addPoints(
                        RestorePoint.newBuilder()
                                .setTakenAtMs(point.takenAtMillis())
                                .setClusterId(point.clusterId()));
            }
        }
        return response.build();
    }

    private static RejectedException unread() {
        return new RejectedException(
                ErrorCode.NOT_READY,
                "This node has not read the restore points from remote.storage.url yet.");
    }
}
