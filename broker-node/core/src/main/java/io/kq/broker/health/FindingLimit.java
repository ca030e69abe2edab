package io.kq.broker.health;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Keeps a report readable when hundreds of nodes have the same fault. Pure. */
final class FindingLimit {

    static final int PER_KIND_MAX = 10;

    private FindingLimit() {}

    /**
     * The findings, worst first. Those of a kind beyond {@link #PER_KIND_MAX} are merged into one,
     * so the sum of the counts of each kind stays the same.
     */
    static List<Finding> apply(List<Finding> findings) {
        Map<FindingKind, List<Finding>> byKind = new EnumMap<>(FindingKind.class);
        findings.forEach(
                one -> byKind.computeIfAbsent(one.kind(), kind -> new ArrayList<>()).add(one));
        List<Finding> limited = new ArrayList<>();
        for (List<Finding> same : byKind.values()) {
            if (same.size() <= PER_KIND_MAX + 1) {
                limited.addAll(same);
            } else {
                limited.addAll(same.subList(0, PER_KIND_MAX));
                limited.add(merge(same.subList(PER_KIND_MAX, same.size())));
            }
        }
        return limited;
    }

    private static Finding merge(List<Finding> rest) {
        FindingKind kind = rest.get(0).kind();
        return Finding.of(
                kind,
                rest.stream().mapToInt(Finding::count).sum(),
                rest.size() + " more findings of the kind " + kind.code() + " are not listed.",
                "A report lists the first " + PER_KIND_MAX + " findings of each kind.",
                "kq cluster brokers -o wide (lists every broker and data directory)");
    }
}
