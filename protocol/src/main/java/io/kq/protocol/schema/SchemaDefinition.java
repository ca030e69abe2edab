package io.kq.protocol.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Everything that a schema id stands for. Equal definitions share an id.
 *
 * @param metadata a JSON object that the registry stores for clients; empty: none
 * @param ruleSet likewise; clients run the rules, the broker does not
 */
public record SchemaDefinition(
        SchemaType type,
        String text,
        List<SchemaReference> references,
        String metadata,
        String ruleSet) {

    public SchemaDefinition {
        references = List.copyOf(references);
    }

    /** A schema without references. */
    public static SchemaDefinition of(SchemaType type, String text) {
        return new SchemaDefinition(type, text, List.of(), "", "");
    }

    public SchemaDefinition withText(String other) {
        return new SchemaDefinition(type, other, references, metadata, ruleSet);
    }

    public SchemaDefinition withReferences(List<SchemaReference> others) {
        return new SchemaDefinition(type, text, others, metadata, ruleSet);
    }

    /** 128 bits of a SHA-256 hash of all parts. It is stored, so it must never change. */
    public UUID fingerprint() {
        List<String> parts = new ArrayList<>(List.of(type.name(), text, metadata, ruleSet));
        references.forEach(one ->
                parts.addAll(List.of(one.name(), one.subject(), Integer.toString(one.version()))));
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            parts.forEach(part -> digest.update((part.length() + ":" + part).getBytes(UTF_8)));
            ByteBuffer hash = ByteBuffer.wrap(digest.digest());
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** The number of characters in all parts. */
    public long length() {
        long length = (long) text.length() + metadata.length() + ruleSet.length();
        for (SchemaReference reference : references) {
            length += reference.name().length() + reference.subject().length();
        }
        return length;
    }
}
