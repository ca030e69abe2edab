package io.kq.schema;

import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.WorkBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** Compares a new schema with a subject's versions. Pure. */
public final class CompatibilityCheck {

    private CompatibilityCheck() {}

    /**
     * Why {@code candidate} violates the level, with the newest version that it fails against.
     *
     * @param existing the subject's versions, oldest first
     * @param parser called only for the versions that are compared
     * @param memory receives what the comparisons take
     * @return empty if it is compatible
     * @throws RejectedException INVALID_SCHEMA, OVERLOADED, LIMIT_EXCEEDED
     */
    public static List<String> problems(
            Compatibility level,
            ParsedSchema candidate,
            List<SchemaVersion> existing,
            Function<SchemaVersion, ParsedSchema> parser,
            Reservation memory) {
        if (level == Compatibility.NONE) {
            return List.of();
        }
        WorkBudget budget = WorkBudget.forSubject(memory);
        int oldest = level.isTransitive() ? 0 : Math.max(0, existing.size() - 1);
        for (int i = existing.size() - 1; i >= oldest; i--) {
            SchemaVersion version = existing.get(i);
            ParsedSchema old = parser.apply(version);
            // Counted even if it was cached, so that every node reaches the same verdict.
            budget.spend(old.footprint().steps());
            List<String> problems = against(level, candidate, version.version(), old, budget);
            if (!problems.isEmpty()) {
                return problems;
            }
        }
        return List.of();
    }

    private static List<String> against(
            Compatibility level,
            ParsedSchema candidate,
            int version,
            ParsedSchema old,
            WorkBudget budget) {
        if (old.type() != candidate.type()) {
            return List.of(
                    "Version "
                            + version
                            + " is of type "
                            + old.type()
                            + ", but the new schema is of type "
                            + candidate.type());
        }
        List<String> problems = new ArrayList<>();
        if (level.isBackward()) {
            read(candidate, old, budget)
                    .forEach(problem ->
                            problems.add(
                                    "The new schema (reader) cannot read data of version "
                                            + version
                                            + " (writer): "
                                            + problem));
        }
        if (level.isForward()) {
            read(old, candidate, budget)
                    .forEach(problem ->
                            problems.add(
                                    "Version "
                                            + version
                                            + " (reader) cannot read data of the new schema"
                                            + " (writer): "
                                            + problem));
        }
        return Collections.unmodifiableList(problems);
    }

    private static List<String> read(ParsedSchema reader, ParsedSchema writer, WorkBudget subject) {
        try (WorkBudget budget = subject.comparison()) {
            return SchemaParser.withinStack(() -> reader.problemsReading(writer, budget));
        }
    }
}
