package io.kq.log.remote;

import io.kq.log.io.LogBytes;
import java.nio.ByteBuffer;

/** The batches of an object, downloaded in windows. One thread at a time; blocking. */
public final class ObjectBytes implements LogBytes {

    private static final int REQUEST_BYTES = 2 << 20;

    private final ObjectStore store;
    private final String key;
    private final long size;
    private byte[] window = new byte[0];
    private long windowPosition;

    public ObjectBytes(ObjectStore store, String key, long size) {
        this.store = store;
        this.key = key;
        this.size = size;
    }

    @Override
    public int read(ByteBuffer target, long position) throws ObjectStoreException {
        long at = position;
        while (target.hasRemaining() && at < size) {
            if (at < windowPosition || at >= windowPosition + window.length) {
                window = store.get(key, at, (int) Math.min(REQUEST_BYTES, size - at));
                windowPosition = at;
            }
            int from = (int) (at - windowPosition);
            int count = Math.min(target.remaining(), window.length - from);
            target.put(window, from, count);
            at += count;
        }
        return (int) (at - position);
    }
}
