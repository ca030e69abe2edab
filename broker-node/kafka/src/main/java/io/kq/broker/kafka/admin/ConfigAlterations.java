package io.kq.broker.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.admin.AdminRequests.Item;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.ConfigAdmin;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.broker.request.admin.Outcome;
import io.kq.protocol.config.TopicConfig;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What AlterConfigs and IncrementalAlterConfigs have in common. */
final class ConfigAlterations {

    private final AdminOperations admin;
    private final BrokerConfigView brokers;

    ConfigAlterations(AdminOperations admin, BrokerConfigView brokers) {
        this.admin = admin;
        this.brokers = brokers;
    }

    /**
     * The changes of one resource.
     *
     * @param edits may reject the resource
     * @param replace whether configs without an edit return to their defaults
     */
    record Alteration(byte type, String name, Supplier<List<ConfigEdit>> edits, boolean replace) {}

    /** The response for one resource. */
    record Result(byte type, String name, short errorCode, @Nullable String errorMessage) {}

    /** Alters each resource separately, and completes when every broker has the changes. */
    CompletableFuture<List<Result>> apply(
            KafkaRequest<?> request, List<Alteration> alterations, boolean validateOnly) {
        AdminRequests.requireWithinLimit(alterations.size(), "resources");
        RequestContext context = AdminRequests.context(request);
        List<Item<Alteration>> items =
                AdminRequests.distinct(alterations, one -> one.type() + ":" + one.name());
        return AdminRequests.each(items, item -> alter(context, item.unique(), validateOnly))
                .thenCompose(outcomes ->
                        validateOnly
                                ? completedFuture(outcomes)
                                : AdminRequests.propagated(admin.propagation(), context, outcomes))
                .thenApply(outcomes ->
                        IntStream.range(0, items.size())
                                .mapToObj(i -> result(items.get(i).value(), outcomes.get(i)))
                                .toList());
    }

    private static Result result(Alteration alteration, Outcome<?> outcome) {
        return new Result(
                alteration.type(),
                alteration.name(),
                AdminRequests.code(outcome),
                AdminRequests.message(outcome));
    }

    private CompletableFuture<Applied<List<String>>> alter(
            RequestContext context, Alteration alteration, boolean validateOnly) {
        ConfigResource resource = ConfigCodes.resource(alteration.type(), alteration.name());
        List<ConfigEdit> requested = alteration.edits().get();
        CompletableFuture<List<ConfigEdit>> effective =
                switch (resource.type()) {
                    case TOPIC -> completedFuture(withoutUnknownDeletions(requested));
                    case GROUP -> completedFuture(requested);
                    case BROKER ->
                            withoutUnchangedReadOnly(context, resource, brokers.toKq(requested));
                };
        return effective.thenCompose(edits ->
                admin.configs()
                        .alter(
                                context,
                                admin.changes().newRequestId(),
                                resource,
                                alteration.replace()
                                        ? ConfigAdmin.replacement(resource.type(), edits)
                                        : edits,
                                validateOnly));
    }

    /**
     * As in Kafka, deleting a topic config that does not exist has no effect. MirrorMaker deletes
     * every config that has its default at the source, such as Kafka 3's message.format.version.
     */
    private static List<ConfigEdit> withoutUnknownDeletions(List<ConfigEdit> edits) {
        return edits.stream()
                .filter(edit ->
                        edit.kind() != ConfigEdit.Kind.DELETE
                                || TopicConfig.of(edit.name()).isPresent())
                .toList();
    }

    /** Tools write back everything that DescribeConfigs returned, read-only settings included. */
    private CompletableFuture<List<ConfigEdit>> withoutUnchangedReadOnly(
            RequestContext context, ConfigResource broker, List<ConfigEdit> edits) {
        if (edits.stream().noneMatch(edit -> brokers.isReadOnly(edit.name()))) {
            return completedFuture(edits);
        }
        return admin.configs()
                .describe(context, broker)
                .thenApply(entries -> {
                    Set<ConfigEdit> unchanged =
                            brokers.complete(broker, entries).stream()
                                    .filter(ConfigEntry::readOnly)
                                    .map(this::restatement)
                                    .collect(Collectors.toSet());
                    return edits.stream().filter(edit -> !unchanged.contains(edit)).toList();
                });
    }

    private ConfigEdit restatement(ConfigEntry entry) {
        String value = brokers.value(entry);
        return value == null
                ? ConfigEdit.delete(entry.name())
                : ConfigEdit.set(entry.name(), value);
    }
}
