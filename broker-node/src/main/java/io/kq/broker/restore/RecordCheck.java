package io.kq.broker.restore;

import io.kq.log.io.LogBytes;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.ObjectFooter;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Downloads an object, and checks its batches against their checksums and its footer. Blocking. */
final class RecordCheck {

    private static final int REQUEST_BYTES = 2 << 20;

    private final ObjectStore store;
    private final String key;
    private final int size;
    private byte[] window = new byte[0];
    private long windowPosition;

    private RecordCheck(ObjectStore store, String key, int size) {
        this.store = store;
        this.key = key;
        this.size = size;
    }

    /**
     * Returns if it is intact.
     *
     * @throws DamagedObjectException it is not
     */
    static void run(ObjectStore store, String key, ObjectFooter footer)
            throws ObjectStoreException {
        int size = Math.toIntExact(footer.sizeBytes());
        LogBytes batches = new RecordCheck(store, key, size)::read;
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

    private int read(ByteBuffer target, long position) throws ObjectStoreException {
        if (position >= size) {
            return -1;
        }
        if (position < windowPosition || position >= windowPosition + window.length) {
            window = store.get(key, position, (int) Math.min(REQUEST_BYTES, size - position));
            windowPosition = position;
        }
        int from = (int) (position - windowPosition);
        int count = Math.min(target.remaining(), window.length - from);
        target.put(window, from, count);
        return count;
    }
}
