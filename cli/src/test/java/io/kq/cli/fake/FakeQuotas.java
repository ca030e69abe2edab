package io.kq.cli.fake;

import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The quotas of a {@link FakeCluster}. */
final class FakeQuotas {

    private final Map<QuotaEntity, Map<String, Double>> quotas = new TreeMap<>();

    void alter(QuotaEntity entity, Map<String, Optional<Double>> changes, boolean validateOnly) {
        changes.keySet().forEach(QuotaKind::require);
        if (validateOnly) {
            return;
        }
        Map<String, Double> its = quotas.computeIfAbsent(entity, e -> new TreeMap<>());
        changes.forEach((name, rate) ->
                rate.ifPresentOrElse(r -> its.put(name, r), () -> its.remove(name)));
    }

    List<Quota> list() {
        return quotas.entrySet().stream()
                .flatMap(of ->
                        of.getValue().entrySet().stream()
                                .map(q -> new Quota(of.getKey(), q.getKey(), q.getValue())))
                .toList();
    }
}
