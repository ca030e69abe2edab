package io.kq.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.kq.schema.format.JsonTrees;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the keywords of two schemas, apart from references and combinations. One use. */
final class KeywordRules {

    private static final Set<String> ALL_TYPES =
            Set.of("null", "boolean", "integer", "number", "string", "array", "object");

    private final JsonCompatibility check;
    private final JsonNode reader;
    private final JsonNode writer;
    private final List<Finding> findings = new ArrayList<>();

    KeywordRules(JsonCompatibility check, JsonNode reader, JsonNode writer) {
        this.check = check;
        this.reader = reader;
        this.writer = writer;
    }

    List<Finding> findings() {
        if (JsonCompatibility.isFalse(reader)) {
            return List.of(Finding.here("the reader accepts no value here (TYPE_NARROWED)"));
        }
        Set<String> written = writtenTypes();
        Set<String> rejected = new TreeSet<>(written);
        rejected.removeAll(declaredTypes(reader));
        if (!rejected.isEmpty()) {
            return List.of(
                    Finding.here(
                            "the reader's type "
                                    + reader.get("type")
                                    + " does not accept "
                                    + String.join(", ", rejected)
                                    + " (TYPE_CHANGED)"));
        }
        compareValues();
        if (written.contains("string")) {
            compareLimits("minLength", "maxLength");
            compareEqual("pattern");
        }
        if (written.contains("integer")) {
            compareNumbers();
        }
        ContentRules contents = new ContentRules(check, reader, writer, findings);
        if (written.contains("array")) {
            compareLimits("minItems", "maxItems");
            compareLimits("minContains", "maxContains");
            contents.compareItems();
        }
        if (written.contains("object")) {
            compareLimits("minProperties", "maxProperties");
            contents.compareProperties();
        }
        compareConditions();
        return Collections.unmodifiableList(findings);
    }

    /** A set that has {@code number} also has {@code integer}. */
    private static Set<String> declaredTypes(JsonNode schema) {
        JsonNode type = schema.path("type");
        Set<String> types = new HashSet<>(type.isMissingNode() ? ALL_TYPES : Set.of());
        (type.isTextual() ? List.of(type) : type).forEach(name -> types.add(name.asText()));
        if (types.contains("number")) {
            types.add("integer");
        }
        return types;
    }

    private Set<String> writtenTypes() {
        Set<String> types = declaredTypes(writer);
        listed(writer)
                .ifPresent(values -> {
                    Set<String> used = new HashSet<>();
                    values.forEach(value -> used.addAll(typesOf(value)));
                    types.retainAll(used);
                });
        return types;
    }

    private static List<String> typesOf(JsonNode value) {
        if (!value.isNumber()) {
            return List.of(value.getNodeType().name().toLowerCase(Locale.ROOT));
        }
        return value.decimalValue().stripTrailingZeros().scale() > 0
                ? List.of("integer", "number")
                : List.of("integer");
    }

    /** The values of {@code const} or {@code enum}. */
    private Optional<List<JsonNode>> listed(JsonNode schema) {
        if (schema.has("const")) {
            return Optional.of(List.of(schema.get("const")));
        }
        check.budget().spend(schema.path("enum").size());
        return Optional.ofNullable(schema.get("enum")).map(values -> values.valueStream().toList());
    }

