package io.kq.broker.tiering;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import java.util.List;

/**
 * A number of one partition that only grows. It is an object's name, so that neither a deposed
 * leader can lower it, nor a failing overwrite stop the uploads. Blocking.
 *
 * @param directory beside the partition's log and manifests
 */
record StoredMaximum(ObjectStore store, TierKeys keys, String directory) {

    /** Returns -1 if there is none. */
    long read() throws ObjectStoreException {
        return highest(list());
    }

    /** Returns the higher of the value and the stored one. */
    long raiseTo(long value) throws ObjectStoreException {
        List<StoredObject> earlier = list();
        long stored = highest(earlier);
        if (value > stored) {
            store.put(prefix() + value, ObjectContent.of("changed\n".getBytes(UTF_8)));
            for (StoredObject object : earlier) {
                store.delete(object.key());
            }
        }
        return Math.max(value, stored);
    }

    private String prefix() {
        return TierKeys.prefixOf(keys.tier())
                + keys.partition().partition()
                + "/"
                + directory
                + "/";
    }

    private List<StoredObject> list() throws ObjectStoreException {
        return store.listAll(prefix()).stream()
                .filter(object -> object.name().matches("\\d{1,18}"))
                .toList();
    }

    private static long highest(List<StoredObject> objects) {
        return objects.stream().mapToLong(object -> Long.parseLong(object.name())).max().orElse(-1);
    }
}
