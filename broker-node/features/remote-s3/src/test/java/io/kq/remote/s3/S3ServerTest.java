package io.kq.remote.s3;

import static io.kq.log.remote.ObjectStoreContract.assertFails;

import io.kq.log.remote.BucketAccess.Keys;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreContract;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** The contract against a real server, from {@code with-seaweedfs.sh} or {@code with-minio.sh}. */
@EnabledIfEnvironmentVariable(named = "KQ_TEST_S3_ENDPOINT", matches = ".+")
class S3ServerTest implements ObjectStoreContract {

    private final URI endpoint = URI.create(System.getenv("KQ_TEST_S3_ENDPOINT"));
    private final Keys keys =
            new Keys(
                    System.getenv("KQ_TEST_S3_ACCESS_KEY"), System.getenv("KQ_TEST_S3_SECRET_KEY"));
    private final String url =
            "s3://" + System.getenv("KQ_TEST_S3_BUCKET") + "/" + RandomSource.secure().nextUuid();
    private final ObjectStore store = open(url, keys);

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
            try (ObjectStore wrong = open(url, wrongKeys)) {
                assertFails(Kind.CREDENTIALS, () -> wrong.get("a"));
                assertFails(
                        Kind.CREDENTIALS,
                        () -> wrong.put("a", ObjectContent.of(new byte[8 << 20])));
            }
        }
    }

    @Test
    void rejectsDamagedBytesWithTheChecksumThatTheProbeChose() throws IOException {
        ObjectContent large = ObjectContent.of(new byte[S3ObjectStore.CRC_BYTES_MIN]);
        store.put("before-probe", large);
        store.put("after-probe", large);

        assertFails(Kind.REJECTED, () -> store.put("a", ChecksumProbeTest.changingContent()));
        assertFails(Kind.NOT_FOUND, () -> store.get("a"));
    }

    @Test
    void namesAWrongBucket() {
        try (ObjectStore wrong = open("s3://absent", keys)) {
            assertFails(Kind.NO_SUCH_BUCKET, () -> wrong.get("a"));
            assertFails(Kind.NO_SUCH_BUCKET, () -> wrong.listAll(""));
        }
    }

    private ObjectStore open(String location, Keys credentials) {
        return Buckets.open(endpoint, location, credentials, Buckets.TIMEOUT, trusted());
    }

    private static List<X509Certificate> trusted() {
        String file = System.getenv("KQ_TEST_S3_CA");
        if (file == null) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            return List.of((X509Certificate) factory.generateCertificate(in));
        } catch (IOException | CertificateException e) {
            throw new IllegalStateException("Failed to read " + file, e);
        }
    }
}
