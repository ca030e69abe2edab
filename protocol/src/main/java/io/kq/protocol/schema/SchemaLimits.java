package io.kq.protocol.schema;

/** The limits on schemas and on the payloads that they describe. */
public final class SchemaLimits {

    /** Characters of one schema, with its reference names, metadata and rules. */
    public static final int LENGTH_MAX = 1 << 20;

    /** Characters of a schema and of all that it references, directly or not. */
    public static final int CLOSURE_LENGTH_MAX = 4 << 20;

    /** Schemas that one schema references, directly or not. */
    public static final int REFERENCES_MAX = 500;

    /** Levels of nesting in a schema or a payload, and the length of a chain of references. */
    public static final int DEPTH_MAX = 100;

    /** Characters of a subject name: enough for a topic name and a record name. */
    public static final int SUBJECT_LENGTH_MAX = 500;

    private SchemaLimits() {}

    /**
     * Checks a subject name.
     *
     * @throws RejectedException {@link RegistryError#INVALID_SUBJECT}
     */
    public static void checkSubject(String subject) {
        if (subject.isEmpty() || subject.length() > SUBJECT_LENGTH_MAX) {
            throw RegistryError.INVALID_SUBJECT.because(
                    "A subject name must be 1 to "
                            + SUBJECT_LENGTH_MAX
                            + " characters long, but this one has "
                            + subject.length()
                            + ".");
        }
        if (subject.chars().anyMatch(Character::isISOControl) || !isWellFormed(subject)) {
            throw RegistryError.INVALID_SUBJECT.because(
                    "A subject name must be valid Unicode without control characters.");
        }
        if (subject.equals("*")) {
            throw RegistryError.INVALID_SUBJECT.because(
                    "'*' is the wildcard of ACLs, and not a valid subject name.");
        }
        if (subject.startsWith(":.")) {
            throw RegistryError.INVALID_SUBJECT.because(
                    "Subject '"
                            + subject
                            + "' names a schema context. kq has only the default context.");
        }
    }

    /**
     * Checks what can be checked without parsing.
     *
     * @throws RejectedException {@link RegistryError#INVALID_SCHEMA}, {@link
     *     RegistryError#SCHEMA_TOO_LARGE}
     */
    public static void check(SchemaDefinition definition) {
        if (definition.text().isBlank()) {
            throw RegistryError.INVALID_SCHEMA.because("Empty schema");
        }
        if (definition.length() > LENGTH_MAX) {
            throw RegistryError.SCHEMA_TOO_LARGE.because(
                    "The schema is "
                            + definition.length()
                            + " characters long; the maximum is "
                            + LENGTH_MAX
                            + ".");
        }
        if (definition.references().size() > REFERENCES_MAX) {
            throw RegistryError.SCHEMA_TOO_LARGE.because(
                    "The schema has "
                            + definition.references().size()
                            + " references; the maximum is "
                            + REFERENCES_MAX
                            + ".");
        }
        // An unpaired surrogate would change when it is stored as UTF-8.
        if (!isWellFormed(definition.text())
                || !isWellFormed(definition.metadata())
                || !isWellFormed(definition.ruleSet())
                || !definition.references().stream()
                        .map(SchemaReference::name)
                        .allMatch(SchemaLimits::isWellFormed)) {
            throw RegistryError.INVALID_SCHEMA.because("The schema is not valid Unicode.");
        }
    }

    private static boolean isWellFormed(String text) {
        return text.codePoints()
                .noneMatch(point -> Character.getType(point) == Character.SURROGATE);
    }
}
