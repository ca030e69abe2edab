package io.kq.protocol.schema;

/**
 * A schema to register under a subject, or to look up or check there.
 *
 * @param normalize whether differences in ordering and in the qualification of names are removed
 * @param id 0: the registry assigns one. Other values need {@link RegistryMode#IMPORT}
 * @param version 0: the subject's next version
 */
public record NewSchema(
        String subject, SchemaDefinition definition, boolean normalize, int id, int version) {

    /** The registry assigns the id and the version. */
    public static NewSchema of(String subject, SchemaDefinition definition) {
        return new NewSchema(subject, definition, false, 0, 0);
    }

    public NewSchema normalized() {
        return new NewSchema(subject, definition, true, id, version);
    }
}
