package io.kq.protocol.schema;

/**
 * A subject with its latest version.
 *
 * @param deleted all its versions are soft-deleted, and this is the last of them
 */
public record SubjectSummary(
        String subject, int version, int id, SchemaType type, boolean deleted) {}
