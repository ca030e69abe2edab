package io.kq.schema.avro;

import io.kq.schema.format.Reasons;
import io.kq.schema.format.WorkBudget;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Field;

/**
 * Avro's schema resolution rules. A union resolves to its first matching branch, as in a decoder,
 * so each pair of types is compared once and no choice is ever undone.
 */
final class AvroCompatibility {

    private static final Map<Schema.Type, Set<Schema.Type>> PROMOTED_FROM =
            Map.of(
                    Schema.Type.LONG, Set.of(Schema.Type.INT),
                    Schema.Type.FLOAT, Set.of(Schema.Type.INT, Schema.Type.LONG),
                    Schema.Type.DOUBLE,
                            Set.of(Schema.Type.INT, Schema.Type.LONG, Schema.Type.FLOAT),
                    Schema.Type.BYTES, Set.of(Schema.Type.STRING),
                    Schema.Type.STRING, Set.of(Schema.Type.BYTES));

    private static final int PATH_LENGTH_MAX = 200;
    private static final int BYTES_PER_PAIR = 120;
    private static final int CHARACTERS_PER_STEP = 128;

    private record Pair(Schema reader, Schema writer, String path) {}

    private final WorkBudget budget;
    private final Reasons reasons = new Reasons();
    private final Deque<Pair> pending = new ArrayDeque<>();
    private final IdentityHashMap<Schema, Set<Schema>> seen = new IdentityHashMap<>();

    private AvroCompatibility(WorkBudget budget) {
        this.budget = budget;
    }

    static List<String> problems(Schema reader, Schema writer, WorkBudget budget) {
        AvroCompatibility check = new AvroCompatibility(budget);
        check.add(reader, writer, "");
        while (!check.pending.isEmpty()) {
            Pair pair = check.pending.remove();
            check.compare(pair.reader(), pair.writer(), pair.path());
        }
        return check.reasons.toList();
    }

    private void add(Schema reader, Schema writer, String path) {
        budget.spend(1);
        if (seen.computeIfAbsent(
                        reader, first -> Collections.newSetFromMap(new IdentityHashMap<>(2)))
                .add(writer)) {
            budget.allocate(BYTES_PER_PAIR + 2L * Math.min(path.length(), PATH_LENGTH_MAX));
            pending.add(new Pair(reader, writer, Reasons.shorten(path, PATH_LENGTH_MAX)));
        }
    }

    /** Names are compared, and copied into reasons. */
    private void read(String name) {
        budget.spend(name.length() / CHARACTERS_PER_STEP);
    }

