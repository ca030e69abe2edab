package io.kq.protocol.schema;

import java.util.Optional;

/** The settings of a subject, or the global ones. An empty part is not set. */
public record SubjectConfig(
        Optional<Compatibility> compatibility,
        Optional<Boolean> normalize,
        Optional<RegistryMode> mode) {

    /** The subject name that stands for the global settings. */
    public static final String GLOBAL = "";

    public static final SubjectConfig NONE =
            new SubjectConfig(Optional.empty(), Optional.empty(), Optional.empty());

    /** What applies if neither the subject nor the global settings say otherwise. */
    public static final SubjectConfig DEFAULTS =
            new SubjectConfig(
                    Optional.of(Compatibility.BACKWARD),
                    Optional.of(false),
                    Optional.of(RegistryMode.READWRITE));

    public static SubjectConfig of(Compatibility compatibility) {
        return new SubjectConfig(Optional.of(compatibility), Optional.empty(), Optional.empty());
    }

    public static SubjectConfig of(RegistryMode mode) {
        return new SubjectConfig(Optional.empty(), Optional.empty(), Optional.of(mode));
    }

    /** These settings, with the parts that they lack taken from {@code fallback}. */
    public SubjectConfig or(SubjectConfig fallback) {
        return new SubjectConfig(
                compatibility.or(fallback::compatibility),
                normalize.or(fallback::normalize),
                mode.or(fallback::mode));
    }

    /** Whether a part other than the mode is set. The REST API keeps the two apart. */
    public boolean hasRules() {
        return compatibility.isPresent() || normalize.isPresent();
    }
}
