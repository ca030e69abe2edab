package io.kq.broker.restore;

import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import java.util.ArrayList;
import java.util.List;

/** Lists one level of a store's keys. Blocking. */
final class Directories {

    private Directories() {}

    /**
     * The names that have keys below them, with one request for each, however many keys that is.
     */
    static List<String> in(ObjectStore store, String prefix) throws ObjectStoreException {
        List<String> names = new ArrayList<>();
        String afterKey = "";
        while (true) {
            List<StoredObject> next = store.list(prefix, afterKey, 1);
            if (next.isEmpty()) {
                return names;
            }
            String key = next.get(0).key();
            int slash = key.indexOf('/', prefix.length());
            // No name that kq writes sorts after a tilde.
            String lastOfDirectory = key.substring(0, slash + 1) + "~";
            if (slash < 0 || key.compareTo(lastOfDirectory) >= 0) {
                afterKey = key;
            } else {
                names.add(key.substring(prefix.length(), slash));
                afterKey = lastOfDirectory;
            }
        }
    }
}
