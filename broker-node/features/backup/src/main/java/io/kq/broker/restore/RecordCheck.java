package io.kq.broker.restore;

import io.kq.log.io.LogBytes;
import io.kq.log.remote.ObjectBytes;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.ObjectFooter;
import java.io.IOException;

/** Downloads an object, and checks its batches against their checksums and its footer. Blocking. */
final class RecordCheck {

    private RecordCheck() {}

    /**
     * Returns if it is intact.
     *
     * @throws DamagedObjectException it is not
     */
    static void run(ObjectStore store, String key, ObjectFooter footer)
            throws ObjectStoreException {
        int size = Math.toIntExact(footer.sizeBytes());
        LogBytes batches = new ObjectBytes(store, key, size);
        try {
            if (!BatchIndex.of(batches, size, footer.baseOffset())
                    .equals(new BatchIndex(footer.endOffset(), footer.blocks(), footer.epochs()))) {
                throw new DamagedObjectException("its batches do not match its footer");
            }
        } catch (ObjectStoreException e) {
            throw e;
        } catch (IOException e) {
            throw new DamagedObjectException(String.valueOf(e.getMessage()));
        }
    }
}
