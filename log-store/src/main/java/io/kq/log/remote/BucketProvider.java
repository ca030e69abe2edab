package io.kq.log.remote;

/** The service that opens {@code s3://} URLs, so that only its module depends on the SDK. */
public interface BucketProvider {

    /** Makes no request: a wrong bucket or credential fails the first one. */
    ObjectStore open(StoreUrl.Bucket bucket, BucketAccess access);
}
