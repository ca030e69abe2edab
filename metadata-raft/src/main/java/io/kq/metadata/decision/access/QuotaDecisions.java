package io.kq.metadata.decision.access;

import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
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
                .ifPresent(
                        problem -> {
                            throw new RejectedException(ErrorCode.INVALID_ARGUMENT, problem)
                                    .with("field", "entity");
                        });
        operation.changes().forEach(QuotaDecisions::check);
        Map<String, Long> now = image.quotas().of(entity);
        List<MetadataRecord> records = new ArrayList<>();
        operation
                .changes()
                .forEach(
                        (name, rate) -> {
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

    private static void check(String name, Optional<Long> rate) {
        QuotaKind kind = QuotaKind.require(name);
        if (rate.isPresent() && rate.get() < 1) {
            throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            kind.key()
                                    + "="
                                    + rate.get()
                                    + " is not a valid quota: it must be at least 1 byte per"
                                    + " second.")
                    .with("name", kind.key());
        }
    }
}