    private void compare(Schema reader, Schema writer, String path) {
        if (!writer.isUnion()) {
            read(writer.getFullName());
            read(reader.isUnion() ? "" : reader.getFullName());
        }
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> add(reader, branch, path));
        } else if (reader.isUnion()) {
            branchFor(reader, writer)
                    .ifPresentOrElse(
                            branch -> add(branch, writer, path),
                            () ->
                                    reasons.add(
                                            path,
                                            "the reader's union has no branch for "
                                                    + writer.getFullName()
                                                    + " (MISSING_UNION_BRANCH)"));
        } else if (changesMeaning(reader, writer)) {
            reasons.add(
                    path,
                    "the reader's "
                            + logicalName(reader)
                            + " would misread the values of "
                            + logicalName(writer)
                            + " (LOGICAL_TYPE_MISMATCH)");
        } else if (reader.getType() != writer.getType()) {
            if (!isPromoted(reader, writer)) {
                reasons.add(
                        path,
                        "the reader's type "
                                + reader.getFullName()
                                + " cannot read "
                                + writer.getFullName()
                                + " (TYPE_MISMATCH)");
            }
        } else if (!namesMatch(reader, writer)) {
            reasons.add(
                    path,
                    "the reader's name "
                            + reader.getFullName()
                            + " differs from "
                            + writer.getFullName()
                            + " and has no alias for it (NAME_MISMATCH)");
        } else {
            compareContents(reader, writer, path);
        }
    }

    /** Decoders ignore the writer's logical type, so 123.45 would be read as 1.2345. */
    private static boolean changesMeaning(Schema reader, Schema writer) {
        TimeType readTime = TimeType.of(reader);
        TimeType writtenTime = TimeType.of(writer);
        if (readTime != null && writtenTime != null) {
            return !readTime.countsLike(writtenTime);
        }
        if (reader.getLogicalType() instanceof LogicalTypes.Decimal read
                && writer.getLogicalType() instanceof LogicalTypes.Decimal written) {
            return read.getScale() != written.getScale();
        }
        return isDecimal(reader)
                && isDecimal(writer)
                && !logicalName(reader).equals(logicalName(writer));
    }

    private static boolean isDecimal(Schema schema) {
        return schema.getLogicalType() instanceof LogicalTypes.Decimal
                || schema.getLogicalType() instanceof LogicalTypes.BigDecimal;
    }

    private static String logicalName(Schema schema) {
        return schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                ? "decimal(" + decimal.getPrecision() + "," + decimal.getScale() + ")"
                : schema.getLogicalType().getName();
    }

    private void compareContents(Schema reader, Schema writer, String path) {
        switch (reader.getType()) {
            case ARRAY -> add(reader.getElementType(), writer.getElementType(), path + "[]");
            case MAP -> add(reader.getValueType(), writer.getValueType(), path + "{}");
            case RECORD -> compareFields(reader, writer, path.isEmpty() ? "" : path + ".");
            case ENUM -> compareSymbols(reader, writer, path);
            case FIXED -> {
                if (reader.getFixedSize() != writer.getFixedSize()) {
                    reasons.add(
                            path,
                            "the reader's size "
                                    + reader.getFixedSize()
                                    + " differs from "
                                    + writer.getFixedSize()
                                    + " (FIXED_SIZE_MISMATCH)");
                }
            }
            default -> {}
        }
    }

    private Optional<Schema> branchFor(Schema union, Schema writer) {
        List<Schema> branches = union.getTypes();
        Integer same = union.getIndexNamed(writer.getFullName());
        if (same != null && branches.get(same).getType() == writer.getType()) {
            return Optional.of(branches.get(same));
        }
        budget.spend(branches.size());
        return branches.stream()
                .filter(branch ->
                        branch.getType() == writer.getType()
                                ? namesMatch(branch, writer)
                                : isPromoted(branch, writer))
                .findFirst();
    }

    private static boolean isPromoted(Schema reader, Schema writer) {
        return PROMOTED_FROM.getOrDefault(reader.getType(), Set.of()).contains(writer.getType());
    }

    /** For types of one kind. The specification compares names without their namespaces. */
    private boolean namesMatch(Schema reader, Schema writer) {
        read(reader.getName());
        if (reader.getName().equals(writer.getName())) {
            return true;
        }
        // The library builds this set at each call.
        Set<String> aliases = reader.getAliases();
        budget.spend(aliases.size());
        return aliases.contains(writer.getFullName());
    }

    private void compareFields(Schema reader, Schema writer, String prefix) {
        for (Field field : reader.getFields()) {
            budget.spend(1 + field.aliases().size());
            read(field.name());
            field.aliases().forEach(this::read);
            Optional<Field> written =
                    Stream.concat(Stream.of(field.name()), field.aliases().stream())
                            .map(writer::getField)
                            .filter(Objects::nonNull)
                            .findFirst();
            if (written.isPresent()) {
                add(field.schema(), written.get().schema(), prefix + field.name());
            } else if (!field.hasDefaultValue()) {
                reasons.add(
                        prefix + field.name(),
                        "the writer lacks this field, and the reader has no default for it"
                                + " (READER_FIELD_MISSING_DEFAULT_VALUE)");
            }
        }
    }

    private void compareSymbols(Schema reader, Schema writer, String path) {
        budget.spend(writer.getEnumSymbols().size());
        writer.getEnumSymbols().forEach(this::read);
        List<String> missing =
                writer.getEnumSymbols().stream()
                        .filter(symbol -> !reader.hasEnumSymbol(symbol))
                        .toList();
        if (!missing.isEmpty() && !reader.hasEnumSymbol(reader.getEnumDefault())) {
            reasons.add(
                    path,
                    "the reader's enum lacks "
                            + missing
                            + " and has no default (MISSING_ENUM_SYMBOLS)");
        }
    }
}
