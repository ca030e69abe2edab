package io.kq.broker.schema.core;

import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;

/** The heap that the registry's texts take. The same on every node, whatever its JVM. Pure. */
public final class HeapSizes {

    /** A string and the header and padding of its array. */
    private static final int STRING_BYTES = 48;

    /** A definition, its list of references and its entry among the fingerprints. */
    private static final int DEFINITION_BYTES = 128;

    /** A reference and its entry among the referrers. */
    private static final int REFERENCE_BYTES = 120;

    /** G1 gives an array of half a region or more whole regions. Up to 2 GiB they are this size. */
    private static final int REGION_BYTES = 1 << 20;

    private static final char LATIN_1_MAX = 0xff;

    private HeapSizes() {}

    public static long of(SchemaDefinition definition) {
        long bytes =
                DEFINITION_BYTES
                        + of(definition.text())
                        + of(definition.metadata())
                        + of(definition.ruleSet());
        for (SchemaReference reference : definition.references()) {
            bytes += REFERENCE_BYTES + of(reference.name()) + of(reference.subject());
        }
        return bytes;
    }

    /** One character outside Latin-1 makes every character take two bytes (JEP 254). */
    static long of(String text) {
        int width = text.chars().allMatch(c -> c <= LATIN_1_MAX) ? 1 : 2;
        long bytes = STRING_BYTES + (long) width * text.length();
        return bytes < REGION_BYTES / 2
                ? bytes
                : (bytes + REGION_BYTES - 1) / REGION_BYTES * REGION_BYTES;
    }
}