    /** The same as text in which 1.0 equals 1. A set of strings withstands colliding hashes. */
    private Optional<Set<String>> values(JsonNode schema) {
        return listed(schema)
                .map(values ->
                        values.stream()
                                .map(KeywordRules::text)
                                .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private static String text(JsonNode value) {
        if (value.isNumber()) {
            return value.decimalValue().stripTrailingZeros().toString();
        }
        return value.isTextual() ? JsonTrees.quote(value.textValue()) : JsonTrees.sortedText(value);
    }

    private void compareValues() {
        Optional<Set<String>> accepted = values(reader);
        if (accepted.isEmpty()) {
            return;
        }
        Optional<Set<String>> written = values(writer);
        if (written.isEmpty()) {
            add(
                    "the reader accepts only listed values, but the writer has no list"
                            + " (ENUM_ARRAY_ADDED)");
        } else {
            written.get().stream()
                    .filter(value -> !accepted.get().contains(value))
                    .findFirst()
                    .ifPresent(value ->
                            add(
                                    "the reader does not accept the value "
                                            + value
                                            + " (ENUM_ARRAY_NARROWED)"));
        }
    }

    private void compareLimits(String min, String max) {
        if (reader.path(min).asLong(0) > writer.path(min).asLong(0)) {
            narrowed(min);
        }
        if (reader.path(max).asLong(Long.MAX_VALUE) < writer.path(max).asLong(Long.MAX_VALUE)) {
            narrowed(max);
        }
    }

    private void compareEqual(String keyword) {
        if (reader.has(keyword) && !reader.get(keyword).equals(writer.get(keyword))) {
            narrowed(keyword);
        }
    }

    private void compareNumbers() {
        compareBound("minimum", "exclusiveMinimum", BigDecimal::negate);
        compareBound("maximum", "exclusiveMaximum", value -> value);
        BigDecimal divisor = reader.path("multipleOf").decimalValue();
        if (divisor.signum() > 0) {
            BigDecimal written = writer.path("multipleOf").decimalValue();
            if (written.signum() == 0 && !writtenTypes().contains("number")) {
                written = BigDecimal.ONE;
            }
            if (written.signum() == 0 || written.remainder(divisor).signum() != 0) {
                narrowed("multipleOf");
            }
        }
    }

    /** An upper bound; a lower one is negated. The smaller of two is the stricter. */
    private record Bound(BigDecimal value, boolean inclusive, String keyword) {
        static final Comparator<Bound> ORDER =
                Comparator.comparing(Bound::value).thenComparing(Bound::inclusive);
    }

    private void compareBound(
            String inclusive, String exclusive, UnaryOperator<BigDecimal> asUpper) {
        Optional<Bound> read = bound(reader, inclusive, exclusive, asUpper);
        Optional<Bound> written = bound(writer, inclusive, exclusive, asUpper);
        if (read.isPresent()
                && (written.isEmpty() || Bound.ORDER.compare(read.get(), written.get()) < 0)) {
            narrowed(read.get().keyword());
        }
    }

    private static Optional<Bound> bound(
            JsonNode schema,
            String inclusive,
            String exclusive,
            UnaryOperator<BigDecimal> asUpper) {
        // In draft 4 the exclusive keyword is a flag on the inclusive one.
        boolean flagged = schema.path(exclusive).booleanValue();
        return Stream.of(inclusive, exclusive)
                .filter(keyword -> schema.path(keyword).isNumber())
                .map(keyword ->
                        new Bound(
                                asUpper.apply(schema.get(keyword).decimalValue()),
                                keyword.equals(inclusive) && !flagged,
                                keyword))
                .min(Bound.ORDER);
    }

    private void compareConditions() {
        if (reader.has("not") && !(writer.has("not") && covers("not"))) {
            add("the reader's 'not' excludes more than the writer's (NOT_TYPE_EXTENDED)");
        }
        if (!reader.has("if")) {
            return;
        }
        if (writer.has("if")
                && covers("if")
                && check.check(reader.get("if"), writer.get("if")).isEmpty()) {
            findings.addAll(check.check(reader.path("then"), writer.path("then")));
            findings.addAll(check.check(reader.path("else"), writer.path("else")));
        } else {
            add("the reader has a condition that the writer lacks (CONDITION_CHANGED)");
        }
    }

    /** Whether the writer's schema for the keyword accepts all that the reader's does. */
    private boolean covers(String keyword) {
        return check.reversed()
                .check(/* reader= */ writer.get(keyword), /* writer= */ reader.get(keyword))
                .isEmpty();
    }

    private void narrowed(String keyword) {
        String code = keyword.replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT);
        add(
                "the reader has "
                        + keyword
                        + " "
                        + reader.get(keyword)
                        + ", and the writer "
                        + (writer.has(keyword)
                                ? writer.get(keyword) + " (" + code + "_CHANGED)"
                                : "none (" + code + "_ADDED)"));
    }

    private void add(String reason) {
        findings.add(Finding.here(reason));
    }
}
