package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.admin.ConfigAdmin;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.kafka.shaded.common.message.ListConfigResourcesRequestData;
import io.kq.kafka.shaded.common.message.ListConfigResourcesResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** ListConfigResources: topics, brokers and groups. kq has none of Kafka's other types. */
final class ListConfigResourcesHandler implements ApiHandler<ListConfigResourcesRequestData> {

    private static final Set<Byte> KNOWN_TYPES =
            Set.of(
                    ConfigCodes.TOPIC,
                    ConfigCodes.BROKER,
                    ConfigCodes.BROKER_LOGGER,
                    ConfigCodes.CLIENT_METRICS,
                    ConfigCodes.GROUP);

    private final ConfigAdmin configs;

    ListConfigResourcesHandler(ConfigAdmin configs) {
        this.configs = configs;
    }

    @Override
    public ServedApi<ListConfigResourcesRequestData> api() {
        return ServedApi.of(
                ApiKeys.LIST_CONFIG_RESOURCES,
                ListConfigResourcesRequestData.class,
                0,
                1,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ListConfigResourcesRequestData> request) {
        List<ConfigResource> resources = configs.list(request.context());
        // Version 0 lists only client metrics subscriptions.
        Set<Byte> types =
                request.version() == 0
                        ? Set.of(ConfigCodes.CLIENT_METRICS)
                        : Set.copyOf(request.body().resourceTypes());
        if (!KNOWN_TYPES.containsAll(types)) {
            throw new RejectedException(
                    ErrorCode.UNSUPPORTED, "A config resource type is unknown.");
        }
        ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
        for (ConfigResource resource : resources) {
            byte type = ConfigCodes.resourceType(resource);
            if (types.isEmpty() || types.contains(type)) {
                response.configResources()
                        .add(
                                new ListConfigResourcesResponseData.ConfigResource()
                                        .setResourceType(type)
                                        .setResourceName(resource.name()));
            }
        }
        return Reply.of(response).now();
    }
}
