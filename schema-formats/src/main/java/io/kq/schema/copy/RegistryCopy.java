package io.kq.schema.copy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The contents of another registry. All is read before anything is written. */
public final class RegistryCopy {

    private static final Set<String> COPIED_SETTINGS = Set.of("compatibilityLevel", "normalize");

    /** How many ids above the highest one are tried, to notice a list that was cut off. */
    private static final int PROBED_IDS = 10;

    /** References may name the default context. */
    private static final String DEFAULT_CONTEXT = ":.:";

    private final SourceRegistry source;
    private final Consumer<String> warnings;
    private final Map<SubjectVersion, SchemaVersion> versions = new TreeMap<>();
    private final Map<String, SubjectConfig> configs = new TreeMap<>();
    private final Set<String> excluded = new TreeSet<>();
    private final List<ImportProblem> problems = new ArrayList<>();

    private RegistryCopy(SourceRegistry source, Consumer<String> warnings) {
        this.source = source;
        this.warnings = warnings;
    }

    /** Reads the source, and tells {@code warnings} of settings that are not copied. */
    public static RegistryCopy read(
            SourceRegistry source, Predicate<String> exclusion, Consumer<String> warnings) {
        RegistryCopy copy = new RegistryCopy(source, warnings);
        try {
            copy.readConfig(SubjectConfig.GLOBAL);
            for (String subject : copy.list("/subjects?deleted=true")) {
                if (exclusion.test(subject)) {
                    copy.excluded.add(subject);
                } else {
                    copy.attempt(subject, 0, () -> copy.readSubject(subject));
                }
            }
        } catch (IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            throw source.failure(
                    "", "it does not respond like a schema registry: " + e.getMessage());
        }
        copy.probeIds(exclusion);
        return copy;
    }

    public Map<SubjectVersion, SchemaVersion> versions() {
        return versions;
    }

    public Map<String, SubjectConfig> configs() {
        return configs;
    }

    public Set<String> excluded() {
        return excluded;
    }

    /** What could not be read. */
    public List<ImportProblem> problems() {
        return problems;
    }

    private List<String> list(String path) {
        return source.list(path).orElseThrow(() -> source.failure(path, "status 404"));
    }

    /** A failure concerns only this subject or version, unless the source cannot be reached. */
    private void attempt(String subject, int version, Runnable read) {
        try {
            read.run();
        } catch (RegistryException failure) {
            if (failure.kind() == RegistryException.Kind.UNREACHABLE) {
                throw failure;
            }
            problems.add(new ImportProblem(subject, version, String.valueOf(failure.getMessage())));
        } catch (RejectedException rejection) {
            problems.add(new ImportProblem(subject, version, rejection.getMessage()));
        } catch (IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            problems.add(
                    new ImportProblem(
                            subject,
                            version,
                            "The source's response is invalid: " + e.getMessage()));
        }
    }

    private void readSubject(String subject) {
        SchemaLimits.checkSubject(subject);
        String path = "/subjects/" + SourceRegistry.encode(subject) + "/versions";
        Set<String> live = Set.copyOf(source.list(path).orElse(List.of()));
        for (String text : list(path + "?deleted=true")) {
            int number = Integer.parseInt(text);
            attempt(
                    subject,
                    number,
                    () -> {
                        JsonObject json =
                                source.get(path + "/" + number + "?deleted=true").getAsJsonObject();
                        SchemaVersion version =
                                new SchemaVersion(
                                        subject,
                                        number,
                                        required(json, "id").getAsInt(),
                                        definition(json),
                                        !live.contains(text));
                        versions.put(version.key(), version);
                    });
        }
        readConfig(subject);
    }

    /** kq would assign the id of a schema that the source's lists leave out to another one. */
    private void probeIds(Predicate<String> exclusion) {
        long highest = versions.values().stream().mapToLong(SchemaVersion::id).max().orElse(0);
        try {
            for (long id = highest + 1; id <= highest + PROBED_IDS; id++) {
                if (source.find("/schemas/ids/" + id).isPresent()) {
                    reportUnlisted(id, exclusion);
                }
            }
        } catch (RegistryException | IllegalStateException | UnsupportedOperationException e) {
            warnings.accept(
                    "WARNING: The source's ids above "
                            + highest
                            + " were not checked: "
                            + e.getMessage());
        }
    }

    private void reportUnlisted(long id, Predicate<String> exclusion) {
        List<String> users =
                source.find("/schemas/ids/" + id + "/versions?deleted=true").stream()
                        .flatMap(json -> json.getAsJsonArray().asList().stream())
                        .map(use -> required(use.getAsJsonObject(), "subject").getAsString())
                        .distinct()
                        .toList();
        String reason = "The source has the schema id " + id + ", but does not list its version.";
        if (users.isEmpty() && excluded.isEmpty() && problems.isEmpty()) {
            problems.add(new ImportProblem("", 0, reason));
        }
        for (String subject : users) {
            if (!exclusion.test(subject)
                    && problems.stream().noneMatch(known -> known.subject().equals(subject))) {
                problems.add(new ImportProblem(subject, 0, reason));
            }
        }
    }

    private static SchemaDefinition definition(JsonObject json) {
        List<SchemaReference> references =
                member(json, "references").stream()
                        .flatMap(all -> all.getAsJsonArray().asList().stream())
                        .map(element -> reference(element.getAsJsonObject()))
                        .toList();
        return new SchemaDefinition(
                member(json, "schemaType")
                        .map(type -> KnownValues.parse(SchemaType.class, type.getAsString()))
                        .orElse(SchemaType.AVRO),
                required(json, "schema").getAsString(),
                references,
                member(json, "metadata").map(JsonElement::toString).orElse(""),
                member(json, "ruleSet").map(JsonElement::toString).orElse(""));
    }

    private static SchemaReference reference(JsonObject json) {
        String subject = required(json, "subject").getAsString();
        return new SchemaReference(
                required(json, "name").getAsString(),
                subject.substring(
                        subject.startsWith(DEFAULT_CONTEXT) ? DEFAULT_CONTEXT.length() : 0),
                required(json, "version").getAsInt());
    }

    private void readConfig(String subject) {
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
                                                                    KnownValues.parse(
                                                                            Compatibility.class,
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
}
