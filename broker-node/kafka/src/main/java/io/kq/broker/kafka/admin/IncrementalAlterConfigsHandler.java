package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.admin.ConfigAlterations.Alteration;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigEdit.Kind;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsResponseData;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** IncrementalAlterConfigs: sets, deletes, appends to or subtracts from the named configs. */
final class IncrementalAlterConfigsHandler
        implements ApiHandler<IncrementalAlterConfigsRequestData> {

    /** By wire code. */
    private static final List<Kind> KINDS =
            List.of(Kind.SET, Kind.DELETE, Kind.APPEND, Kind.SUBTRACT);

    private final ConfigAlterations alterations;

    IncrementalAlterConfigsHandler(ConfigAlterations alterations) {
        this.alterations = alterations;
    }

    @Override
    public ServedApi<IncrementalAlterConfigsRequestData> api() {
        return ServedApi.of(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                IncrementalAlterConfigsRequestData.class,
                0,
                1,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<IncrementalAlterConfigsRequestData> request) {
        List<Alteration> requested =
                request.body().resources().stream()
                        .map(resource ->
                                new Alteration(
                                        resource.resourceType(),
                                        resource.resourceName(),
                                        () -> edits(resource),
                                        false))
                        .toList();
        return alterations
                .apply(request, requested, request.body().validateOnly())
                .thenApply(results ->
                        Reply.of(
                                new IncrementalAlterConfigsResponseData()
                                        .setResponses(
                                                results.stream()
                                                        .map(
                                                                IncrementalAlterConfigsHandler
                                                                        ::response)
                                                        .toList())));
    }

    private static List<ConfigEdit> edits(AlterConfigsResource resource) {
        boolean broker = resource.resourceType() == ConfigCodes.BROKER;
        return resource.configs().stream().map(config -> edit(config, broker)).toList();
    }

    private static ConfigEdit edit(AlterableConfig config, boolean broker) {
        int code = config.configOperation();
        if (code < 0 || code >= KINDS.size()) {
            throw AdminRequests.invalid(
                    "Config " + config.name() + " has the unknown operation " + code + ".");
        }
        Kind kind = KINDS.get(code);
        // DescribeConfigs returns null for a broker setting that is absent, and tools write it
        // back.
        if (kind == Kind.DELETE || (broker && kind == Kind.SET && config.value() == null)) {
            return ConfigEdit.delete(config.name());
        }
        if (config.value() == null) {
            throw AdminRequests.invalid("The value of config " + config.name() + " is null.");
        }
        return new ConfigEdit(config.name(), kind, config.value());
    }

    private static AlterConfigsResourceResponse response(ConfigAlterations.Result result) {
        return new AlterConfigsResourceResponse()
                .setResourceType(result.type())
                .setResourceName(result.name())
                .setErrorCode(result.errorCode())
                .setErrorMessage(result.errorMessage());
    }
}
