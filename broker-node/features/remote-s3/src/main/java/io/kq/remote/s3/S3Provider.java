package io.kq.remote.s3;

import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.BucketProvider;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.StoreUrl;

/** Opens buckets of Amazon S3 and of compatible servers. */
public final class S3Provider implements BucketProvider {

    @Override
    public ObjectStore open(StoreUrl.Bucket bucket, BucketAccess access) {
        return new S3ObjectStore(bucket, access);
    }
}
