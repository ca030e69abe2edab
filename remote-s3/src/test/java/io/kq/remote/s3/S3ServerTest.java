package io.kq.remote.s3;

import static io.kq.log.remote.ObjectStoreContract.assertFails;

import io.kq.log.remote.BucketAccess.Keys;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreContract;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.runtime.RandomSource;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** The contract against a real server, which {@code remote-s3/with-seaweedfs.sh} provides. */
@EnabledIfEnvironmentVariable(named = "KQ_TEST_S3_ENDPOINT", matches = ".+")
class S3ServerTest implements ObjectStoreContract {

    private final URI endpoint = URI.create(System.getenv("KQ_TEST_S3_ENDPOINT"));
    private final Keys keys =
            new Keys(
                    System.getenv("KQ_TEST_S3_ACCESS_KEY"), System.getenv("KQ_TEST_S3_SECRET_KEY"));
    private final String url =
            "s3://" + System.getenv("KQ_TEST_S3_BUCKET") + "/" + RandomSource.secure().nextUuid();
    private final ObjectStore store = Buckets.open(endpoint, url, keys, Buckets.TIMEOUT);

    @Override
    public ObjectStore store() {
        return store;
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void namesWrongCredentialsAlsoForALargeUpload() {
        for (Keys wrongKeys :
                List.of(
                        new Keys("unknown", keys.secretAccessKey()),
                        new Keys(keys.accessKeyId(), "wrong"))) {
            try (ObjectStore wrong = Buckets.open(endpoint, url, wrongKeys, Buckets.TIMEOUT)) {
                assertFails(Kind.CREDENTIALS, () -> wrong.get("a"));
                assertFails(
                        Kind.CREDENTIALS,
                        () -> wrong.put("a", ObjectContent.of(new byte[8 << 20])));
            }
        }
    }

    @Test
    void namesAWrongBucket() {
        try (ObjectStore wrong = Buckets.open(endpoint, "s3://absent", keys, Buckets.TIMEOUT)) {
            assertFails(Kind.NO_SUCH_BUCKET, () -> wrong.get("a"));
            assertFails(Kind.NO_SUCH_BUCKET, () -> wrong.listAll(""));
        }
    }
}
