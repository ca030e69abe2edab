package io.kq.broker.schema.core;

import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.VersionState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Deletes versions, first softly and then permanently. Pure. */
public final class Deletions {

    private Deletions() {}

    /**
     * Deletes one version or a whole subject.
     *
     * @param target version 0: all versions
     * @return the numbers of the versions
     */
    public static Decision<List<Integer>> delete(
            Snapshot snapshot, SubjectVersion target, boolean permanent) {
        RegistryState state = snapshot.state();
        List<VersionRecord> doomed =
                target.version() == 0
                        ? ofSubject(snapshot, target.subject(), permanent)
                        : List.of(one(snapshot, target, permanent));
        RegistryMode _ = ConfigRules.requireWritable(state, target.subject());
        Set<VersionRecord> remaining = new HashSet<>(doomed);
        doomed.forEach(version -> requireUnreferenced(state, version, remaining, permanent));
        List<RegistryRecord> records = new ArrayList<>();
        Set<Integer> ids = new TreeSet<>();
        // Newest first, since a version can reference an older one of its subject.
        for (int i = doomed.size() - 1; i >= 0; i--) {
            records.add(
                    doomed.get(i)
                            .with(permanent ? VersionState.PURGED : VersionState.SOFT_DELETED));
            ids.add(doomed.get(i).id());
        }
        for (int id : ids) {
            if (permanent && state.uses(id).allMatch(remaining::contains)) {
                records.add(
                        new IdRecord(
                                id, state.id(id).orElseThrow().fingerprint(), Optional.empty()));
            }
        }
        // The mode stays, so that deleting does not end an import.
        SubjectConfig own = state.config(target.subject()).own();
        if (target.version() == 0 && own.hasRules()) {
            records.add(
                    new RegistryRecord.ConfigRecord(
                            target.subject(),
                            new SubjectConfig(Optional.empty(), Optional.empty(), own.mode())));
        }
        return new Decision<>(records, doomed.stream().map(VersionRecord::version).toList());
    }

    private static List<VersionRecord> ofSubject(
            Snapshot snapshot, String subject, boolean permanent) {
        snapshot.requireSubject(subject, true);
        boolean hasLive = snapshot.state().latest(subject).isPresent();
        if (permanent && hasLive) {
            throw RegistryError.SUBJECT_NOT_SOFT_DELETED.because(
                    "Subject '"
                            + subject
                            + "' was not deleted first before being permanently deleted");
        }
        if (!permanent && !hasLive) {
            throw RegistryError.SUBJECT_SOFT_DELETED.because(
                    "Subject '"
                            + subject
                            + "' was soft deleted. Set permanent=true to delete permanently");
        }
        return snapshot.state()
                .versions(subject, 0)
                .filter(version -> permanent || version.isLive())
                .toList();
    }

    private static VersionRecord one(Snapshot snapshot, SubjectVersion target, boolean permanent) {
        VersionRecord version =
                snapshot.require(target, permanent || target.version() != SubjectVersion.LATEST);
        String name = "Subject '" + target.subject() + "' Version " + version.version();
        if (permanent && version.isLive()) {
            throw RegistryError.VERSION_NOT_SOFT_DELETED.because(
                    name + " was not deleted first before being permanently deleted");
        }
        if (!permanent && !version.isLive()) {
            throw RegistryError.VERSION_SOFT_DELETED.because(
                    name + " was soft deleted. Set permanent=true to delete permanently");
        }
        return version;
    }

    /** A soft-deleted schema is still read by id, so its references must stay resolvable. */
    private static void requireUnreferenced(
            RegistryState state,
            VersionRecord version,
            Set<VersionRecord> doomed,
            boolean permanent) {
        List<Integer> ids =
                state.referrers(version.name())
                        .filter(referrer ->
                                !doomed.contains(referrer) && (permanent || referrer.isLive()))
                        .map(VersionRecord::id)
                        .distinct()
                        .limit(10)
                        .toList();
        if (!ids.isEmpty()) {
            throw RegistryError.REFERENCE_EXISTS.because(
                    "The schemas with the ids "
                            + ids
                            + " reference "
                            + version.name()
                            + ". Delete them "
                            + (permanent ? "permanently " : "")
                            + "first.");
        }
    }
}
