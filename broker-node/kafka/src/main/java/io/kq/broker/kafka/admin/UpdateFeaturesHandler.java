package io.kq.broker.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ClusterAdmin;
import io.kq.kafka.shaded.common.message.UpdateFeaturesRequestData;
import io.kq.kafka.shaded.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import io.kq.kafka.shaded.common.message.UpdateFeaturesResponseData;
import io.kq.kafka.shaded.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.record.FeatureLevel;
import java.util.concurrent.CompletionStage;

/**
 * UpdateFeatures: raises kq's metadata version. Its levels are not Kafka's, so Kafka clients know
 * it under a name of its own.
 */
final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequestData> {

    static final String FEATURE = "kq." + FeatureLevel.METADATA;

    private final MetadataSource metadata;
    private final ClusterAdmin cluster;

    UpdateFeaturesHandler(MetadataSource metadata, ClusterAdmin cluster) {
        this.metadata = metadata;
        this.cluster = cluster;
    }

    @Override
    public ServedApi<UpdateFeaturesRequestData> api() {
        return ServedApi.of(
                ApiKeys.UPDATE_FEATURES,
                UpdateFeaturesRequestData.class,
                0,
                2,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<UpdateFeaturesRequestData> request) {
        UpdateFeaturesRequestData body = request.body();
        RequestContext context = AdminRequests.context(request, body.timeoutMs());
        context.require(Operation.ALTER_CLUSTER);
        FeatureUpdateKey update = body.featureUpdates().find(FEATURE);
        if (update == null || body.featureUpdates().size() > 1) {
            return refuse(
                            request,
                            "The only feature that can be updated is "
                                    + FEATURE
                                    + ". For group.version=0, set the broker config"
                                    + " group.consumer.enabled=false.")
                    .now();
        }
        int level = update.maxVersionLevel();
        int current = metadata.image().cluster().metadataVersion();
        if (level < current) {
            return refuse(
                            request,
                            FEATURE + " is at level " + current + " and cannot be downgraded.")
                    .now();
        }
        if (level == current) {
            return success().now();
        }
        return cluster.upgradeMetadata(context, true)
                .thenCompose(plan -> {
                    if (plan.after() != level) {
                        return completedFuture(
                                refuse(
                                        request,
                                        FEATURE
                                                + " can be raised only to the highest level"
                                                + " that all nodes support, which is "
                                                + plan.after()
                                                + "."));
                    }
                    return body.validateOnly()
                            ? completedFuture(success())
                            : cluster.upgradeMetadata(context, false).thenApply(done -> success());
                });
    }

    private static Reply refuse(KafkaRequest<UpdateFeaturesRequestData> request, String message) {
        return request.errorReply(Errors.INVALID_UPDATE_VERSION, message);
    }

    private static Reply success() {
        UpdateFeaturesResponseData response =
                new UpdateFeaturesResponseData().setErrorMessage(null);
        response.results()
                .add(new UpdatableFeatureResult().setFeature(FEATURE).setErrorMessage(null));
        return Reply.of(response);
    }
}
