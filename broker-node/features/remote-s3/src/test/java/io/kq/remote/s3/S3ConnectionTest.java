package io.kq.remote.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.StoreUrl;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With an endpoint, a region and keys from the test, the SDK contacts only the mock. */
class S3ConnectionTest {

    private static final String PASSWORD = "test-password";

    @TempDir Path directory;

    @Test
    @Tag("heavy")
    void aTlsEndpointIsTrustedOnlyWithItsCa() throws Exception {
        KeyStore keys = selfSigned();
        KeyManagerFactory factory =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(factory.getKeyManagers(), null, null);
        HttpsServer https = HttpsServer.create();
        https.setHttpsConfigurator(new HttpsConfigurator(tls));
        writeCredentials(MockS3.ACCESS_KEY);

        try (MockS3 server = new MockS3(https);
                ObjectStore without = open(server, List.of());
                ObjectStore with =
                        open(server, List.of((X509Certificate) keys.getCertificate("s3")))) {
            assertThatThrownBy(() -> without.get("a"))
                    .hasMessageContaining("remote.storage.tls.ca");
            with.put("a", ObjectContent.of(new byte[] {1, 2, 3}));
            assertThat(with.get("a", 1, 2)).containsExactly(2, 3);
        }
    }

    @Test
    void aRotatedCredentialsFileAppliesToTheNextRequest() throws IOException {
        writeCredentials("revoked");
        try (MockS3 server = new MockS3();
                ObjectStore store = open(server, List.of())) {
            assertThatThrownBy(() -> store.listAll("")).hasMessageContaining("does not accept");

            Files.writeString(directory.resolve("credentials"), "[default]\n");
            assertThatThrownBy(() -> store.listAll("")).hasMessageContaining("no usable profile");

            writeCredentials(MockS3.ACCESS_KEY);
            assertThat(store.listAll("")).isEmpty();
        }
    }

    private void writeCredentials(String id) throws IOException {
        Files.writeString(
                directory.resolve("credentials"),
                "[default]\naws_access_key_id=" + id + "\naws_secret_access_key=test-secret\n");
    }

    private ObjectStore open(MockS3 server, List<X509Certificate> trusted) {
        BucketAccess access =
                new BucketAccess(
                        Optional.of(server.endpoint()),
                        Optional.of("us-east-1"),
                        true,
                        Optional.empty(),
                        Buckets.TIMEOUT,
                        Optional.of(directory.resolve("credentials")),
                        trusted);
        return ObjectStores.open(StoreUrl.parse("s3://bucket"), access, Clock.system());
    }

    private KeyStore selfSigned() throws Exception {
        Path file = directory.resolve("s3.p12");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-alias", "s3", "-keyalg", "EC"));
        command.addAll(List.of("-dname", "CN=s3", "-ext", "san=ip:127.0.0.1"));
        command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }
}
