package io.kq.log.remote;

import io.kq.log.io.LogFiles;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.util.Optional;
import java.util.ServiceLoader;

/** Opens the store of a URL. */
public final class ObjectStores {

    private ObjectStores() {}

    /** False for a bucket if the module remote-s3 is absent, as it is in the embedded node. */
    public static boolean canOpen(StoreUrl url) {
        return url instanceof StoreUrl.Directory || provider().isPresent();
    }

    /**
     * Makes no request.
     *
     * @param url one that it {@link #canOpen}
     * @param access ignored for a directory
     */
    public static ObjectStore open(StoreUrl url, BucketAccess access, Clock clock) {
        if (url instanceof StoreUrl.Directory directory) {
            return new FileObjectStore(directory, LogFiles.onDisk(), clock, RandomSource.secure());
        }
        return provider().orElseThrow().get().open((StoreUrl.Bucket) url, access);
    }

    private static Optional<ServiceLoader.Provider<BucketProvider>> provider() {
        return ServiceLoader.load(BucketProvider.class, BucketProvider.class.getClassLoader())
                .stream()
                .findFirst();
    }
}
