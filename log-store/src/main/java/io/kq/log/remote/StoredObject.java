package io.kq.log.remote;

/**
 * An entry of a list.
 *
 * @param modifiedMillis by the store's clock
 */
public record StoredObject(String key, long sizeBytes, long modifiedMillis) {

    /** The last part of its key. */
    public String name() {
        return key.substring(key.lastIndexOf('/') + 1);
    }
}
