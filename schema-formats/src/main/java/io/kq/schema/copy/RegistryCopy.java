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
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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
        copy.readGlobalConfig();
        for (String subject : new RegistryIndex(source).subjects(true)) {
            if (exclusion.test(subject)) {
                copy.excluded.add(subject);
            } else {
                copy.readSubject(subject, name -> Optional.empty());
            }
        }
        copy.probeIds(exclusion);
        return copy;
    }

    /** The same with one request for each subject, if the source lists schemas by the page. */
    public static RegistryCopy readInBulk(SourceRegistry source, Consumer<String> warnings) {
        RegistryCopy copy = new RegistryCopy(source, warnings);
        copy.readGlobalConfig();
        List<String> subjects = new RegistryIndex(source).subjects(true);
        Map<SubjectVersion, SchemaVersion> all = new HashMap<>();
        copy.listSchemas("/schemas?deleted=true", version -> version)
                .forEach(version -> all.put(version.key(), version));
        Set<SubjectVersion> live = new HashSet<>(copy.listSchemas("/schemas", SchemaVersion::key));
        // Pages can shift, so only a subject's own lists show that a version is deleted.
        Set<String> unsure = new TreeSet<>(subjects);
        all.keySet().forEach(name -> unsure.remove(name.subject()));
        all.keySet().stream()
                .filter(name -> !live.contains(name))
                .forEach(name -> unsure.add(name.subject()));
        live.stream()
                .filter(name -> !all.containsKey(name))
                .forEach(name -> unsure.add(name.subject()));
        all.values().stream()
                .filter(version -> !unsure.contains(version.subject()))
                .forEach(version -> copy.versions.put(version.key(), version));
        for (String subject : unsure) {
            copy.attempt(
                    subject,
                    0,
                    () ->
                            copy.readVersions(
                                    subject,
                                    copy.listVersions(subject),
                                    name -> Optional.ofNullable(all.get(name))));
        }
        copy.probeIds(subject -> false);
        copy.subjects()
                .forEach(subject -> copy.attempt(subject, 0, () -> copy.readConfig(subject)));
        return copy;
    }

    /**
     * Reads some subjects, and those with an unknown version that they reference.
     *
     * @param subjects may include {@link SubjectConfig#GLOBAL}
     * @param known earlier copies, which need no request once a newer one is found unchanged
     */
    public static RegistryCopy readSubjects(
            SourceRegistry source,
            Set<String> subjects,
            Function<SubjectVersion, Optional<SchemaVersion>> known) {
        RegistryCopy copy = new RegistryCopy(source, warning -> {});
        Set<String> done = new HashSet<>();
        Set<String> due = subjects;
        while (done.addAll(due)) {
            for (String subject : due) {
                if (subject.equals(SubjectConfig.GLOBAL)) {
                    copy.readGlobalConfig();
                } else {
                    copy.readSubject(subject, known);
                }
            }
            due =
                    copy.versions.values().stream()
                            .flatMap(version -> version.definition().references().stream())
                            .filter(one ->
                                    !done.contains(one.subject())
                                            && known.apply(one.target()).isEmpty())
                            .map(SchemaReference::subject)
                            .collect(Collectors.toCollection(TreeSet::new));
        }
        return copy;
    }

    /** Those of which a version was read. */
    public Set<String> subjects() {
        return versions.keySet().stream()
                .map(SubjectVersion::subject)
                .collect(Collectors.toCollection(TreeSet::new));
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
            problems.add(
                    new ImportProblem(
                            subject,
                            version,
                            String.valueOf(failure.getMessage()),
                            failure.kind() == RegistryException.Kind.UNAVAILABLE));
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

    /** Empty if the source cannot list them. Reading each subject then shows what is wrong. */
    private <T> List<T> listSchemas(String path, Function<SchemaVersion, T> kept) {
        try {
            return source.parsing(() ->
                            source.list(path, json -> kept.apply(listed(json.getAsJsonObject()))))
                    .orElse(List.of());
        } catch (RegistryException failure) {
            if (failure.kind() == RegistryException.Kind.UNREACHABLE) {
                throw failure;
            }
            return List.of();
        }
    }

    private static SchemaVersion listed(JsonObject json) {
        return version(
                new SubjectVersion(
                        required(json, "subject").getAsString(),
                        required(json, "version").getAsInt()),
                json);
    }

    private static SchemaVersion version(SubjectVersion name, JsonObject json) {
        return new SchemaVersion(
                name.subject(),
                name.version(),
                required(json, "id").getAsInt(),
                definition(json),
                false);
    }

    private void readGlobalConfig() {
        try {
            readConfig(SubjectConfig.GLOBAL);
        } catch (IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            throw source.malformed(e);
        }
    }

    private void readSubject(
            String subject, Function<SubjectVersion, Optional<SchemaVersion>> known) {
        attempt(
                subject,
                0,
                () -> {
                    List<SubjectVersion> all = listVersions(subject);
                    readVersions(subject, all, revalidate(all, known));
                    readConfig(subject);
                });
    }

    /**
     * A registry assigns a subject's last version numbers again after a permanent deletion, or
     * after a failover that lost them. So the known versions are fetched, newest first, until one
     * still has its id.
     */
    private Function<SubjectVersion, Optional<SchemaVersion>> revalidate(
            List<SubjectVersion> all, Function<SubjectVersion, Optional<SchemaVersion>> known) {
        Map<SubjectVersion, SchemaVersion> replaced = new HashMap<>();
        for (SubjectVersion name : all.stream().sorted(Comparator.reverseOrder()).toList()) {
            Optional<SchemaVersion> earlier = known.apply(name);
            if (earlier.isPresent()) {
                SchemaVersion current = fetch(name);
                if (current.id() == earlier.get().id()) {
                    break;
                }
                replaced.put(name, current);
            }
        }
        return name -> Optional.ofNullable(replaced.get(name)).or(() -> known.apply(name));
    }

    private static String versionsPath(String subject) {
        return "/subjects/" + SourceRegistry.encode(subject) + "/versions";
    }

    /** Includes the soft-deleted ones. */
    private List<SubjectVersion> listVersions(String subject) {
        SchemaLimits.checkSubject(subject);
        return list(versionsPath(subject) + "?deleted=true").stream()
                .map(text -> new SubjectVersion(subject, Integer.parseInt(text)))
                .toList();
    }

    private SchemaVersion fetch(SubjectVersion name) {
        String path = versionsPath(name.subject()) + "/" + name.version() + "?deleted=true";
        return version(name, source.get(path).getAsJsonObject());
    }

    private void readVersions(
            String subject,
            List<SubjectVersion> all,
            Function<SubjectVersion, Optional<SchemaVersion>> known) {
        // Listed after the others, or a version that is registered in between would look deleted.
        Set<String> live = Set.copyOf(source.list(versionsPath(subject)).orElse(List.of()));
        for (SubjectVersion name : all) {
            attempt(
                    subject,
                    name.version(),
                    () -> {
                        SchemaVersion found = known.apply(name).orElseGet(() -> fetch(name));
                        versions.put(
                                name,
                                new SchemaVersion(
                                        subject,
                                        name.version(),
                                        found.id(),
                                        found.definition(),
                                        !live.contains(Integer.toString(name.version()))));
                    });
        }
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
        List<String> users = new RegistryIndex(source).subjectsOf(id);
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
                .ifPresent(json -> {
                    configs.put(
                            subject,
                            new SubjectConfig(
                                    member(json, "compatibilityLevel")
                                            .map(level ->
                                                    KnownValues.parse(
                                                            Compatibility.class,
                                                            level.getAsString())),
                                    member(json, "normalize").map(JsonElement::getAsBoolean),
                                    Optional.empty()));
                    json.keySet().stream()
                            .filter(name ->
                                    !COPIED_SETTINGS.contains(name)
                                            && member(json, name).isPresent())
                            .forEach(name ->
                                    warnings.accept(
                                            "WARNING: kq has no setting '"
                                                    + name
                                                    + "'; it is not copied"
                                                    + (subject.isEmpty()
                                                            ? "."
                                                            : " for subject " + subject + ".")));
                });
    }

    static Optional<JsonElement> member(JsonObject json, String name) {
        return Optional.ofNullable(json.get(name)).filter(value -> !value.isJsonNull());
    }

    static JsonElement required(JsonObject json, String name) {
        return member(json, name)
                .orElseThrow(() -> new IllegalStateException("'" + name + "' is missing"));
    }
}
