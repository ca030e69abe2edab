package io.kq.schema.json;

import static io.kq.schema.json.JsonText.NONE;

import io.kq.schema.pattern.BoundedPattern;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compiles the keywords for objects, and applies schemas to their members. */
final class ObjectKeywords implements Keyword {

    private record Patterned(BoundedPattern pattern, Subschema schema) {}

    private final Map<String, Subschema> properties;
    private final List<Patterned> patterned = new ArrayList<>(0);
    private final @Nullable Subschema additional;
    private final @Nullable Subschema names;

    private ObjectKeywords(Definition schema) {
        this.properties = schema.schemasByName("properties");
        this.additional = schema.schema("additionalProperties");
        this.names = schema.isAtLeast(Dialect.DRAFT_6) ? schema.schema("propertyNames") : null;
        schema.schemasByName("patternProperties")
                .forEach((regex, one) ->
                        patterned.add(new Patterned(schema.bundle().pattern(regex), one)));
    }

    static void addTo(List<Keyword> keywords, Definition schema) {
        SizeRange.of(schema, "minProperties", "maxProperties", "properties")
                .ifPresent(range -> keywords.add(range.of(JsonType.OBJECT, JsonText::size)));
        ObjectKeywords members = new ObjectKeywords(schema);
        if (!members.properties.isEmpty()
                || !members.patterned.isEmpty()
                || members.additional != null
                || members.names != null) {
            keywords.add(members.onlyFor(JsonType.OBJECT));
        }
        PresenceKeywords.addTo(keywords, schema);
    }

    @Override
    public @Nullable Violation check(Evaluation run, int object, @Nullable BitSet evaluated) {
        JsonText text = run.text();
        long allocated = run.budget().allocatedBytes();
        int index = 0;
        for (int member = text.first(object); member != NONE; index++) {
            String name = text.string(member);
            int value = text.valueOf(member);
            Violation violation = names == null ? null : run.check(names, member, null);
            if (violation == null) {
                violation = member(run, name, value, index, evaluated);
            }
            if (violation != null) {
                return violation.within(name);
            }
            run.budget().releaseTo(allocated);
            member = text.after(value);
        }
        return null;
    }

    private @Nullable Violation member(
            Evaluation run, String name, int value, int index, @Nullable BitSet evaluated) {
        Subschema declared = properties.get(name);
        boolean covered = declared != null;
        Violation violation = declared == null ? null : run.check(declared, value, null);
        for (int i = 0; i < patterned.size() && violation == null; i++) {
            if (patterned.get(i).pattern().find(name, run.budget())) {
                covered = true;
                violation = run.check(patterned.get(i).schema(), value, null);
            }
        }
        if (!covered && additional != null) {
            covered = true;
            violation = run.check(additional, value, null);
        }
        if (covered && evaluated != null) {
            evaluated.set(index);
        }
        return violation;
    }

    static void addUnevaluated(List<Keyword> keywords, Definition schema) {
        Subschema others = schema.schema("unevaluatedProperties");
        if (others != null) {
            keywords.add(unevaluated(others).onlyFor(JsonType.OBJECT));
        }
    }

    private static Keyword unevaluated(Subschema others) {
        return (run, object, evaluated) -> {
            JsonText text = run.text();
            int index = 0;
            for (int at = text.first(object); at != NONE; at = text.nextMember(at), index++) {
                if (evaluated != null && !evaluated.get(index)) {
                    Violation violation = run.check(others, text.valueOf(at), null);
                    if (violation != null) {
                        return violation.within(text.string(at));
                    }
                    evaluated.set(index);
                }
            }
            return null;
        };
    }
}
