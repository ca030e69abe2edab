package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The client quotas. Images share one instance until a quota changes.
 *
 * @param byEntity each entity's values by name, never an empty map
 */
public record QuotasImage(PSortedMap<QuotaEntity, PSortedMap<String, Double>> byEntity) {

    public static final QuotasImage EMPTY = new QuotasImage(TreePMap.empty());

    /**
     * The quota that applies to a client.
     *
     * @param payer the entity that is charged. All clients that map to it share the rate
     */
    public record Limit(QuotaEntity payer, double rate) {}

    /** Whether no quota is set, so that callers can skip the lookup. */
    public boolean isEmpty() {
        return byEntity.isEmpty();
    }

    /** Returns the values, by name, that are set for exactly this entity. */
    public Map<String, Double> of(QuotaEntity entity) {
        return byEntity.getOrDefault(entity, TreePMap.empty());
    }

    /** Returns all quotas, ordered by entity and then by name. */
    public Stream<Quota> quotas() {
        return byEntity.entrySet().stream()
                .flatMap(entity ->
                        entity.getValue().entrySet().stream()
                                .map(rate ->
                                        new Quota(
                                                entity.getKey(), rate.getKey(), rate.getValue())));
    }

    /**
     * Returns the quota that applies to a client, if any, by Kafka's precedence: the user's quotas,
     * then the default user's, then those for a client id alone. For a user, a quota with a client
     * id comes before one without. A named client id comes before the default.
     */
    public Optional<Limit> limit(QuotaKind kind, String user, String clientId) {
        for (String owner : List.of(user, QuotaEntity.DEFAULT)) {
            Optional<String> of = Optional.of(owner);
            Optional<Limit> limit =
                    ofClient(kind, of, clientId)
                            .or(() -> rate(kind, new QuotaEntity(of, Optional.empty())))
                            .map(found -> chargedTo(Optional.of(user), found));
            if (limit.isPresent()) {
                return limit;
            }
        }
        return ofClient(kind, Optional.empty(), clientId);
    }

    private Optional<Limit> ofClient(QuotaKind kind, Optional<String> user, String clientId) {
        Optional<String> id = Optional.of(clientId);
        return rate(kind, new QuotaEntity(user, id))
                .or(() -> rate(kind, new QuotaEntity(user, Optional.of(QuotaEntity.DEFAULT))))
                .map(found -> new Limit(new QuotaEntity(user, id), found.rate()));
    }

    private static Limit chargedTo(Optional<String> user, Limit found) {
        return new Limit(new QuotaEntity(user, found.payer().clientId()), found.rate());
    }

    private Optional<Limit> rate(QuotaKind kind, QuotaEntity entity) {
        PSortedMap<String, Double> rates = byEntity.get(entity);
        return Optional.ofNullable(rates == null ? null : rates.get(kind.key()))
                .map(rate -> new Limit(entity, rate));
    }

    /** Applies the record. Returns this instance if it changes nothing. */
    QuotasImage with(QuotaChanged record) {
        PSortedMap<String, Double> old = byEntity.getOrDefault(record.entity(), TreePMap.empty());
        PSortedMap<String, Double> changed =
                record.value()
                        .map(rate -> old.plus(record.name(), rate))
                        .orElseGet(() -> old.minus(record.name()));
        if (changed.equals(old)) {
            return this;
        }
        return new QuotasImage(
                changed.isEmpty()
                        ? byEntity.minus(record.entity())
                        : byEntity.plus(record.entity(), changed));
    }

    /** Returns the snapshot records for these quotas. */
    Stream<QuotaChanged> toRecords() {
        return quotas().map(quota ->
                new QuotaChanged(quota.entity(), quota.name(), Optional.of(quota.value())));
    }
}
