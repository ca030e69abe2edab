package io.kq.broker.kafka.admin;

import io.kq.broker.config.GroupConfig;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ConfigAdmin;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.ConfigEntry.Source;
import io.kq.broker.request.admin.ConfigEntry.Synonym;
import io.kq.broker.request.admin.Outcome;
import io.kq.kafka.shaded.common.message.DescribeConfigsRequestData;
import io.kq.kafka.shaded.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.kq.kafka.shaded.common.message.DescribeConfigsResponseData;
import io.kq.kafka.shaded.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.kq.kafka.shaded.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.kq.kafka.shaded.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** DescribeConfigs, for topics, groups, brokers and the defaults of all brokers. */
final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequestData> {

    private final ConfigAdmin configs;
    private final BrokerConfigView brokers;
    private final long responseBytesMax;

    DescribeConfigsHandler(ConfigAdmin configs, BrokerConfigView brokers, long responseBytesMax) {
        this.configs = configs;
        this.brokers = brokers;
        this.responseBytesMax = responseBytesMax;
    }

    @Override
    public ServedApi<DescribeConfigsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_CONFIGS,
                DescribeConfigsRequestData.class,
                1,
                4,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeConfigsRequestData> request) {
        RequestContext context = AdminRequests.context(request);
        // Each resource once, so that repeating a name cannot multiply the size of the response.
        List<DescribeConfigsResource> resources =
                AdminRequests.distinct(request.body().resources(), DescribeConfigsHandler::identity)
                        .stream()
                        .map(AdminRequests.Item::value)
                        .toList();
        ResponseBudget budget = new ResponseBudget(responseBytesMax);
        return AdminRequests.each(
                        resources,
                        resource ->
                                configs.describe(
                                                context,
                                                ConfigCodes.resource(
                                                        resource.resourceType(),
                                                        resource.resourceName()))
                                        .thenApply(entries ->
                                                describe(request.body(), resource, entries))
                                        .thenApply(results -> charged(results, budget)))
                .thenApply(outcomes -> Reply.of(response(resources, outcomes)));
    }

    private static List<DescribeConfigsResourceResult> charged(
            List<DescribeConfigsResourceResult> results, ResponseBudget budget) {
        for (DescribeConfigsResourceResult result : results) {
            budget.charge(result.name(), result.value(), result.documentation());
            result.synonyms().forEach(synonym -> budget.charge(synonym.name(), synonym.value()));
        }
        return results;
    }

    private static String identity(DescribeConfigsResource resource) {
        if (resource.resourceType() == ConfigCodes.BROKER) {
            try {
                // "1", "01" and "+1" are the same broker.
                return Integer.toString(Integer.parseInt(resource.resourceName()));
            } catch (NumberFormatException notABrokerId) {
                // The defaults of all brokers, or a name that is rejected later.
            }
        }
        return resource.resourceType() + ":" + resource.resourceName();
    }

    private static DescribeConfigsResponseData response(
            List<DescribeConfigsResource> resources,
            List<Outcome<List<DescribeConfigsResourceResult>>> outcomes) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        for (int i = 0; i < resources.size(); i++) {
            Outcome<List<DescribeConfigsResourceResult>> outcome = outcomes.get(i);
            response.results()
                    .add(
                            new DescribeConfigsResult()
                                    .setResourceType(resources.get(i).resourceType())
                                    .setResourceName(resources.get(i).resourceName())
                                    .setErrorCode(AdminRequests.code(outcome))
                                    .setErrorMessage(AdminRequests.message(outcome))
                                    .setConfigs(
                                            outcome.error().isEmpty()
                                                    ? outcome.value()
                                                    : List.of()));
        }
        return response;
    }

    private List<DescribeConfigsResourceResult> describe(
            DescribeConfigsRequestData request,
            DescribeConfigsResource resource,
            List<ConfigEntry> entries) {
        boolean topic = resource.resourceType() == ConfigCodes.TOPIC;
        Set<String> wanted =
                new HashSet<>(Objects.requireNonNullElse(resource.configurationKeys(), List.of()));
        List<DescribeConfigsResourceResult> results = new ArrayList<>();
        for (ConfigEntry entry :
                brokers.complete(
                        ConfigCodes.resource(resource.resourceType(), resource.resourceName()),
                        entries)) {
            String name = topic ? entry.name() : brokers.kafkaName(entry.name());
            if (wanted.isEmpty() ? !isListed(resource, entry) : !wanted.contains(name)) {
                continue;
            }
            String type = typeName(resource, name);
            DescribeConfigsResourceResult result =
                    new DescribeConfigsResourceResult()
                            .setName(name)
                            .setValue(topic ? entry.value() : brokers.value(entry))
                            .setReadOnly(entry.readOnly())
                            .setIsSensitive(entry.isSensitive())
                            .setConfigSource(ConfigCodes.source(entry.source()))
                            .setConfigType(ConfigCodes.valueType(type))
                            .setDocumentation(
                                    request.includeDocumentation() ? entry.documentation() : null);
            if (request.includeSynonyms()) {
                entry.synonyms().forEach(synonym -> result.synonyms().add(synonym(synonym, topic)));
            }
            results.add(result);
        }
        return results;
    }

    private String typeName(DescribeConfigsResource resource, String name) {
        return switch (resource.resourceType()) {
            case ConfigCodes.TOPIC -> TopicConfig.require(name).type();
            case ConfigCodes.GROUP -> GroupConfig.require(name).setting().type().name();
            default -> brokers.typeName(name);
        };
    }

    /** As in Kafka, the defaults of all brokers are only those that were set. */
    private static boolean isListed(DescribeConfigsResource resource, ConfigEntry entry) {
        if (resource.resourceType() == ConfigCodes.TOPIC) {
            return ConfigCodes.isListedForTopic(entry);
        }
        return !resource.resourceName().isEmpty() || entry.source() == Source.ALL_BROKERS;
    }

    private @Nullable String value(Synonym synonym, boolean topic) {
        return topic ? synonym.value() : brokers.value(synonym);
    }

    private DescribeConfigsSynonym synonym(Synonym synonym, boolean topic) {
        return new DescribeConfigsSynonym()
                .setName(
                        synonym.source() == Source.TOPIC
                                ? synonym.name()
                                : brokers.kafkaName(synonym.name()))
                .setValue(value(synonym, topic))
                .setSource(ConfigCodes.source(synonym.source()));
    }
}
