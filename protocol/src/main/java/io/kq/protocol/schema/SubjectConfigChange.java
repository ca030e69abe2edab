package io.kq.protocol.schema;

/**
 * A change to the settings of a subject, or to the global ones. Clearing precedes setting.
 *
 * @param set the parts to set
 * @param clearRules unsets the compatibility level and normalization
 * @param force allows {@link RegistryMode#IMPORT} although schemas exist
 */
public record SubjectConfigChange(
        String subject, SubjectConfig set, boolean clearRules, boolean clearMode, boolean force) {

    /** Sets the parts that {@code config} has. */
    public static SubjectConfigChange set(String subject, SubjectConfig config) {
        return new SubjectConfigChange(subject, config, false, false, false);
    }
}
