package io.kq.mirror.schemas;

import io.kq.broker.schema.core.RegistryState;
import io.kq.metadata.image.MirrorsImage;
import io.kq.mirror.local.LocalRegistry;
import io.kq.mirror.sync.Target;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A mirror's hold on this cluster's registry, which assigns no ids until the cutover. */
record ImportMode(Target target) {
    /** More than a source assigns while its mirror cannot reach it. */
    private static final int IDS_SKIPPED = 1_000_000;

    /** A former standby's ids start up to twice as many above those that both clusters know. */
    private static final int IDS_SKIPPED_AFTER_REVERSE = 3 * IDS_SKIPPED;

    private static final String PLACEHOLDER_SUBJECT = "__kq_skipped_ids";
    private static final SchemaDefinition PLACEHOLDER =
            SchemaDefinition.of(SchemaType.AVRO, "\"null\"");

    void enter(boolean reverse) {
        RegistryState state = target.local().registry().state();
        if (!target.has(MirrorNotes.REGISTRY_IMPORTING)) {
            target.note(
                    state.highestIdInUse() == 0
                            ? List.of(
                                    MirrorNotes.REGISTRY_IMPORTING, MirrorNotes.REGISTRY_WAS_EMPTY)
                            : List.of(MirrorNotes.REGISTRY_IMPORTING));
        }
        if (reverse) {
            target.note(List.of(MirrorNotes.REGISTRY_REVERSED));
        }
        if (!state.config(SubjectConfig.GLOBAL)
                .own()
                .mode()
                .equals(Optional.of(RegistryMode.IMPORT))) {
            target.local()
                    .registry()
                    .alter(
                            new SubjectConfigChange(
                                    SubjectConfig.GLOBAL,
                                    SubjectConfig.of(RegistryMode.IMPORT),
                                    false,
                                    false,
                                    true));
        }
    }

    /** Whether a subject here is the source's, and not another one with the same name. */
    boolean ownsSubjects() {
        return isAlone()
                && !target.has(MirrorNotes.REGISTRY_SHARED)
                && (target.has(MirrorNotes.REGISTRY_WAS_EMPTY)
                        || target.has(MirrorNotes.REGISTRY_REVERSED));
    }

    /** Lets the registry assign ids again, unless another mirror still imports. */
    void leave() {
        if (notes().isEmpty()) {
            return;
        }
        if (target.link().state() == MirrorLink.State.FAILED_OVER
                || !target.noted(MirrorNote.Kind.LOSS).isEmpty()) {
            skipIds();
        }
        if (isAlone()) {
            target.local()
                    .registry()
                    .alter(
                            new SubjectConfigChange(
                                    SubjectConfig.GLOBAL, SubjectConfig.NONE, false, true, false));
        }
        protectFromOtherSources();
        target.forget(MirrorNote.Kind.REGISTRY, notes());
    }

    /** This source's versions stay after its mirror has ended. */
    private void protectFromOtherSources() {
        MirrorsImage mirrors = target.image().mirrors();
        String source = target.link().sourceClusterId();
        target.put(
                mirrors.links().values().stream()
                        .filter(other ->
                                !other.isFinished() && !other.sourceClusterId().equals(source))
                        .map(MirrorLink::name)
                        .filter(name -> !mirrors.noted(name, MirrorNote.Kind.REGISTRY).isEmpty())
                        .map(name -> MirrorNotes.REGISTRY_SHARED.note(name, true))
                        .toList());
    }

    /**
     * Records may carry ids that never arrived. New ids follow the highest that was ever used, so a
     * schema is imported far above and deleted again. The salt keeps two standbys of one source
     * apart.
     */
    private void skipIds() {
        enter(false);
        LocalRegistry registry = target.local().registry();
        int highest = registry.state().highestId();
        long gap =
                (target.has(MirrorNotes.REGISTRY_REVERSED)
                                ? IDS_SKIPPED_AFTER_REVERSE
                                : IDS_SKIPPED)
                        + target.link().salt() % IDS_SKIPPED;
        int id = highest + (int) Math.min(gap, (Integer.MAX_VALUE - highest) / 2);
        if (id > highest) {
            SubjectVersion all = new SubjectVersion(PLACEHOLDER_SUBJECT, 0);
            registry.register(new NewSchema(PLACEHOLDER_SUBJECT, PLACEHOLDER, false, id, 0));
            registry.delete(all, false);
            registry.delete(all, true);
        }
    }

    private Set<String> notes() {
        return target.noted(MirrorNote.Kind.REGISTRY);
    }

    private boolean isAlone() {
        MirrorsImage mirrors = target.image().mirrors();
        return mirrors.links().keySet().stream()
                .allMatch(name ->
                        name.equals(target.mirror())
                                || mirrors.noted(name, MirrorNote.Kind.REGISTRY).isEmpty());
    }
}
