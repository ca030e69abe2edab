package io.kq.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kq.schema.format.Reasons;
import io.kq.schema.format.WorkBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a reader schema accepts every value that a writer schema accepts. This class
 * handles references and combinations; {@link KeywordRules} handles the rest. In general the
 * question is intractable, so what cannot be shown to be compatible is reported. One use.
 */
final class JsonCompatibility {

    /** Of a wider union, only the first incompatible branch is reported. */
    static final int NARROW_UNION_MAX = 20;

    private static final String OWN_KEYWORDS = "";

    private static final List<String> UNIONS = List.of("anyOf", "oneOf");

    private static final Set<String> SCALARS =
            Set.of("null", "boolean", "integer", "number", "string");

    private static final int TYPES_MAX = 10;
    private static final int BYTES_PER_CLAIM = 100;
    private static final int BYTES_PER_MEMBER = 50;

    /** That a writer satisfies one part of a reader: its own keywords, or one of its unions. */
    private record Claim(JsonNode reader, String part, JsonNode writer) {
        @Override
        @SuppressWarnings(
                "ReferenceEquality") // equal text can mean different things in two bundles
        public boolean equals(Object other) {
            return other instanceof Claim that
                    && reader == that.reader
                    && writer == that.writer
                    && part.equals(that.part);
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(reader)
                    + System.identityHashCode(writer)
                    + part.hashCode();
        }
    }

    private final SchemaBundle readers;
    private final SchemaBundle writers;
    private final WorkBudget budget;

    /** A claim that is being checked is assumed to hold, which ends recursion. */
    private final Map<Claim, List<Finding>> results = new HashMap<>();

    /** The claims that hold or are assumed to, in the order in which they were started. */
    private final List<Claim> assumed = new ArrayList<>();

    private final IdentityHashMap<JsonNode, List<JsonNode>> singleTypes = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, Shape> shapes = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, Counterparts> counterparts = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, List<JsonNode>> branches = new IdentityHashMap<>();

    private @Nullable JsonCompatibility reversed;
    private @Nullable JsonCompatibility withinWriter;

    private JsonCompatibility(SchemaBundle readers, SchemaBundle writers, WorkBudget budget) {
        this.readers = readers;
        this.writers = writers;
        this.budget = budget;
    }

    static List<String> problems(SchemaBundle reader, SchemaBundle writer, WorkBudget budget) {
        Reasons reasons = new Reasons();
        new JsonCompatibility(reader, writer, budget)
                .check(reader.root(), writer.root())
                .forEach(finding -> reasons.add("#" + finding.path(), finding.reason()));
        return reasons.toList();
    }

    WorkBudget budget() {
        return budget;
    }

    SchemaBundle readers() {
        return readers;
    }

    SchemaBundle writers() {
        return writers;
    }

    Shape shape(JsonNode schema) {
        return shapes.computeIfAbsent(schema, Shape::of);
    }

    /** The check with the roles swapped, for keywords that negate. */
    JsonCompatibility reversed() {
        if (reversed == null) {
            reversed = new JsonCompatibility(writers, readers, budget);
            reversed.reversed = this;
        }
        return reversed;
    }

    /** Why the reader rejects a value of the writer. A missing schema accepts everything. */
    List<Finding> check(JsonNode reader, JsonNode writer) {
        budget.spend(1);
        if (isFalse(writer) || (!reader.isObject() && !isFalse(reader))) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>(holds(new Claim(reader, OWN_KEYWORDS, writer)));
        for (JsonNode conjunct : conjuncts(readers, reader)) {
            addAll(findings, check(conjunct, writer));
        }
        for (String union : UNIONS) {
            if (reader.has(union)) {
                addAll(findings, holds(new Claim(reader, union, writer)));
            }
        }
        return Collections.unmodifiableList(findings);
    }

    static boolean isFalse(JsonNode schema) {
        return schema.isBoolean() && !schema.booleanValue();
    }

    private List<Finding> holds(Claim claim) {
        budget.spend(1);
        List<Finding> known =
                isFalse(claim.writer()) ? List.of() : results.putIfAbsent(claim, List.of());
        if (known != null) {
            return known;
        }
        budget.spend(10 + shape(claim.reader()).steps() + shape(claim.writer()).steps());
        budget.allocate(BYTES_PER_CLAIM);
        int mark = assumed.size();
        assumed.add(claim);
        List<Finding> findings = limited(evaluate(claim));
        if (!findings.isEmpty()) {
            // Whatever was concluded since may rest on the assumption that this claim holds.
            List<Claim> doubtful = assumed.subList(mark, assumed.size());
            doubtful.forEach(results::remove);
            doubtful.clear();
            findings.forEach(finding -> budget.allocate(finding.heapBytes()));
            results.put(claim, findings);
        }
        return findings;
    }

    /** It is enough that one conjunct of the writer, or each branch of a union, satisfies it. */
    private List<Finding> evaluate(Claim claim) {
        JsonNode writer = claim.writer();
        if (holdsBranchByBranch(claim)) {
            return List.of();
        }
        List<Finding> direct =
                claim.part().equals(OWN_KEYWORDS)
                        ? new KeywordRules(this, claim.reader(), writer).findings()
                        : someBranch(claim);
        if (direct.isEmpty()) {
            return direct;
        }
        List<List<JsonNode>> alternatives = new ArrayList<>();
        conjuncts(writers, writer).forEach(conjunct -> alternatives.add(List.of(conjunct)));
        UNIONS.stream()
                .filter(writer::has)
                .forEach(union -> alternatives.add(branches(writer, union)));
        if (!claim.part().equals(OWN_KEYWORDS) && writer.path("type").size() > 1) {
            alternatives.add(singleTypes.computeIfAbsent(writer, this::splitByType));
        }
        List<Finding> indirect = direct;
        for (List<JsonNode> all : alternatives) {
            indirect = holdsForAll(claim, all);
            if (indirect.isEmpty()) {
                return indirect;
            }
        }
        // Whatever overlaps in an unchanged oneOf, the writer has rejected too.
        if (claim.part().equals("oneOf")
                && writer.has("oneOf")
                && SameConstraints.test(this, claim.reader(), writer)) {
            return List.of();
        }
        // The reasons come from the part that describes the value.
        boolean describesValue =
                writer.has("type")
                        || (writer.has("properties") && UNIONS.stream().noneMatch(writer::has));
        return describesValue ? direct : indirect;
    }

