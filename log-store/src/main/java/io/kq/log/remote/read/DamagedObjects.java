package io.kq.log.remote.read;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The damage that reads have found, until a download of the same bytes succeeds. Any thread. */
final class DamagedObjects {

    private static final Logger LOG = LoggerFactory.getLogger(DamagedObjects.class);

    static final int COUNT_MAX = 1000;

    /** A position in an object. */
    private record Place(String key, long position) {}

    /** Oldest first. */
    private final Map<Place, DamagedObject> found = new LinkedHashMap<>();

    private Consumer<DamagedObject> listener = damage -> {};

    synchronized void listen(Consumer<DamagedObject> next) {
        listener = next;
    }

    synchronized void add(String key, long position, DamagedObject damage) {
        listener.accept(damage);
        if (found.put(new Place(key, position), damage) == null) {
            LOG.warn(
                    "Failed to read an object in remote storage; reads of its records fail"
                            + " partition={} problem=\"{}\"",
                    damage.partition(),
                    damage.problem());
        }
        if (found.size() > COUNT_MAX) {
            found.remove(found.keySet().iterator().next());
        }
    }

    synchronized void onIntact(String key, long position) {
        found.remove(new Place(key, position));
    }

    /** Forgets those that are not needed, and returns the others. */
    synchronized List<DamagedObject> retain(Predicate<DamagedObject> needed) {
        found.values().removeIf(needed.negate());
        return List.copyOf(found.values());
    }
}
