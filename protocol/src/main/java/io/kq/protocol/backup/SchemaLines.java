package io.kq.protocol.backup;

import io.kq.protocol.KnownValues;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.ConfigRecord;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.VersionState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The schema registry's records as the fields of a backup's lines. */
final class SchemaLines {

    static final String KIND = "registry";

    private static final int FIRST_REFERENCE = 7;

    private SchemaLines() {}

    static List<Object> fields(RegistryRecord record) {
        if (record instanceof VersionRecord version) {
            return List.of(
                    "version", version.subject(), version.version(), version.id(), version.state());
        }
        if (record instanceof ConfigRecord config) {
            SubjectConfig set = config.config();
            return List.of(
                    "config",
                    config.subject(),
                    text(set.compatibility()),
                    text(set.normalize()),
                    text(set.mode()));
        }
        IdRecord id = (IdRecord) record;
        List<Object> fields = new ArrayList<>(List.of("id", id.id(), id.fingerprint()));
        id.definition()
                .ifPresent(schema -> {
                    fields.addAll(
                            List.of(
                                    schema.type(),
                                    schema.text(),
                                    schema.metadata(),
                                    schema.ruleSet()));
                    schema.references()
                            .forEach(one ->
                                    fields.addAll(
                                            List.of(one.name(), one.subject(), one.version())));
                });
        return Collections.unmodifiableList(fields);
    }

    /** Throws IllegalArgumentException or IndexOutOfBoundsException for other fields. */
    static RegistryRecord parse(List<String> field) {
        return switch (field.get(0)) {
            case "version" ->
                    new VersionRecord(
                            field.get(1),
                            Integer.parseInt(field.get(2)),
                            Integer.parseInt(field.get(3)),
                            KnownValues.parse(VersionState.class, field.get(4)));
            case "config" ->
                    new ConfigRecord(
                            field.get(1),
                            new SubjectConfig(
                                    optional(field.get(2))
                                            .map(name ->
                                                    KnownValues.parse(Compatibility.class, name)),
                                    optional(field.get(3)).map(Boolean::valueOf),
                                    optional(field.get(4))
                                            .map(name ->
                                                    KnownValues.parse(RegistryMode.class, name))));
            case "id" ->
                    new IdRecord(
                            Integer.parseInt(field.get(1)),
                            UUID.fromString(field.get(2)),
                            field.size() == 3 ? Optional.empty() : Optional.of(definition(field)));
            default -> throw new IllegalArgumentException(field.get(0));
        };
    }

    private static SchemaDefinition definition(List<String> field) {
        List<SchemaReference> references = new ArrayList<>();
        for (int i = FIRST_REFERENCE; i < field.size(); i += 3) {
            references.add(
                    new SchemaReference(
                            field.get(i), field.get(i + 1), Integer.parseInt(field.get(i + 2))));
        }
        return new SchemaDefinition(
                KnownValues.parse(SchemaType.class, field.get(3)),
                field.get(4),
                references,
                field.get(5),
                field.get(6));
    }

    private static String text(Optional<?> value) {
        return value.map(Object::toString).orElse("");
    }

    private static Optional<String> optional(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
