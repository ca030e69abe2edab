package io.kq.schema;

import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.schema.format.ParsedSchema;
import java.lang.ref.SoftReference;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The most recently used parsed schemas, by id, up to a limit on their memory. Any thread. */
public final class ParsedSchemas {

    /** What even the smallest schema costs. */
    private static final int ENTRY_BYTES = 2_000;

    private final Map<Integer, ParsedSchema> byId = new LinkedHashMap<>(16, 0.75f, true);
    private final long bytesMax;

    /**
     * The last schema that was larger than the whole cache. Otherwise each batch would parse a copy
     * of its own. The garbage collector takes it before the heap runs out.
     */
    private SoftReference<Map.Entry<Integer, ParsedSchema>> oversized = new SoftReference<>(null);

    /** Changed under the lock. */
    private volatile long bytes;

    /** A cache with its share of this process's heap. */
    public ParsedSchemas() {
        this(MemoryPlan.PROCESS.limit(HeapLimit.PARSED_SCHEMA_BYTES));
    }

    ParsedSchemas(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** The schema with this id. {@code parser} runs outside the lock, if it is not cached. */
    public ParsedSchema get(int id, Supplier<ParsedSchema> parser) {
        ParsedSchema parsed = cached(id);
        if (parsed == null) {
            parsed = parser.get();
            add(id, parsed);
        }
        return parsed;
    }

    /** The heap that the cached schemas take. Takes no lock. */
    public long heapBytes() {
        return bytes;
    }

    private synchronized @Nullable ParsedSchema cached(int id) {
        Map.Entry<Integer, ParsedSchema> large = oversized.get();
        return large != null && large.getKey() == id ? large.getValue() : byId.get(id);
    }

    private synchronized void add(int id, ParsedSchema parsed) {
        if (bytes(parsed) > bytesMax) {
            oversized = new SoftReference<>(Map.entry(id, parsed));
        } else if (byId.putIfAbsent(id, parsed) == null) {
            bytes += bytes(parsed);
        }
        Iterator<ParsedSchema> oldest = byId.values().iterator();
        while (bytes > bytesMax) {
            bytes -= bytes(oldest.next());
            oldest.remove();
        }
    }

    private static long bytes(ParsedSchema parsed) {
        return ENTRY_BYTES + parsed.footprint().heapBytes();
    }
}
