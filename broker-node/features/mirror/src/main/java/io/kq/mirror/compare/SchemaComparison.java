package io.kq.mirror.compare;

import io.kq.broker.schema.core.RegistryState;
import io.kq.mirror.schemas.RegistryReading;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.Round;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.copy.StoredForm;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares what a consumer gets for each id, and a producer as each subject's latest version. */
record SchemaComparison(Round round, RegistryReading reading, RegistryState local) {
    void run() {
        Map<String, SchemaVersion> latest = new TreeMap<>();
        for (SchemaVersion version : reading.source().versions().values()) {
            SchemaDefinition here = local.definition(version.id()).orElse(null);
            if (here == null || !StoredForm.matches(here, version.definition(), this::definition)) {
                report(
                        version.subject(),
                        "The schema id "
                                + version.id()
                                + " of "
                                + version.key()
                                + (here == null
                                        ? " is unknown here."
                                        : " means another schema here."));
            }
            if (!version.deleted()) {
                latest.merge(
                        version.subject(),
                        version,
                        (one, other) -> one.version() > other.version() ? one : other);
            }
        }
        latest.forEach((subject, there) -> {
            if (local.newestFirst(subject)
                    .filter(this::counts)
                    .findFirst()
                    .filter(here -> here.id() == there.id())
                    .isEmpty()) {
                report(
                        subject,
                        "The latest schema of subject '"
                                + subject
                                + "' has the id "
                                + there.id()
                                + " on the source, but not here.");
            }
        });
    }

    /** Not a version that is newer than the reading. */
    private boolean counts(VersionRecord here) {
        return here.isLive()
                && (reading.source().versions().containsKey(here.name())
                        || reading.before().version(here.name()).isPresent());
    }

    private Optional<SchemaDefinition> definition(SubjectVersion name) {
        return local.version(name).flatMap(version -> local.definition(version.id()));
    }

    private void report(String subject, String what) {
        round.report().differs(Deviation.SCHEMAS, subject, what);
    }
}
