package io.kq.system.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.embedded.EmbeddedKq;
import io.kq.runtime.FreePorts;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose only protection is {@code tls.client.auth=required}. */
@Tag("slow")
class RegistryTlsIT {

    @TempDir private Path directory;

    private int status(String url, Optional<String> identity)
            throws IOException, InterruptedException {
        SslContextBuilder tls =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .trustManager(directory.resolve("own/ca.pem").toFile());
        identity.ifPresent(authority ->
                tls.keyManager(
                        directory.resolve(authority + "/client-alice.pem").toFile(),
                        directory.resolve(authority + "/client-alice.key").toFile()));
        HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(((JdkSslContext) tls.build()).context())
                        .build();
        try {
            return client.send(
                            HttpRequest.newBuilder(URI.create(url + "/subjects")).build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException handshakeFailed) {
            return 0;
        }
    }

    @Test
    void onlyACertificateOfItsAuthorityAdmitsAClient() throws IOException, InterruptedException {
        List.of("own", "other")
                .forEach(name ->
                        new Kq("127.0.0.1:1")
                                .ok(
                                        "certs dev --nodes 1 --client alice --dir "
                                                + directory.resolve(name)));
        Path own = directory.resolve("own");
        int port = FreePorts.next();
        try (EmbeddedKq node =
                EmbeddedKq.builder()
                        .setting("tls.ca", own.resolve("ca.pem").toString())
                        .setting("tls.cert", own.resolve("node-0.pem").toString())
                        .setting("tls.key", own.resolve("node-0.key").toString())
                        .setting("tls.client.auth", "required")
                        .setting("schema.registry.listener", "127.0.0.1:" + port)
                        .start()) {
            String url = "https://127.0.0.1:" + port;
            assertThat(status(url, Optional.of("own"))).isEqualTo(200);

            assertThat(status(url, Optional.empty())).isEqualTo(401);
            assertThat(status(url, Optional.of("other"))).isIn(0, 401);
            assertThat(status("http://127.0.0.1:" + port, Optional.empty())).isZero();
            assertThat(status(node.httpUrl(0), Optional.empty())).isEqualTo(401);
        }
    }
}
