package io.kq.remote.s3;

import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.StoreUrl;
import io.kq.runtime.Clock;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Opens stores with an endpoint, a region and static keys, so that the SDK contacts no other. */
final class Buckets {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private Buckets() {}

    static ObjectStore open(URI endpoint, String url, BucketAccess.Keys keys, Duration timeout) {
        return open(endpoint, url, keys, timeout, List.of());
    }

    static ObjectStore open(
            URI endpoint,
            String url,
            BucketAccess.Keys keys,
            Duration timeout,
            List<X509Certificate> trusted) {
        BucketAccess access =
                new BucketAccess(
                        Optional.of(endpoint),
                        Optional.of("us-east-1"),
                        true,
                        Optional.of(keys),
                        timeout,
                        Optional.empty(),
                        trusted);
        return ObjectStores.open(StoreUrl.parse(url), access, Clock.system());
    }
}
