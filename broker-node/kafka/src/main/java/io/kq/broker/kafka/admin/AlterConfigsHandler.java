package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.admin.ConfigAlterations.Alteration;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.kafka.shaded.common.message.AlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.AlterConfigsRequestData.AlterConfigsResource;
import io.kq.kafka.shaded.common.message.AlterConfigsResponseData;
import io.kq.kafka.shaded.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * AlterConfigs: replaces a resource's configs. Those that are omitted or null return to their
 * defaults.
 */
final class AlterConfigsHandler implements ApiHandler<AlterConfigsRequestData> {

    private final ConfigAlterations alterations;

    AlterConfigsHandler(ConfigAlterations alterations) {
        this.alterations = alterations;
    }

    @Override
    public ServedApi<AlterConfigsRequestData> api() {
        return ServedApi.of(
                ApiKeys.ALTER_CONFIGS, AlterConfigsRequestData.class, 0, 2, ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<AlterConfigsRequestData> request) {
        List<Alteration> requested =
                request.body().resources().stream()
                        .map(resource ->
                                new Alteration(
                                        resource.resourceType(),
                                        resource.resourceName(),
                                        () -> edits(resource),
                                        true))
                        .toList();
        return alterations
                .apply(request, requested, request.body().validateOnly())
                .thenApply(results ->
                        Reply.of(
                                new AlterConfigsResponseData()
                                        .setResponses(
                                                results.stream()
                                                        .map(AlterConfigsHandler::response)
                                                        .toList())));
    }

    private static List<ConfigEdit> edits(AlterConfigsResource resource) {
        return resource.configs().stream()
                .filter(config -> config.value() != null)
                .map(config -> ConfigEdit.set(config.name(), config.value()))
                .toList();
    }

    private static AlterConfigsResourceResponse response(ConfigAlterations.Result result) {
        return new AlterConfigsResourceResponse()
                .setResourceType(result.type())
                .setResourceName(result.name())
                .setErrorCode(result.errorCode())
                .setErrorMessage(result.errorMessage());
    }
}
