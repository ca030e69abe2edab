package io.kq.log.remote;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * How to reach an S3 bucket.
 *
 * @param endpoint empty: Amazon's
 * @param region empty: as the SDK finds it
 * @param pathStyle whether the bucket's name goes into the path, and not into the host name
 * @param keys empty: as the SDK finds them
 * @param timeout of a request with its retries; a transfer gets another second for each MiB
 */
public record BucketAccess(
        Optional<URI> endpoint,
        Optional<String> region,
        boolean pathStyle,
        Optional<Keys> keys,
        Duration timeout) {

    /** The time that a request may take to transfer so many bytes. */
    public static Duration timeoutOf(Duration timeout, long sizeBytes) {
        return timeout.plusSeconds(sizeBytes >> 20);
    }

    /** Static credentials. */
    public record Keys(String accessKeyId, String secretAccessKey) {
        @Override
        public String toString() {
            return "[hidden]";
        }
    }
}
