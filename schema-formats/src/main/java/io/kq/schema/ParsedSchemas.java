package io.kq.schema;

import io.kq.protocol.schema.SchemaLimits;
import io.kq.schema.format.ParsedSchema;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The most recently used parsed schemas, by id. A parsed schema takes some ten times the memory of
 * its text, so the cache is limited by length. Any thread.
 */
public final class ParsedSchemas {

    private static final long LENGTH_MAX = SchemaLimits.CLOSURE_LENGTH_MAX + (1L << 20);

    /** What even the smallest schema costs, in characters. */
    private static final int ENTRY_LENGTH = 500;

    private final Map<Integer, ParsedSchema> byId = new LinkedHashMap<>(16, 0.75f, true);
    private long length;

    /** The schema with this id. {@code parser} runs outside the lock, if it is not cached. */
    public ParsedSchema get(int id, Supplier<ParsedSchema> parser) {
        ParsedSchema parsed = cached(id);
        if (parsed == null) {
            parsed = parser.get();
            add(id, parsed);
        }
        return parsed;
    }

    private synchronized @Nullable ParsedSchema cached(int id) {
        return byId.get(id);
    }

    private synchronized void add(int id, ParsedSchema parsed) {
        if (byId.putIfAbsent(id, parsed) == null) {
            length += ENTRY_LENGTH + parsed.length();
        }
        Iterator<ParsedSchema> oldest = byId.values().iterator();
        while (length > LENGTH_MAX) {
            length -= ENTRY_LENGTH + oldest.next().length();
            oldest.remove();
        }
    }
}
