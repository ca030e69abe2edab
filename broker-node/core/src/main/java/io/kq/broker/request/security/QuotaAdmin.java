package io.kq.broker.request.security;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.MetadataChanges;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.decision.access.QuotaDecisions;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes and lists client quotas. */
public final class QuotaAdmin {

    private final MetadataSource metadata;
    private final MetadataChanges changes;

    QuotaAdmin(MetadataSource metadata, MetadataChanges changes) {
        this.metadata = metadata;
        this.changes = changes;
    }

    /**
     * Adds one change to those of an entity.
     *
     * @param value empty: remove the quota
     * @throws RejectedException INVALID_ARGUMENT: the quota already has a change
     */
    public static void addChange(
            Map<String, Optional<Double>> byName, String name, Optional<Double> value) {
        if (byName.put(name, value) != null) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT, "quota " + name + " is specified twice")
                    .with("field", "changes");
        }
    }

    /** Changes the quotas of one entity, all or none. */
    public CompletableFuture<Applied<Integer>> alter(
            RequestContext context, UUID requestId, AlterQuotas operation) {
        context.require(Operation.ALTER_QUOTAS);
        Change change =
                new Change(
                        Operation.ALTER_QUOTAS,
                        List.of(Resource.CLUSTER),
                        () -> detail(operation),
                        operation.validateOnly());
        return context.audited(change, () -> submit(context, requestId, operation));
    }

    private CompletableFuture<Applied<Integer>> submit(
            RequestContext context, UUID requestId, AlterQuotas operation) {
        MetadataImage image = metadata.image();
        int version = image.cluster().metadataVersion();
        // An older controller would not see the address.
        if (operation.entity().ip().isPresent() && !Capability.IP_QUOTAS.isSupportedAt(version)) {
            if (operation.changes().values().stream().anyMatch(Optional::isPresent)) {
                Capability.IP_QUOTAS.require(version, "A quota of an IP address");
            }
            return CompletableFuture.completedFuture(new Applied<>(0, image.index()));
        }
        return changes.submit(context, requestId, forController(operation));
    }

    /** Until the upgrade is finished, the controller may know only byte rates. */
    private AlterQuotas forController(AlterQuotas operation) {
        int version = metadata.image().cluster().metadataVersion();
        if (Capability.REQUEST_QUOTAS.isSupportedAt(version)) {
            return operation;
        }
        Map<String, Optional<Double>> kept = new TreeMap<>();
        operation
                .changes()
                .forEach((name, value) -> {
                    if (QuotaKind.isByteRate(name) || QuotaKind.find(name).isEmpty()) {
                        // It would round a fraction.
                        QuotaDecisions.check(name, value);
                        kept.put(name, value);
                    } else if (value.isPresent()) {
                        Capability.REQUEST_QUOTAS.require(version, "The quota " + name);
                    }
                });
        return new AlterQuotas(operation.entity(), kept, operation.validateOnly());
    }

    /** All quotas, by entity and then name. */
    public Stream<Quota> list(RequestContext context) {
        context.require(Operation.DESCRIBE_QUOTAS);
        return metadata.image().quotas().quotas();
    }

    private static String detail(AlterQuotas operation) {
        return operation.changes().entrySet().stream()
                .map(change ->
                        change.getValue()
                                .map(rate -> change.getKey() + "=" + Quota.text(rate))
                                .orElse("delete " + change.getKey()))
                .collect(Collectors.joining(", ", operation.entity() + ": ", ""));
    }
}
