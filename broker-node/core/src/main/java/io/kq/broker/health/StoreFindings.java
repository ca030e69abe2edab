package io.kq.broker.health;

import io.kq.broker.capacity.Fill;
import io.kq.broker.capacity.Store;
import io.kq.runtime.Usage;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Stores that are full or nearly full: one finding for each, however many nodes have it. Pure. */
final class StoreFindings {

    private static final double MIB = 1 << 20;

    private StoreFindings() {}

    static List<Finding> of(Collection<NodeReport> reports) {
        return Arrays.stream(Store.values()).flatMap(store -> of(store, reports).stream()).toList();
    }

    private static Optional<Finding> of(Store store, Collection<NodeReport> reports) {
        Map<Integer, Usage> byNode = new HashMap<>();
        reports.forEach(report -> byNode.put(report.nodeId(), report.usage(store)));
        Usage fullest = Usage.fullest(byNode.values().stream());
        Fill fill = Fill.of(store, fullest);
        if (fill == Fill.NORMAL) {
            return Optional.empty();
        }
        byNode.values().removeIf(usage -> Fill.of(store, usage) != fill);
        boolean full = fill == Fill.FULL;
        return Optional.of(
                Finding.of(
                        full && store.rejects()
                                ? FindingKind.STORE_FULL
                                : FindingKind.STORE_NEARLY_FULL,
                        1,
                        "The "
                                + store.contents()
                                + (full ? " have reached their limit" : " are near their limit")
                                + " on "
                                + Phrases.nodes(byNode.keySet())
                                + ": "
                                + amount(store, fullest.used())
                                + " of "
                                + amount(store, fullest.limit())
                                + ".",
                        "At the limit, " + store.effect() + ".",
                        store.remedy()));
    }

    private static String amount(Store store, long value) {
        return switch (store.unit()) {
            case BYTES -> String.format(Locale.ROOT, "%.1f MiB", value / MIB);
            case ENTRIES -> Long.toString(value);
        };
    }
}
