package io.kq.protocol.acl;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one principal's bindings say about the resources of one type, found by name: one look into a
 * hash map and one into a sorted map, however many there are. All answers are {@link
 * OperationBits}.
 */
final class NameRules {

    static final NameRules NONE = new NameRules(0, Map.of(), Collections.emptyNavigableMap());

    /** What holds for every name. */
    private final int anyName;

    private final Map<String, Integer> literals;
    private final NavigableMap<String, Prefix> prefixes;

    /**
     * A prefix that bindings name.
     *
     * @param bits what is said about names that begin so, by shorter prefixes too
     * @param shorter the longest other prefix that this one begins with
     */
    private record Prefix(String text, int bits, @Nullable Prefix shorter) {}

    private NameRules(
            int anyName, Map<String, Integer> literals, NavigableMap<String, Prefix> prefixes) {
        this.anyName = anyName;
        this.literals = literals;
        this.prefixes = prefixes;
    }

    static NameRules of(Collection<AclBinding> bindings) {
        int anyName = 0;
        Map<String, Integer> literals = new HashMap<>();
        NavigableMap<String, Integer> starts = new TreeMap<>();
        for (AclBinding binding : bindings) {
            int bits = OperationBits.of(binding.operation(), binding.permission());
            if (binding.pattern() == PatternType.PREFIXED) {
                starts.merge(binding.name(), bits, (one, other) -> one | other);
            } else if (binding.name().equals(AclBinding.ANY_NAME)) {
                anyName |= bits;
            } else {
                literals.merge(binding.name(), bits, (one, other) -> one | other);
            }
        }
        NavigableMap<String, Prefix> prefixes = new TreeMap<>();
        starts.forEach((text, bits) -> {
            Prefix shorter = longestOf(prefixes, text);
            int all = shorter == null ? bits : bits | shorter.bits();
            prefixes.put(text, new Prefix(text, all, shorter));
        });
        return new NameRules(anyName, literals, prefixes);
    }

    /** What is said about the resource of this name. */
    int about(String name) {
        return aboutOthers(name) | literals.getOrDefault(name, 0);
    }

    /**
     * What is said about a resource that no binding names, that no longer prefix is about, and
     * whose name begins with {@code start}.
     */
    int aboutOthers(String start) {
        Prefix longest = longestOf(prefixes, start);
        return longest == null ? anyName : anyName | longest.bits();
    }

    /** The names that literal bindings give. */
    Set<String> names() {
        return literals.keySet();
    }

    /** The prefixes that bindings give. */
    Set<String> starts() {
        return prefixes.keySet();
    }

    /**
     * The longest of the prefixes that {@code name} begins with. In the order of strings, all that
     * stands between a prefix of the name and the name begins with that prefix too. So each prefix
     * of the name is one of its neighbour below, or that neighbour itself.
     */
    private static @Nullable Prefix longestOf(NavigableMap<String, Prefix> prefixes, String name) {
        Map.Entry<String, Prefix> below = prefixes.floorEntry(name);
        Prefix prefix = below == null ? null : below.getValue();
        while (prefix != null && !name.startsWith(prefix.text())) {
            prefix = prefix.shorter();
        }
        return prefix;
    }
}
