package io.kq.schema;

import static java.util.Objects.requireNonNull;

import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SchemaReference;
import io.kq.schema.format.Reasons;
import io.kq.schema.format.Sources;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Collects the direct and indirect references of a schema. One use. */
final class ReferenceGraph {

    private final Map<String, SchemaDefinition> byName = new HashMap<>();
    private final Map<String, String> ordered = new LinkedHashMap<>();
    private final Set<String> path = new LinkedHashSet<>();

    private ReferenceGraph() {}

    /**
     * The texts that make up the schema.
     *
     * @throws RejectedException INVALID_SCHEMA
     */
    static Sources sources(SchemaDefinition root, ReferenceResolver resolver) {
        ReferenceGraph graph = new ReferenceGraph();
        graph.collect(root, resolver);
        graph.order(root);
        return new Sources(root.text(), graph.ordered);
    }

    /** Breadth first: if two versions go by one name, the one nearest to the root is used. */
    private void collect(SchemaDefinition root, ReferenceResolver resolver) {
        long length = root.length();
        Deque<SchemaReference> pending = new ArrayDeque<>(root.references());
        while (!pending.isEmpty()) {
            SchemaReference reference = pending.remove();
            if (byName.containsKey(reference.name())) {
                continue;
            }
            SchemaDefinition found =
                    resolver.find(reference.target())
                            .orElseThrow(() -> invalid(reference, "is not registered"));
            if (found.type() != root.type()) {
                throw invalid(reference, "is of type " + found.type() + ", not " + root.type());
            }
            byName.put(reference.name(), found);
            length += found.length();
            if (byName.size() > SchemaLimits.REFERENCES_MAX
                    || length > SchemaLimits.CLOSURE_LENGTH_MAX) {
                throw RegistryError.SCHEMA_TOO_LARGE.because(
                        "A schema and all that it references may be at most "
                                + SchemaLimits.REFERENCES_MAX
                                + " schemas with "
                                + SchemaLimits.CLOSURE_LENGTH_MAX
                                + " characters.");
            }
            pending.addAll(found.references());
        }
    }

    private void order(SchemaDefinition schema) {
        for (SchemaReference reference : schema.references()) {
            String name = reference.name();
            if (ordered.containsKey(name)) {
                continue;
            }
            if (!path.add(name)) {
                throw RegistryError.INVALID_SCHEMA.because(
                        "The references form a cycle: "
                                + Reasons.shorten(String.join(" -> ", path) + " -> " + name, 500));
            }
            if (path.size() > SchemaLimits.DEPTH_MAX) {
                throw invalid(
                        reference,
                        "ends a chain of more than " + SchemaLimits.DEPTH_MAX + " references");
            }
            SchemaDefinition next = requireNonNull(byName.get(name));
            order(next);
            path.remove(name);
            ordered.put(name, next.text());
        }
    }

    private static RejectedException invalid(SchemaReference reference, String problem) {
        return RegistryError.INVALID_SCHEMA.because(
                "Invalid reference '"
                        + Reasons.shorten(reference.name(), 200)
                        + "': "
                        + reference.target()
                        + " "
                        + problem
                        + ".");
    }
}
