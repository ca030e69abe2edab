package io.kq.mirror.schemas;

import io.kq.broker.schema.core.RegistryState;
import io.kq.mirror.local.LocalRegistry;
import io.kq.mirror.sync.Target;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorNote.Kind;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.schema.copy.ImportProblem;
import io.kq.schema.copy.RegistryCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The schemas that a failover has left on the source, although copied records may carry their ids.
 * Each gets a subject of its own, because applications may have used its version number here since.
 */
public record LateSchemas(Target target) {

    /** Only until the cutover has ended the registry's IMPORT mode. */
    public boolean canBeCopied() {
        return target.isUpgraded()
                && SchemaLoop.isNeeded(target.link().selection())
                && !target.noted(Kind.REGISTRY).isEmpty();
    }

    /** Must follow the last copied record. */
    public void expect() {
        if (canBeCopied()) {
            target.note(List.of(MirrorNotes.LATE_SCHEMAS));
        }
    }

    public boolean areExpected() {
        return target.has(MirrorNotes.LATE_SCHEMAS);
    }

    public void stopExpecting() {
        if (areExpected()) {
            target.forget(List.of(MirrorNotes.LATE_SCHEMAS));
        }
    }

    /** Adds the ids that are unknown here, and returns what may still be missing. */
    List<ImportProblem> copyFrom(RegistryCopy source) {
        List<ImportProblem> problems = new ArrayList<>(source.problems());
        LocalRegistry registry = target.local().registry();
        RegistryState state = registry.state();
        for (SchemaVersion version : source.versions().values()) {
            // One that was deleted here for good keeps its id record.
            if (state.id(version.id()).isEmpty() && areExpected()) {
                add(version, source, registry)
                        .map(why -> new ImportProblem(version.subject(), version.version(), why))
                        .ifPresent(problems::add);
            }
        }
        return problems;
    }

    /** Returns why it cannot be added. */
    private static Optional<String> add(
            SchemaVersion version, RegistryCopy source, LocalRegistry registry) {
        for (SchemaReference reference : version.definition().references()) {
            SchemaVersion there = source.versions().get(reference.target());
            Optional<Integer> here =
                    registry.state().version(reference.target()).map(VersionRecord::id);
            if (there == null || !here.equals(Optional.of(there.id()))) {
                return Optional.of(
                        "It references " + reference.target() + ", which is missing or differs.");
            }
        }
        String subject = SchemaImport.DISPLACED_PREFIX + version.id();
        try {
            registry.alter(
                    new SubjectConfigChange(
                            subject, SubjectConfig.of(RegistryMode.IMPORT), false, false, true));
            try {
                registry.register(
                        new NewSchema(subject, version.definition(), false, version.id(), 1));
            } finally {
                registry.alter(
                        new SubjectConfigChange(subject, SubjectConfig.NONE, false, true, false));
            }
            return Optional.empty();
        } catch (RejectedException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
