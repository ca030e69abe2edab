package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.Operation;
import io.kq.broker.request.admin.Batches;
import io.kq.broker.request.security.QuotaAdmin;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.kafka.shaded.common.message.AlterClientQuotasRequestData;
import io.kq.kafka.shaded.common.message.AlterClientQuotasRequestData.EntityData;
import io.kq.kafka.shaded.common.message.AlterClientQuotasRequestData.EntryData;
import io.kq.kafka.shaded.common.message.AlterClientQuotasRequestData.OpData;
import io.kq.kafka.shaded.common.message.AlterClientQuotasResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** AlterClientQuotas (KIP-546). Each entity changes atomically and has its own result. */
record AlterClientQuotasHandler(SecurityAdmin admin)
        implements ApiHandler<AlterClientQuotasRequestData> {

    @Override
    public ServedApi<AlterClientQuotasRequestData> api() {
        return ServedApi.of(
                ApiKeys.ALTER_CLIENT_QUOTAS,
                AlterClientQuotasRequestData.class,
                0,
                1,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<AlterClientQuotasRequestData> request) {
        request.context().require(Operation.ALTER_QUOTAS);
        ItemLimit.ENTITIES.check(request.body().entries().size());
        Set<QuotaEntity> seen = new HashSet<>();
        List<CompletableFuture<AlterClientQuotasResponseData.EntryData>> results =
                new ArrayList<>();
        for (EntryData entry : request.body().entries()) {
            results.add(alter(request, entry, seen).thenApply(outcome -> result(entry, outcome)));
        }
        return Batches.all(results)
                .thenApply(entries ->
                        Reply.of(new AlterClientQuotasResponseData().setEntries(entries)));
    }

    private CompletableFuture<Outcome> alter(
            KafkaRequest<AlterClientQuotasRequestData> request,
            EntryData entry,
            Set<QuotaEntity> seen) {
        AlterQuotas operation;
        try {
            QuotaEntity entity = entity(entry.entity());
            if (!seen.add(entity)) {
                throw invalid("The entity is specified twice.");
            }
            Map<String, Optional<Double>> changes = new TreeMap<>();
            for (OpData op : entry.ops()) {
                // Kafka accepts the removal of any key.
                if (!op.remove() || QuotaKind.find(op.key()).isPresent()) {
                    QuotaAdmin.addChange(
                            changes,
                            op.key(),
                            op.remove() ? Optional.empty() : Optional.of(op.value()));
                }
            }
            operation = new AlterQuotas(entity, changes, request.body().validateOnly());
        } catch (RejectedException rejection) {
            return CompletableFuture.completedFuture(Outcome.of(rejection));
        }
        return Outcome.of(
                admin.quotas().alter(request.context(), admin.changes().newRequestId(), operation));
    }

    private static QuotaEntity entity(List<EntityData> parts) {
        Map<QuotaEntityType, String> names = new EnumMap<>(QuotaEntityType.class);
        for (EntityData part : parts) {
            QuotaEntityType type = QuotaEntityType.named(part.entityType());
            if (QuotaEntity.DEFAULT.equals(part.entityName())) {
                throw invalid("An entity's name must not be empty.");
            }
            if (names.put(type, Objects.requireNonNullElse(part.entityName(), QuotaEntity.DEFAULT))
                    != null) {
                throw type.repeated();
            }
        }
        return new QuotaEntity(
                Optional.ofNullable(names.get(QuotaEntityType.USER)),
                Optional.ofNullable(names.get(QuotaEntityType.CLIENT_ID)),
                Optional.ofNullable(names.get(QuotaEntityType.IP)));
    }

    private static AlterClientQuotasResponseData.EntryData result(
            EntryData entry, Outcome outcome) {
        // Kafka reports an unknown key and an invalid value as an invalid request.
        Errors error =
                outcome.error() == Errors.INVALID_CONFIG ? Errors.INVALID_REQUEST : outcome.error();
        return new AlterClientQuotasResponseData.EntryData()
                .setErrorCode(error.code())
                .setErrorMessage(outcome.message())
                .setEntity(
                        entry.entity().stream()
                                .map(part ->
                                        new AlterClientQuotasResponseData.EntityData()
                                                .setEntityType(part.entityType())
                                                .setEntityName(part.entityName()))
                                .toList());
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message);
    }
}
