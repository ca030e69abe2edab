package io.kq.metadata.decision.access;

import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Quotas of clients: what is not named stays as it is. Pure. */
public final class QuotaDecisions {

    private QuotaDecisions() {}

    /** Checks all of it, then changes what is different. Replies how many that are. */
    public static Decision<Integer> alter(
            AlterQuotas operation, MetadataImage image, AccessLimit limit) {
        QuotaEntity entity = operation.entity();
        entity.problem()
                .ifPresent(problem -> {
                    throw new RejectedException(ErrorCode.INVALID_ARGUMENT, problem)
                            .with("field", "entity");
                });
        operation.changes().forEach(QuotaDecisions::check);
        operation
                .changes()
                .forEach((name, value) -> value.ifPresent(any -> checkEntity(name, entity)));
        Map<String, Double> now = image.quotas().of(entity);
        List<MetadataRecord> records = new ArrayList<>();
        operation
                .changes()
                .forEach((name, rate) -> {
                    if (!Optional.ofNullable(now.get(name)).equals(rate)) {
                        records.add(new QuotaChanged(entity, name, rate));
                    }
                });
        boolean isNew = now.isEmpty() && !records.isEmpty();
        limit.check("entities with quotas", image.quotas().byEntity().size(), isNew ? 1 : 0);
        return operation.validateOnly()
                ? Decision.nothing(records.size())
                : Decision.of(records, records.size());
    }

    /**
     * Checks the change of one quota.
     *
     * @throws RejectedException UNKNOWN_CONFIG, INVALID_CONFIG
     */
    public static void check(String name, Optional<Double> change) {
        QuotaKind kind = QuotaKind.require(name);
        if (change.isEmpty()) {
            return;
        }
        double value = change.get();
        if (QuotaKind.isByteRate(name)) {
            require(Quota.isWhole(value), kind, value, "a whole number of " + kind.unit());
            require(value >= 1, kind, value, "at least 1 byte per second");
        } else if (kind == QuotaKind.CONNECTION_CREATION_RATE) {
            require(
                    Quota.isWhole(value) && value >= 1 && value <= Integer.MAX_VALUE,
                    kind,
                    value,
                    "a whole number from 1 to " + Integer.MAX_VALUE);
        } else {
            require(
                    value > 0 && Double.isFinite(value),
                    kind,
                    value,
                    "a number greater than 0, in " + kind.unit());
        }
    }

    private static void checkEntity(String name, QuotaEntity entity) {
        String ofAddresses = QuotaKind.CONNECTION_CREATION_RATE.key();
        if (name.equals(ofAddresses) != entity.ip().isPresent()) {
            throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            name
                                    + " is not a quota of "
                                    + entity
                                    + ": IP addresses have only "
                                    + ofAddresses
                                    + ", and nothing else has it.")
                    .with("name", name);
        }
    }

    private static void require(boolean valid, QuotaKind kind, double value, String rule) {
        if (!valid) {
            throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            kind.key()
                                    + "="
                                    + Quota.text(value)
                                    + " is not a valid quota: it must be "
                                    + rule
                                    + ".")
                    .with("name", kind.key());
        }
    }
}
