package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import java.util.Arrays;
import java.util.Optional;

/** An object with records, as its name and footer describe it without a manifest. */
record FoundObject(TierEntry entry, ObjectFooter footer) {

    /** Most footers are smaller, and so take one request. */
    private static final int FIRST_READ_BYTES = 16 << 10;

    /** Empty if the object is gone, truncated or has a damaged footer. Blocking. */
    static Optional<FoundObject> read(ObjectStore store, StoredObject object)
            throws ObjectStoreException {
        if (!TierKeys.hasRecords(object.name()) || object.sizeBytes() == 0) {
            return Optional.empty();
        }
        try {
            byte[] tail = tail(store, object, (int) Math.min(object.sizeBytes(), FIRST_READ_BYTES));
            int size = FooterCodec.sizeOf(tail, object.sizeBytes());
            ObjectFooter footer =
                    FooterCodec.decode(
                            size <= tail.length
                                    ? Arrays.copyOfRange(tail, tail.length - size, tail.length)
                                    : tail(store, object, size));
            boolean fits =
                    footer.sizeBytes() + size == object.sizeBytes()
                            && footer.baseOffset()
                                    == TierKeys.baseOffsetOf(object.name()).orElseThrow();
            return fits
                    ? Optional.of(
                            new FoundObject(
                                    footer.entry(object.name(), size, object.modifiedMillis()),
                                    footer))
                    : Optional.empty();
        } catch (ObjectStoreException | DamagedObjectException e) {
            StoredTier.rethrowUnlessDamage(e);
            return Optional.empty();
        }
    }

    private static byte[] tail(ObjectStore store, StoredObject object, int size)
            throws ObjectStoreException {
        return store.get(object.key(), object.sizeBytes() - size, size);
    }
}
