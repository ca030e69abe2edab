package io.kq.schema.json;

import static io.kq.schema.json.JsonText.NONE;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keywords that ask which properties an object has: {@code required} and the dependencies. */
final class PresenceKeywords implements Keyword {

    private static final int ALWAYS = -1;
    private static final int BYTES_PER_NAME = 96;

    /**
     * If the object has the property {@code trigger}, it needs the others and matches the schema.
     */
    private record Rule(int trigger, List<Integer> needed, Subschema schema) {}

    /** The names that the rules mention. The rules refer to them by their position. */
    private final List<String> names = new ArrayList<>();

    private final Map<String, Integer> positions = new HashMap<>();
    private final List<Rule> rules = new ArrayList<>(1);

    private PresenceKeywords() {}

    static void addTo(List<Keyword> keywords, Definition schema) {
        PresenceKeywords presence = new PresenceKeywords();
        if (schema.node().path("required").isArray()) {
            presence.add(ALWAYS, schema.node().get("required"), schema);
        }
        List<String> dependencies =
                schema.isAtLeast(Dialect.DRAFT_2019)
                        ? List.of("dependencies", "dependentRequired", "dependentSchemas")
                        : List.of("dependencies");
        for (String keyword : dependencies) {
            for (Map.Entry<String, JsonNode> rule : schema.node().path(keyword).properties()) {
                if (rule.getValue().isArray() || !keyword.equals("dependentRequired")) {
                    presence.add(presence.position(rule.getKey()), rule.getValue(), schema);
                }
            }
        }
        if (!presence.rules.isEmpty()) {
            keywords.add(presence.onlyFor(JsonType.OBJECT));
        }
    }

    private void add(int trigger, JsonNode demand, Definition schema) {
        schema.budget().allocate(BYTES_PER_NAME * (2L + demand.size()));
        List<Integer> needed =
                demand.isArray()
                        ? demand.valueStream().map(name -> position(name.asText())).toList()
                        : List.of();
        rules.add(new Rule(trigger, needed, schema.compiler().apply(demand)));
    }

    private int position(String name) {
        return positions.computeIfAbsent(
                name,
                first -> {
                    names.add(name);
                    return names.size() - 1;
                });
    }

    @Override
    public @Nullable Violation check(Evaluation run, int object, @Nullable BitSet evaluated) {
        BitSet present = present(run, object);
        for (Rule rule : rules) {
            run.budget().spend(1);
            if (rule.trigger() != ALWAYS && !present.get(rule.trigger())) {
                continue;
            }
            for (int needed : rule.needed()) {
                run.budget().spend(1);
                if (!present.get(needed)) {
                    return missing(rule).within(names.get(needed));
                }
            }
            Violation violation = run.check(rule.schema(), object, evaluated);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    private BitSet present(Evaluation run, int object) {
        run.budget().spend(names.size() / 256);
        run.budget().allocate(names.size() / Byte.SIZE);
        BitSet present = new BitSet(names.size());
        JsonText text = run.text();
        long allocated = run.budget().allocatedBytes();
        for (int member = text.first(object); member != NONE; member = text.nextMember(member)) {
            Integer position = positions.get(text.string(member));
            if (position != null) {
                present.set(position);
            }
            run.budget().releaseTo(allocated);
        }
        return present;
    }

    private Violation missing(Rule rule) {
        return Violation.of(() ->
                rule.trigger() == ALWAYS
                        ? "required, but missing"
                        : "required with '" + names.get(rule.trigger()) + "', but missing");
    }
}
