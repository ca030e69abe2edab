package io.kq.protocol.schema;

/**
 * A schema as one version of a subject.
 *
 * @param deleted soft-deleted: hidden from the subject, but still readable by id
 */
public record SchemaVersion(
        String subject, int version, int id, SchemaDefinition definition, boolean deleted) {

    public SubjectVersion key() {
        return new SubjectVersion(subject, version);
    }
}
