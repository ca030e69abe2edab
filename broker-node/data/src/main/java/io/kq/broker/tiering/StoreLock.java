package io.kq.broker.tiering;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import java.util.Comparator;
import java.util.Optional;

/**
 * Detects a bucket lock or retention policy that refuses deletions. kq cannot use such a store: a
 * change of its owner deletes objects, and the owner's heartbeat overwrites one. S3's Object Lock
 * is no such lock, because it protects only versions. Blocking.
 */
public record StoreLock(ObjectStore store) {
    /** Tells {@code kq server verify}, which writes nothing, what the owner has found. */
    public static final String MARKER = "lock-detected";

    public static final String PROBLEM =
            "refuses to delete or overwrite objects: it has a bucket lock or retention policy,"
                    + " which kq does not support, or the credentials lack s3:DeleteObject";

    private static final String PROBE = "lock-probe";

    /** Writes and deletes an object. Other failures than a lock's are thrown. */
    public boolean probe() throws ObjectStoreException {
        if (!exists(PROBE)) {
            store.put(PROBE, StoreOwnership.CONTENT);
        }
        try {
            store.delete(PROBE);
            return false;
        } catch (ObjectStoreException e) {
            rethrowUnlessRefusal(e);
            return true;
        }
    }

    /** Also finds a policy that covers only overwrites, or only the owner objects. */
    public boolean preventsTakeover() throws ObjectStoreException {
        if (probe()) {
            return true;
        }
        Optional<StoredObject> newest =
                store.listAll(StoreOwnership.OWNERS).stream()
                        .max(Comparator.comparingLong(StoredObject::modifiedMillis));
        try {
            if (newest.isPresent()) {
                store.put(newest.get().key(), StoreOwnership.CONTENT);
            }
            return false;
        } catch (ObjectStoreException e) {
            rethrowUnlessRefusal(e);
            return true;
        }
    }

    public boolean isMarked() throws ObjectStoreException {
        return exists(MARKER);
    }

    public void setMarked(boolean locked) throws ObjectStoreException {
        boolean marked = isMarked();
        if (locked && !marked) {
            store.put(MARKER, ObjectContent.of((PROBLEM + "\n").getBytes(UTF_8)));
        } else if (marked && !locked) {
            store.delete(MARKER);
        }
    }

    public static boolean isRefusal(ObjectStoreException failure) {
        return failure.kind() == Kind.ACCESS_DENIED || failure.kind() == Kind.REJECTED;
    }

    private static void rethrowUnlessRefusal(ObjectStoreException failure)
            throws ObjectStoreException {
        if (!isRefusal(failure)) {
            throw failure;
        }
    }

    private boolean exists(String key) throws ObjectStoreException {
        return !store.list(key, "", 1).isEmpty();
    }
}
