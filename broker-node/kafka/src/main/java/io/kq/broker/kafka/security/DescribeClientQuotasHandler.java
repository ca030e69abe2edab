package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasRequestData;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasRequestData.ComponentData;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasResponseData;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasResponseData.EntityData;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasResponseData.EntryData;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasResponseData.ValueData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** DescribeClientQuotas (KIP-546). */
record DescribeClientQuotasHandler(SecurityAdmin admin)
        implements ApiHandler<DescribeClientQuotasRequestData> {

    private static final byte MATCH_EXACT = 0;
    private static final byte MATCH_DEFAULT = 1;
    private static final byte MATCH_ANY = 2;

    @Override
    public ServedApi<DescribeClientQuotasRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                DescribeClientQuotasRequestData.class,
                0,
                1,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeClientQuotasRequestData> request) {
        Stream<Quota> quotas = admin.quotas().list(request.context());
        Predicate<QuotaEntity> filter = filter(request.body());
        Map<QuotaEntity, EntryData> entries = new LinkedHashMap<>();
        quotas.filter(quota -> filter.test(quota.entity()))
                .forEach(quota ->
                        entries.computeIfAbsent(quota.entity(), DescribeClientQuotasHandler::entry)
                                .values()
                                .add(new ValueData().setKey(quota.name()).setValue(quota.value())));
        return Reply.of(
                        new DescribeClientQuotasResponseData()
                                .setErrorMessage(null)
                                .setEntries(List.copyOf(entries.values())))
                .now();
    }

    private static Predicate<QuotaEntity> filter(DescribeClientQuotasRequestData request) {
        Map<QuotaEntityType, Predicate<String>> parts = new EnumMap<>(QuotaEntityType.class);
        for (ComponentData component : request.components()) {
            QuotaEntityType type = QuotaEntityType.named(component.entityType());
            if (parts.put(type, names(component)) != null) {
                throw type.repeated();
            }
        }
        return entity ->
                Arrays.stream(QuotaEntityType.values())
                        .allMatch(type -> {
                            Predicate<String> names = parts.get(type);
                            return names == null
                                    ? !request.strict() || type.of(entity).isEmpty()
                                    : type.of(entity).filter(names).isPresent();
                        });
    }

    private static Predicate<String> names(ComponentData component) {
        String match = component.match();
        if (component.matchType() == MATCH_EXACT && match != null) {
            return name -> !name.equals(QuotaEntity.DEFAULT) && name.equals(match);
        }
        if (component.matchType() == MATCH_DEFAULT && match == null) {
            return QuotaEntity.DEFAULT::equals;
        }
        if (component.matchType() == MATCH_ANY && match == null) {
            return name -> true;
        }
        throw new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "A quota filter must match an exact name, or the default or any entity without a"
                        + " name.");
    }

    private static EntryData entry(QuotaEntity entity) {
        EntryData entry = new EntryData();
        for (QuotaEntityType type : QuotaEntityType.values()) {
            type.of(entity)
                    .ifPresent(name ->
                            entry.entity()
                                    .add(
                                            new EntityData()
                                                    .setEntityType(type.wireName())
                                                    .setEntityName(
                                                            name.equals(QuotaEntity.DEFAULT)
                                                                    ? null
                                                                    : name)));
        }
        return entry;
    }
}
