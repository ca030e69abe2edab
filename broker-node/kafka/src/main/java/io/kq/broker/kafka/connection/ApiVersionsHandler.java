package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ClientSoftware;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRelease;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.kafka.shaded.common.message.ApiVersionsRequestData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData.ApiVersion;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.requests.ApiVersionsRequest;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.FeatureLevel;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** ApiVersions: advertises what the handlers have declared, and the finalized features. */
final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequestData> {

    /** Not {@code metadata.version}: tools would read kq's levels as releases of Kafka. */
    private static final String METADATA_FEATURE = "kq.metadata.version";

    /** Level 1 enables the consumer group protocol of KIP-848. */
    private static final String GROUP_FEATURE = "group.version";

    /**
     * Level 2 lets a producer add partitions by writing, with an epoch per transaction (KIP-890).
     */
    private static final String TRANSACTION_FEATURE = "transaction.version";

    /** Level 1 enables share groups (KIP-932), and level 2 their dead letters (KIP-1191). */
    private static final String SHARE_FEATURE = "share.version";

    /** Level 1 enables streams groups (KIP-1071). */
    private static final String STREAMS_FEATURE = "streams.version";

    private static final short VERSION_MAX = 5;

    private final List<ServedApi<?>> served;
    private final boolean servesConsumerGroups;
    private final boolean servesTransactions;
    private final boolean servesShareGroups;
    private final boolean servesStreamsGroups;
    private final Features features;

    ApiVersionsHandler(List<ServedApi<?>> others, Features features) {
        this.served =
                Stream.concat(others.stream(), Stream.of(api()))
                        .sorted(Comparator.comparingInt(api -> api.key().id))
                        .toList();
        this.servesConsumerGroups =
                others.stream().anyMatch(api -> api.key() == ApiKeys.CONSUMER_GROUP_HEARTBEAT);
        this.servesTransactions = others.stream().anyMatch(api -> api.key() == ApiKeys.END_TXN);
        this.servesShareGroups =
                others.stream().anyMatch(api -> api.key() == ApiKeys.SHARE_GROUP_HEARTBEAT);
        this.servesStreamsGroups =
                others.stream().anyMatch(api -> api.key() == ApiKeys.STREAMS_GROUP_HEARTBEAT);
        this.features = features;
    }

    @Override
    public ServedApi<ApiVersionsRequestData> api() {
        return ServedApi.of(
                ApiKeys.API_VERSIONS,
                ApiVersionsRequestData.class,
                0,
                VERSION_MAX,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ApiVersionsRequestData> request) {
        if (!new ApiVersionsRequest(request.body(), request.version()).isValid()) {
            return request.errorReply(Errors.INVALID_REQUEST, "Invalid client software or node id.")
                    .now();
        }
        if (isMisrouted(request.body())) {
            return request.errorReply(Errors.REBOOTSTRAP_REQUIRED, "This is another node.").now();
        }
        ClientSoftware.of(request.connection())
                .set(request.body().clientSoftwareName(), request.body().clientSoftwareVersion());
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        served.forEach(api -> response.apiKeys().add(advertised(api)));
        int level = features.metadataVersion().getAsInt();
        // The level only rises, so it serves as the epoch.
        response.setFinalizedFeaturesEpoch(level);
        addFeature(
                response,
                METADATA_FEATURE,
                FeatureLevel.METADATA_FIRST,
                FeatureLevel.METADATA_LATEST,
                level);
        int release = KafkaRelease.METADATA_VERSION;
        addFeature(response, "metadata.version", release, release, release);
        if (servesConsumerGroups) {
            addFeature(response, GROUP_FEATURE, 1, 1, 1);
        }
        if (servesShareGroups && Capability.SHARE_GROUPS.isSupportedAt(level)) {
            addFeature(response, SHARE_FEATURE, 1, 2, 2);
        }
        if (servesStreamsGroups && Capability.STREAMS_GROUPS.isSupportedAt(level)) {
            addFeature(response, STREAMS_FEATURE, 1, 1, 1);
        }
        if (servesTransactions && Capability.TRANSACTIONS.isSupportedAt(level)) {
            addFeature(response, TRANSACTION_FEATURE, 1, 2, features.transactionVersion());
        }
        return Reply.of(response).now();
    }

    /** Whether the client expects another node or cluster at this address (KIP-1242). */
    private boolean isMisrouted(ApiVersionsRequestData request) {
        return request.clusterId() != null
                && (!request.clusterId().equals(features.clusterId().get())
                        || request.nodeId() != features.nodeId());
    }

    /** The response to a version that is too new: it names the versions to retry with. */
    static ApiVersionsResponseData unsupportedVersion() {
        ApiVersionsResponseData response =
                new ApiVersionsResponseData().setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        response.apiKeys()
                .add(
                        new ApiVersion()
                                .setApiKey(ApiKeys.API_VERSIONS.id)
                                .setMaxVersion(VERSION_MAX));
        return response;
    }

    private static ApiVersion advertised(ServedApi<?> api) {
        // librdkafka silently disables gzip, snappy and lz4 unless Produce is advertised from v0.
        int versionMin = api.key() == ApiKeys.PRODUCE ? 0 : api.versionMin();
        return new ApiVersion()
                .setApiKey(api.key().id)
                .setMinVersion((short) versionMin)
                .setMaxVersion((short) api.versionMax());
    }

    private static void addFeature(
            ApiVersionsResponseData response, String name, int min, int max, int level) {
        response.supportedFeatures()
                .add(
                        new SupportedFeatureKey()
                                .setName(name)
                                .setMinVersion((short) min)
                                .setMaxVersion((short) max));
        response.finalizedFeatures()
                .add(
                        new FinalizedFeatureKey()
                                .setName(name)
                                .setMinVersionLevel((short) level)
                                .setMaxVersionLevel((short) level));
    }
}
