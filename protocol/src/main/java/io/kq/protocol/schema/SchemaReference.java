package io.kq.protocol.schema;

/**
 * A schema's dependency on a registered schema.
 *
 * @param name what the schema calls it: an Avro type name, a Protobuf import or a JSON {@code $ref}
 * @param version {@link SubjectVersion#LATEST} is replaced with a number at registration
 */
public record SchemaReference(String name, String subject, int version) {

    public SubjectVersion target() {
        return new SubjectVersion(subject, version);
    }
}
