package io.kq.broker.admin;

import io.kq.broker.request.AccessRecord;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.Map;

/** All meters of clients that are not known, or may not do what they want. */
final class AccessMetrics {

    private AccessMetrics() {}

    static void register(MeterRegistry registry, ScrapedMeters meters, AccessRecord refusals) {
        Gauge.builder("kq.token.keys.unusable", () -> refusals.keysRefused() ? 1 : 0)
                .description(
                        "1 if the last attempt to load token signing keys (auth.jwks.file or"
                                + " auth.jwks.url) failed; the node keeps the previous keys")
                .register(registry);
        meters.counters(
                "kq_access_unauthenticated_total",
                "Calls that failed authentication, by method (token, password, ticket, certificate,"
                        + " none); absent until the first failure",
                () -> rows("means", refusals.unauthenticated()));
        meters.counters(
                "kq_access_denied_total",
                "Requests denied by ACLs, by operation; absent until the first denial",
                () -> rows("operation", refusals.denied()));
    }

    private static Map<Labels, Long> rows(String label, Map<String, Long> counts) {
        Map<Labels, Long> rows = new HashMap<>();
        counts.forEach((value, count) -> rows.put(Labels.of(label, value), count));
        return rows;
    }
}
