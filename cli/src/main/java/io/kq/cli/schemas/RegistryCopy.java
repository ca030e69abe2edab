package io.kq.cli.schemas;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The contents of another registry. All is read before anything is written. */
final class RegistryCopy {

    private static final Set<String> COPIED_SETTINGS = Set.of("compatibilityLevel", "normalize");

    private final Map<SubjectVersion, SchemaVersion> versions = new TreeMap<>();
    private final Map<String, SubjectConfig> configs = new TreeMap<>();

    private RegistryCopy() {}

    /** Reads the source, and tells {@code warnings} of settings that are not copied. */
    static RegistryCopy read(SourceRegistry source, Consumer<String> warnings) {
        RegistryCopy copy = new RegistryCopy();
        try {
            copy.readConfig(source, SubjectConfig.GLOBAL, warnings);
            for (JsonElement subject : source.get("/subjects?deleted=true").getAsJsonArray()) {
                SchemaLimits.checkSubject(subject.getAsString());
                copy.readVersions(source, subject.getAsString());
                copy.readConfig(source, subject.getAsString(), warnings);
            }
        } catch (IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            throw source.failure(
                    "", "it does not respond like a schema registry: " + e.getMessage());
        }
        return copy;
    }

    private void readVersions(SourceRegistry source, String subject) {
        String path = "/subjects/" + SourceRegistry.encode(subject) + "/versions";
        Set<Integer> live = new HashSet<>();
        source.find(path)
                .ifPresent(
                        numbers ->
                                numbers.getAsJsonArray()
                                        .forEach(number -> live.add(number.getAsInt())));
        for (JsonElement element : source.get(path + "?deleted=true").getAsJsonArray()) {
            int number = element.getAsInt();
            JsonObject json = source.get(path + "/" + number + "?deleted=true").getAsJsonObject();
            SchemaVersion version =
                    new SchemaVersion(
                            subject,
                            number,
                            required(json, "id").getAsInt(),
                            definition(json),
                            !live.contains(number));
            versions.put(version.key(), version);
        }
    }

    private static SchemaDefinition definition(JsonObject json) {
        List<SchemaReference> references = new ArrayList<>();
        member(json, "references")
                .ifPresent(
                        all ->
                                all.getAsJsonArray()
                                        .forEach(
                                                element -> {
                                                    JsonObject one = element.getAsJsonObject();
                                                    references.add(
                                                            new SchemaReference(
                                                                    required(one, "name")
                                                                            .getAsString(),
                                                                    required(one, "subject")
                                                                            .getAsString(),
                                                                    required(one, "version")
                                                                            .getAsInt()));
                                                }));
        return new SchemaDefinition(
                member(json, "schemaType")
                        .map(type -> SchemaType.valueOf(type.getAsString()))
                        .orElse(SchemaType.AVRO),
                required(json, "schema").getAsString(),
                references,
                member(json, "metadata").map(JsonElement::toString).orElse(""),
                member(json, "ruleSet").map(JsonElement::toString).orElse(""));
    }

    private void readConfig(SourceRegistry source, String subject, Consumer<String> warnings) {
        source.find(subject.isEmpty() ? "/config" : "/config/" + SourceRegistry.encode(subject))
                .map(JsonElement::getAsJsonObject)
                .ifPresent(
                        json -> {
                            configs.put(
                                    subject,
                                    new SubjectConfig(
                                            member(json, "compatibilityLevel")
                                                    .map(
                                                            level ->
                                                                    Compatibility.valueOf(
                                                                            level.getAsString())),
                                            member(json, "normalize")
                                                    .map(JsonElement::getAsBoolean),
                                            Optional.empty()));
                            json.keySet().stream()
                                    .filter(
                                            name ->
                                                    !COPIED_SETTINGS.contains(name)
                                                            && member(json, name).isPresent())
                                    .forEach(
                                            name ->
                                                    warnings.accept(
                                                            "WARNING: kq has no setting '"
                                                                    + name
                                                                    + "'; it is not copied"
                                                                    + (subject.isEmpty()
                                                                            ? "."
                                                                            : " for subject "
                                                                                    + subject
                                                                                    + ".")));
                        });
    }

    private static Optional<JsonElement> member(JsonObject json, String name) {
        return Optional.ofNullable(json.get(name)).filter(value -> !value.isJsonNull());
    }

    private static JsonElement required(JsonObject json, String name) {
        return member(json, name)
                .orElseThrow(() -> new IllegalStateException("'" + name + "' is missing"));
    }

    int versionCount() {
        return versions.size();
    }

    long subjectCount() {
        return versions.keySet().stream().map(SubjectVersion::subject).distinct().count();
    }

    /**
     * The global mode is IMPORT meanwhile, so that no client is assigned one of the source's ids.
     */
    void write(Session session, boolean force) {
        SchemaRegistry registry = session.admin().schemas();
        Consumer<SubjectConfigChange> alter = change -> session.await(registry.alterConfig(change));
        try {
            alter.accept(
                    new SubjectConfigChange(
                            SubjectConfig.GLOBAL,
                            SubjectConfig.of(RegistryMode.IMPORT),
                            false,
                            false,
                            force));
        } catch (RejectedException rejection) {
            throw rejection.code() == ErrorCode.SCHEMA_CONFLICT
                    ? CommandFailure.from(rejection)
                            .next("add --force to import next to the existing schemas")
                    : rejection;
        }
        Deque<SchemaVersion> deleted = new ArrayDeque<>();
        for (SchemaVersion version : referencesFirst()) {
            SchemaVersion stored =
                    await(
                            session,
                            version,
                            registry.register(
                                    new NewSchema(
                                            version.subject(),
                                            version.definition(),
                                            false,
                                            version.id(),
                                            version.version())));
            if (version.deleted() && !stored.deleted()) {
                deleted.addFirst(version);
            }
        }
        deleted.forEach(
                version -> await(session, version, registry.deleteVersion(version.key(), false)));
        configs.forEach(
                (subject, config) -> alter.accept(SubjectConfigChange.set(subject, config)));
        alter.accept(
                new SubjectConfigChange(
                        SubjectConfig.GLOBAL, SubjectConfig.NONE, false, true, false));
    }

    private static <T> T await(Session session, SchemaVersion version, CompletableFuture<T> step) {
        try {
            return session.await(step);
        } catch (RejectedException rejection) {
            throw CommandFailure.from(
                            rejection,
                            "Cannot import " + version.key() + ": " + rejection.getMessage())
                    .next("correct the cause and run the command again")
                    .next("or leave IMPORT mode: kq schemas config --mode readwrite");
        }
    }

    private Set<SchemaVersion> referencesFirst() {
        Set<SchemaVersion> ordered = new LinkedHashSet<>();
        Set<SubjectVersion> visited = new HashSet<>();
        versions.keySet().forEach(name -> visit(name, 0, visited, ordered));
        return ordered;
    }

    /** A missing, cyclic or overlong reference is left for the registry to reject. */
    private void visit(
            SubjectVersion name,
            int depth,
            Set<SubjectVersion> visited,
            Set<SchemaVersion> ordered) {
        SchemaVersion version = versions.get(name);
        if (version != null && depth <= SchemaLimits.DEPTH_MAX && visited.add(name)) {
            version.definition()
                    .references()
                    .forEach(reference -> visit(reference.target(), depth + 1, visited, ordered));
            ordered.add(version);
        }
    }
}