    /** Each branch of a reader's union can come here, so a wide writer is not searched through. */
    private List<Finding> holdsForAll(Claim claim, List<JsonNode> writers) {
        List<Finding> findings = new ArrayList<>();
        for (JsonNode one : writers) {
            addAll(findings, holds(new Claim(claim.reader(), claim.part(), one)));
            if (!findings.isEmpty() && writers.size() > NARROW_UNION_MAX) {
                break;
            }
        }
        return findings;
    }

    /** Tried first for two unions: one branch against a whole union compares every pair. */
    private boolean holdsBranchByBranch(Claim claim) {
        return !claim.part().equals(OWN_KEYWORDS)
                && claim.writer().has(claim.part())
                && branches(claim.writer(), claim.part()).stream()
                        .allMatch(one ->
                                holds(new Claim(claim.reader(), claim.part(), one)).isEmpty());
    }

    private List<Finding> someBranch(Claim claim) {
        List<Finding> nearest = List.of();
        JsonNode union = claim.reader().get(claim.part());
        Counterparts order =
                counterparts.computeIfAbsent(union, key -> new Counterparts(key, budget));
        int first = order.guess(claim.writer());
        for (int i = 0; i < union.size(); i++) {
            int index = (first + i) % union.size();
            List<Finding> findings = check(union.path(index), claim.writer());
            if (findings.isEmpty()) {
                order.accepted(index);
                return claim.part().equals("oneOf") ? overlap(claim) : findings;
            }
            if ((nearest.isEmpty() || findings.size() < nearest.size())
                    && findings.stream().noneMatch(finding -> finding.path().isEmpty())) {
                nearest = findings;
            }
        }
        return nearest.isEmpty()
                ? List.of(
                        Finding.here(
                                "no branch of the reader's "
                                        + claim.part()
                                        + " accepts all of the writer's values"
                                        + " (SUM_TYPE_NARROWED)"))
                : nearest;
    }

    /**
     * A {@code oneOf} rejects what two of its branches accept. That is reported where it holds for
     * all values of a scalar type. Otherwise branches are taken to be disjoint, as in Confluent's
     * registry, since most unions of open objects cannot be shown to be.
     */
    private List<Finding> overlap(Claim claim) {
        return isAcceptedTwice(claim.reader().get("oneOf"), claim.writer())
                ? List.of(
                        Finding.here(
                                "several branches of the reader's oneOf accept the writer's "
                                        + claim.writer().get("type").textValue()
                                        + ", so the reader rejects it (SUM_TYPE_OVERLAPS)"))
                : List.of();
    }

    private boolean isAcceptedTwice(JsonNode branches, JsonNode writer) {
        return SCALARS.contains(writer.path("type").asText())
                && !writer.has("const")
                && !writer.has("enum")
                && branches.valueStream()
                                .filter(branch -> check(branch, writer).isEmpty())
                                .limit(2)
                                .count()
                        == 2;
    }

    /** Without those of a {@code oneOf} whose values the writer rejects for the same reason. */
    private List<JsonNode> branches(JsonNode writer, String union) {
        JsonNode all = writer.get(union);
        List<JsonNode> possible = branches.get(all);
        if (possible == null) {
            budget.allocate(8L * all.size());
            possible =
                    all.valueStream()
                            .filter(one ->
                                    !union.equals("oneOf") || !withinWriter().isShadowed(all, one))
                            .toList();
            branches.put(all, possible);
        }
        return possible;
    }

    private boolean isShadowed(JsonNode branches, JsonNode branch) {
        return isAcceptedTwice(branches, writers.target(branch).orElse(branch));
    }

    private JsonCompatibility withinWriter() {
        if (withinWriter == null) {
            withinWriter = new JsonCompatibility(writers, writers, budget);
            withinWriter.withinWriter = withinWriter;
        }
        return withinWriter;
    }

    private List<JsonNode> splitByType(JsonNode schema) {
        long copies = Math.min(TYPES_MAX, schema.get("type").size());
        budget.allocate(copies * BYTES_PER_MEMBER * (4 + schema.size()));
        return schema.get("type")
                .valueStream()
                .limit(TYPES_MAX)
                .<JsonNode>map(type ->
                        JsonNodeFactory.instance
                                .objectNode()
                                .<ObjectNode>setAll((ObjectNode) schema)
                                .set("type", type))
                .toList();
    }

    static List<JsonNode> conjuncts(SchemaBundle bundle, JsonNode schema) {
        return Stream.concat(bundle.target(schema).stream(), schema.path("allOf").valueStream())
                .toList();
    }

    private void addAll(List<Finding> findings, List<Finding> more) {
        budget.spend(more.size() / 4);
        more.forEach(finding -> finding.addTo(findings));
    }

    private static List<Finding> limited(List<Finding> findings) {
        return findings.stream().distinct().limit(Reasons.COUNT_MAX).toList();
    }
}
