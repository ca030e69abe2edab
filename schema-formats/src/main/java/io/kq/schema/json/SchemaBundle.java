package io.kq.schema.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.Reasons;
import io.kq.schema.format.Sources;
import io.kq.schema.format.WorkBudget;
import io.kq.schema.pattern.BoundedPattern;
import io.kq.schema.pattern.EcmaSyntax;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A schema and its references as one document, in which every {@code $ref} is a local pointer and
 * nothing has an id. The validator therefore has nothing to fetch. Immutable once it is built.
 */
final class SchemaBundle {

    private static final String POINTER = "#/definitions/";

    /** Dynamic references resolve as if they were static. */
    private static final List<String> REFS = List.of("$ref", "$dynamicRef", "$recursiveRef");

    private static final List<String> IDENTIFIERS =
            List.of(
                    "$schema",
                    "$id",
                    "id",
                    "$anchor",
                    "$dynamicAnchor",
                    "$recursiveAnchor",
                    "$dynamicRef",
                    "$recursiveRef",
                    "definitions",
                    "$defs");

    private final Dialect dialect;
    private final JsonNode root;
    private final ObjectNode targets = JsonNodeFactory.instance.objectNode();
    private final Map<String, BoundedPattern> patterns = new HashMap<>();
    private Optional<String> malformed = Optional.empty();

    private SchemaBundle(JsonNode root) {
        this.root = root;
        this.dialect = Dialect.of(root);
    }

    static SchemaBundle of(Sources sources, WorkBudget budget) {
        sources.texts().forEach(text -> budget.allocate(JsonTrees.heapBytes(text)));
        SchemaBundle bundle = new SchemaBundle(document(sources.text()));
        RefIndex index = new RefIndex(bundle.root, sources, budget);
        bundle.link(index, budget);
        return bundle;
    }

    static JsonNode document(String text) {
        JsonNode document = JsonTrees.readSchema(text, SchemaBundle::invalid);
        if (!document.isObject() && !document.isBoolean()) {
            throw invalid("it must be an object or a boolean");
        }
        return document;
    }

    static RejectedException invalid(@Nullable String cause) {
        return Reasons.invalid("JSON", cause);
    }

    /** Resolves all references before it changes anything, since pointers see the original. */
    private void link(RefIndex index, WorkBudget budget) {
        IdentityHashMap<JsonNode, JsonNode> resolved = new IdentityHashMap<>();
        Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<ObjectNode> schemas = new ArrayList<>();
        Deque<JsonNode> pending = new ArrayDeque<>(List.of(root));
        while (!pending.isEmpty()) {
            if (pending.remove() instanceof ObjectNode schema && seen.add(schema)) {
                schemas.add(schema);
                if (dialect.appliesSiblingsOfRef() || !schema.has("$ref")) {
                    pending.addAll(Subschemas.applied(schema));
                    malformed = malformed.or(() -> KeywordForms.problem(schema, root));
                }
                REFS.stream()
                        .filter(schema::has)
                        .findFirst()
                        .ifPresent(keyword -> {
                            JsonNode target = index.target(schema, schema.get(keyword).asText());
                            resolved.put(schema, target);
                            pending.add(target);
                        });
            }
        }
        IdentityHashMap<JsonNode, String> names = new IdentityHashMap<>();
        for (ObjectNode schema : schemas) {
            schema.remove(IDENTIFIERS);
            JsonNode target = resolved.get(schema);
            if (target != null) {
                String name = names.computeIfAbsent(target, first -> "s" + targets.size());
                targets.set(name, target);
                if (!dialect.appliesSiblingsOfRef()) {
                    schema.retain("title", "default");
                }
                schema.put("$ref", POINTER + name);
            }
            compilePatterns(schema, budget);
        }
        IdentityHashMap<JsonNode, Integer> heights = new IdentityHashMap<>();
        schemas.forEach(schema -> height(schema, heights, 0));
    }

    /** Rejects a schema that applies itself to the same value, which no validator finishes. */
    private int height(JsonNode schema, IdentityHashMap<JsonNode, Integer> heights, int depth) {
        Integer known = heights.putIfAbsent(schema, -1);
        if (known != null && known < 0) {
            throw invalid(
                    "it is cyclic: a $ref leads back to itself without passing a property or an"
                            + " item");
        }
        if (depth + (known == null ? 0 : known) > SchemaLimits.DEPTH_MAX) {
            throw invalid("nested more than " + SchemaLimits.DEPTH_MAX + " levels deep");
        }
        if (known != null) {
            return known;
        }
        List<JsonNode> next = new ArrayList<>(Subschemas.inPlace(schema));
        target(schema).ifPresent(next::add);
        int height = 0;
        for (JsonNode child : next) {
            height = Math.max(height, 1 + height(child, heights, depth + 1));
        }
        heights.put(schema, height);
        return height;
    }

    private void compilePatterns(JsonNode schema, WorkBudget budget) {
        List<String> regexes = new ArrayList<>();
        schema.path("patternProperties").fieldNames().forEachRemaining(regexes::add);
        if (schema.path("pattern").isTextual()) {
            regexes.add(schema.get("pattern").textValue());
        }
        for (String regex : regexes) {
            try {
                patterns.computeIfAbsent(regex, first -> compile(regex, budget));
            } catch (PatternSyntaxException e) {
                throw invalid("'" + regex + "' is not a regular expression: " + e.getDescription());
            }
        }
    }

    private static BoundedPattern compile(String regex, WorkBudget budget) {
        try {
            return BoundedPattern.compile(regex, budget);
        } catch (PatternSyntaxException notJava) {
            return BoundedPattern.compile(EcmaSyntax.toJava(regex), budget);
        }
    }

    /** Rejects keywords that no validator can use. */
    void checkKeywords() {
        if (malformed.isPresent()) {
            throw invalid(malformed.get());
        }
    }

    /** Rejects patterns that might not compile on every thread's stack. */
    void checkPatterns() {
        if (patterns.values().stream().anyMatch(one -> one.depth() > SchemaLimits.DEPTH_MAX)) {
            throw invalid(
                    "a pattern is nested more than " + SchemaLimits.DEPTH_MAX + " levels deep");
        }
    }

    Dialect dialect() {
        return dialect;
    }

    JsonNode root() {
        return root;
    }

    /** The compiled form of a {@code pattern}, or of a name in {@code patternProperties}. */
    BoundedPattern pattern(String regex) {
        return requireNonNull(patterns.get(regex));
    }

    /** What the subschema's {@code $ref} points to. */
    Optional<JsonNode> target(JsonNode schema) {
        return Optional.ofNullable(schema.get("$ref"))
                .map(ref -> targets.get(ref.asText().substring(POINTER.length())));
    }
}
