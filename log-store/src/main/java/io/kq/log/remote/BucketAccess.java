package io.kq.log.remote;

import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How to reach an S3 bucket.
 *
 * @param endpoint empty: Amazon's
 * @param region empty: as the SDK finds it
 * @param pathStyle whether the bucket's name goes into the path, and not into the host name
 * @param keys empty: as the SDK finds them
 * @param timeout of a request with its retries; a transfer gets another second for each MiB
 * @param credentialsFile in the format of AWS profiles, in place of {@code keys}
 * @param trusted the CAs of the endpoint; empty: those of the JVM
 */
public record BucketAccess(
        Optional<URI> endpoint,
        Optional<String> region,
        boolean pathStyle,
        Optional<Keys> keys,
        Duration timeout,
        Optional<Path> credentialsFile,
        List<X509Certificate> trusted) {

    public BucketAccess {
        trusted = List.copyOf(trusted);
    }

    /** Without a credentials file or a private CA. */
    public BucketAccess(
            Optional<URI> endpoint,
            Optional<String> region,
            boolean pathStyle,
            Optional<Keys> keys,
            Duration timeout) {
        this(endpoint, region, pathStyle, keys, timeout, Optional.empty(), List.of());
    }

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
