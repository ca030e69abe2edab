package io.kq.mirror.schemas;

import io.kq.broker.schema.core.RegistryState;
import io.kq.mirror.local.LocalRegistry;
import io.kq.mirror.sync.Target;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.copy.ImportProblem;
import io.kq.schema.copy.StoredForm;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Writes a reading of the source to this cluster's registry. Single use. */
final class SchemaImport {
    static final String DISPLACED_PREFIX = "__kq_displaced_";

    private final Target target;
    private final LocalRegistry registry;
    private final RegistryReading reading;
    private final Set<SubjectVersion> visited = new HashSet<>();

    /** Each after those that it references. */
    private final List<SchemaVersion> ordered = new ArrayList<>();

    private final List<ImportProblem> problems = new ArrayList<>();

    SchemaImport(Target target, RegistryReading reading) {
        this.target = target;
        this.registry = target.local().registry();
        this.reading = reading;
    }

    /** Returns what the registry has rejected for good. */
    List<ImportProblem> run() {
        if (new ImportMode(target).ownsSubjects()) {
            reading.contradicted()
                    .forEach(version -> attempt(version.name(), () -> displace(version)));
        }
        reading.source().versions().keySet().forEach(name -> visit(name, 0));
        RegistryState state = registry.state();
        for (SchemaVersion version : ordered) {
            if (!isCopied(version, state)) {
                NewSchema schema =
                        new NewSchema(
                                version.subject(),
                                version.definition(),
                                false,
                                version.id(),
                                version.version());
                attempt(version.key(), () -> registry.register(schema));
            }
        }
        for (int i = ordered.size() - 1; i >= 0; i--) {
            SchemaVersion version = ordered.get(i);
            if (version.deleted()
                    && state.version(version.key()).map(VersionRecord::isLive).orElse(true)) {
                attempt(version.key(), () -> delete(version));
            }
        }
        copyConfigs(state);
        return problems;
    }

    private void visit(SubjectVersion name, int depth) {
        SchemaVersion version = reading.source().versions().get(name);
        if (version != null && depth <= SchemaLimits.DEPTH_MAX && visited.add(name)) {
            version.definition().references().forEach(one -> visit(one.target(), depth + 1));
            ordered.add(version);
        }
    }

    private static boolean isCopied(SchemaVersion version, RegistryState state) {
        Function<SubjectVersion, Optional<SchemaDefinition>> references =
                name -> state.version(name).flatMap(one -> state.definition(one.id()));
        return state.version(version.key())
                .filter(here ->
                        here.id() == version.id()
                                && StoredForm.matches(
                                        state.describe(here).definition(),
                                        version.definition(),
                                        references))
                .isPresent();
    }

    /** Frees a version number. Records may carry its id, so the schema keeps a subject. */
    private void displace(VersionRecord version) {
        RegistryState state = registry.state();
        if (!state.version(version.name()).equals(Optional.of(version))
                || version.subject().startsWith(DISPLACED_PREFIX)) {
            return;
        }
        if (state.uses(version.id()).count() == 1) {
            registry.register(
                    new NewSchema(
                            DISPLACED_PREFIX + version.id(),
                            state.describe(version).definition(),
                            false,
                            version.id(),
                            1));
        }
        if (version.isLive()) {
            registry.delete(version.name(), false);
        }
        registry.delete(version.name(), true);
    }

    /** Some registries let a version be deleted while a live one references it. */
    private void delete(SchemaVersion version) {
        RegistryState state = registry.state();
        if (state.version(version.key())
                        .filter(here -> here.isLive() && here.id() == version.id())
                        .isPresent()
                && state.referrers(version.key()).noneMatch(VersionRecord::isLive)) {
            registry.delete(version.key(), false);
        }
    }

    private void copyConfigs(RegistryState state) {
        Map<String, SubjectConfig> configs = new TreeMap<>();
        boolean replaces = new ImportMode(target).ownsSubjects();
        reading.source().subjects().forEach(subject -> configs.put(subject, SubjectConfig.NONE));
        reading.source().problems().forEach(problem -> configs.remove(problem.subject()));
        configs.putAll(reading.source().configs());
        configs.forEach((subject, config) -> {
            SubjectConfig own = state.config(subject).own();
            SubjectConfig kept =
                    replaces ? own.mode().map(SubjectConfig::of).orElse(SubjectConfig.NONE) : own;
            if (!config.or(kept).equals(own)) {
                attempt(
                        new SubjectVersion(subject, 0),
                        () ->
                                registry.alter(
                                        new SubjectConfigChange(
                                                subject, config, replaces, false, false)));
            }
        });
    }

    static void requireActive(Target target) {
        if (target.link().state() != MirrorLink.State.ACTIVE) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "The mirror became " + target.link().state() + " during the sync.");
        }
    }

    private void attempt(SubjectVersion name, Runnable write) {
        requireActive(target);
        try {
            write.run();
        } catch (RejectedException e) {
            if (e.code().isRetriable()) {
                throw e;
            }
            problems.add(new ImportProblem(name.subject(), name.version(), e.getMessage()));
        }
    }
}
