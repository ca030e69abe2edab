package io.kq.schema.format;

import io.kq.protocol.schema.SchemaType;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A valid schema with its references resolved. Any thread.
 *
 * <p>A payload is what follows the schema id in a record. Methods leave its position unchanged, and
 * throw {@link RejectedException} INVALID_RECORD, with the metadata {@code field}, if it does not
 * match the schema.
 */
public interface ParsedSchema {

    SchemaType type();

    /** The text without differences in layout. */
    String canonicalText();

    /** The text without differences in layout, ordering and the qualification of names. */
    String normalizedText();

    /** The canonical text of a schema that another registry has stored, and payloads use. */
    default String importedText() {
        return canonicalText();
    }

    /**
     * This schema with the texts to store for one request. They depend on how its payloads will be
     * written and read, which only Protobuf's clients disagree on (ADR 101).
     *
     * @param senderNormalizes whether the request itself asks for normalization
     * @param oldIndexes whether the subject's clients or nodes count a text's map entries last
     */
    default ParsedSchema forRequest(boolean senderNormalizes, BooleanSupplier oldIndexes) {
        return this;
    }

    /** The text with all referenced types defined in it; empty if the format has no such form. */
    default Optional<String> resolvedText() {
        return Optional.empty();
    }

    /** The schema that kq 0.2.0 took this one for, and stored, if it read it wrongly. */
    default Optional<String> misreadText() {
        return Optional.empty();
    }

    /**
     * A test of whether a stored schema of the same type is this one, in another spelling.
     *
     * @param normalize whether ordering is ignored too
     */
    default Predicate<ParsedSchema> sameAs(boolean normalize) {
        String own = normalize ? normalizedText() : canonicalText();
        return other -> own.equals(normalize ? other.normalizedText() : other.canonicalText());
    }

    Footprint footprint();

    /**
     * Applies the rules for new schemas that older registries did not enforce.
     *
     * @throws RejectedException INVALID_SCHEMA
     */
    default void checkStrictly() {}

    /**
     * Checks that default values fit their types, which many schemas in use violate.
     *
     * @throws RejectedException INVALID_SCHEMA
     */
    default void checkDefaults() {}

    /**
     * Why this schema cannot read all data written with {@code writer}, which has the same type.
     *
     * @return empty if it can
     */
    List<String> problemsReading(ParsedSchema writer, WorkBudget budget);

    /** The qualified name of the payload's type; empty if the schema gives it none. */
    default String recordName(ByteBuffer payload) {
        return recordName(payload, WorkBudget.unlimited());
    }

    /** The same within the budget of its batch, whose errors it passes on. */
    String recordName(ByteBuffer payload, WorkBudget batch);

    /** Checks the payload. */
    default void validate(ByteBuffer payload) {
        validate(payload, WorkBudget.unlimited());
    }

    /** The same within the budget of its batch, whose errors it passes on. */
    void validate(ByteBuffer payload, WorkBudget batch);

    /** The payload as one line of JSON. */
    default String decode(ByteBuffer payload) {
        return decode(payload, WorkBudget.unlimited());
    }

    /** The same within a budget, which does not cover the result once it is returned. */
    String decode(ByteBuffer payload, WorkBudget batch);

    /** The same with dates and times as ISO 8601 strings, where the format counts them. */
    default String decodeWithTimes(ByteBuffer payload, WorkBudget batch) {
        return decode(payload, batch);
    }

    /**
     * The payload for a JSON value.
     *
     * @param messageName which Protobuf message; empty: the first. Other formats ignore it
     */
    byte[] encode(String json, String messageName);
}
