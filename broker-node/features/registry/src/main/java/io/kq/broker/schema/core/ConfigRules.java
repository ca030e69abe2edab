package io.kq.broker.schema.core;

import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Changes and enforces the compatibility level and the mode. Pure. */
public final class ConfigRules {

    private ConfigRules() {}

    /** Applies the change, and replies with the settings as they were before. */
    public static Decision<ConfigView> alter(RegistryState state, SubjectConfigChange change) {
        String subject = change.subject();
        boolean global = subject.equals(SubjectConfig.GLOBAL);
        if (!global) {
            SchemaLimits.checkSubject(subject);
        }
        ConfigView before = state.config(subject);
        SubjectConfig own = before.own();
        SubjectConfig after =
                change.set()
                        .or(
                                new SubjectConfig(
                                        own.compatibility().filter(kept -> !change.clearRules()),
                                        own.normalize().filter(kept -> !change.clearRules()),
                                        own.mode().filter(kept -> !change.clearMode())));
        if (change.set().hasRules() || change.clearRules()) {
            RegistryMode _ = requireWritable(state, subject);
        }
        Optional<RegistryMode> importing = Optional.of(RegistryMode.IMPORT);
        if (after.mode().equals(importing)
                && !own.mode().equals(importing)
                && !change.force()
                && (global ? state.subjects("") : Stream.of(subject))
                        .anyMatch(name -> state.latest(name).isPresent())) {
            throw RegistryError.OPERATION_NOT_PERMITTED.because(
                    "IMPORT mode needs an empty "
                            + (global ? "registry" : "subject")
                            + ", unless it is forced.");
        }
        return new Decision<>(
                after.equals(own)
                        ? List.of()
                        : List.of(new RegistryRecord.ConfigRecord(subject, after)),
                before);
    }

    /** The subject's mode, unless it is read-only. */
    static RegistryMode requireWritable(RegistryState state, String subject) {
        RegistryMode mode = state.config(subject).effective().mode().orElseThrow();
        if (mode == RegistryMode.READONLY || mode == RegistryMode.READONLY_OVERRIDE) {
            throw RegistryError.OPERATION_NOT_PERMITTED.because(
                    (subject.isEmpty() ? "The registry" : "Subject '" + subject + "'")
                            + " is in read-only mode.");
        }
        return mode;
    }
}
