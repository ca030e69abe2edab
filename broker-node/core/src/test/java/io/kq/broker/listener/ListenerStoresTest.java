package io.kq.broker.listener;

import static io.kq.broker.listener.TestStores.PASSWORD;
import static io.kq.broker.listener.TestStores.PEM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.Settings;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.net.ListenerTls;
import io.kq.broker.net.PortTls;
import io.kq.protocol.rpc.tls.PemFile;
import io.kq.runtime.Clock;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslSession;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A listener's stores, from its settings to TLS handshakes in memory. */
class ListenerStoresTest {

    /** Issued by ca.pem, with the URI of node 0. */
    private static final String NODE = "secp384r1.pem";

    private static final int FLIGHTS_MAX = 20;

    @TempDir private Path directory;

    private record Listener(PortTls ports, LoginRules logins) {

        ListenerTls tls() {
            return ports.client("CLIENT").orElseThrow();
        }

        ClientAuthenticator authenticator() {
            return new ClientAuthenticator(
                    Optional.empty(), Optional.empty(), logins, tls()::trusts, Clock.system());
        }
    }

    private static Listener listener(String... more) {
        List<String> all = new ArrayList<>(List.of("listener.security.protocol.map=CLIENT:SSL"));
        all.add("ssl.keystore.password=" + PASSWORD);
        all.add("ssl.truststore.password=" + PASSWORD);
        all.addAll(List.of(more));
        Settings settings = ConfigSources.ofNode().read(Optional.empty(), Map.of(), all);
        SecuredListeners listeners = SecuredListeners.of(settings);
        return new Listener(
                PortTls.load(0, settings, listeners), listeners.client("CLIENT").logins());
    }

    /** Returns the server's session. */
    private static SSLSession handshake(Listener listener, Optional<String> presented)
            throws IOException {
        return handshake(listener, TestStores.client(presented).toHosts());
    }

    private static SSLSession handshake(Listener listener, SslContext clients) throws IOException {
        SSLEngine server = listener.tls().context().newEngine(ByteBufAllocator.DEFAULT);
        SSLEngine client = clients.newEngine(ByteBufAllocator.DEFAULT, "localhost", 1);
        ByteBuffer toServer = ByteBuffer.allocate(1 << 16);
        ByteBuffer toClient = ByteBuffer.allocate(1 << 16);
        for (int i = 0; i < FLIGHTS_MAX; i++) {
            transfer(client, toServer, server);
            transfer(server, toClient, client);
        }
        return server.getSession();
    }

    private static SslContext trustingClients() throws SSLException {
        return SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .build();
    }

    private static void transfer(SSLEngine from, ByteBuffer wire, SSLEngine to)
            throws SSLException {
        from.wrap(ByteBuffer.allocate(0), wire);
        to.unwrap(wire.flip(), ByteBuffer.allocate(1 << 16));
        wire.compact();
        for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
    }

    private static void assertPresents(Listener listener, String pem) throws IOException {
        Certificate expected = PemFile.read(PEM.resolve(pem)).certificates().get(0);
        assertThat(handshake(listener, Optional.empty()).getLocalCertificates())
                .containsExactly(expected);
    }

    private static void reload(Listener listener, Path replaced, long version) throws IOException {
        Files.setLastModifiedTime(replaced, FileTime.fromMillis(version * 10_000));
        listener.ports().refresh();
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker.p12", "broker.jks"})
    void aReplacedKeyStoreIsPresentedAndADamagedOneIsNot(String name) throws Exception {
        Path store = TestStores.keyStore(directory.resolve(name), "public.pem");
        Listener listener = listener("ssl.keystore.location=" + store);
        assertPresents(listener, "public.pem");

        reload(listener, Files.write(store, new byte[] {1}), 1);
        assertThat(listener.ports().status().refusesNewer()).isTrue();
        assertPresents(listener, "public.pem");

        reload(listener, TestStores.keyStore(store, "public-renewed.pem"), 2);
        assertThat(listener.ports().status().refusesNewer()).isFalse();
        assertPresents(listener, "public-renewed.pem");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"})
    void onlyTheListedCipherSuitesAreAccepted(String suite) throws IOException {
        Listener listener =
                listener(
                        "ssl.keystore.location=" + PEM.resolve("public.pem"),
                        "ssl.cipher.suites=TLS_AES_128_GCM_SHA256",
                        "listener.name.client.ssl.cipher.suites=" + suite);
        assertThat(listener.tls().newEngine().getEnabledCipherSuites()).containsExactly(suite);
        assertThat(handshake(listener, Optional.empty()).getCipherSuite()).isEqualTo(suite);
    }

    @Test
    void providerFollowsTheTypeOfTheReloadedKey() throws IOException {
        Path store = Files.copy(PEM.resolve("public.pem"), directory.resolve("broker.pem"));
        Listener listener = listener("ssl.keystore.location=" + store);
        SslContext clients = trustingClients();
        int version = 0;
        for (String pem : List.of("ed448.pem", "secp521r1.pem", "ed25519-node-0.pem", NODE)) {
            reload(listener, Files.write(store, Files.readAllBytes(PEM.resolve(pem))), ++version);

            SSLSession session = handshake(listener, clients);

            assertThat(session.getLocalCertificates()[0])
                    .isEqualTo(PemFile.read(store).certificates().get(0));
            assertThat(session.getCipherSuite()).startsWith("TLS_AES");
            assertThat(session instanceof OpenSslSession)
                    .as("BoringSSL for %s", pem)
                    .isEqualTo(OpenSsl.isAvailable() && pem.startsWith("secp"));
        }
    }

    /** The last certificate's key usage forbids signatures, which many clients do not check. */
    @ParameterizedTest
    @CsvSource({
        "rsa.pem, rsa-pkcs1.key, true",
        "rsa.pem, rsa-pkcs8.key, true",
        "ec.pem, ec-sec1.key, true",
        "ec-no-signature.pem, ec-sec1.key, false"
    })
    void boringSslServesOnlyTheCertificatesThatItAccepts(String pem, String key, boolean accepted)
            throws IOException {
        String text = Files.readString(PEM.resolve(pem)) + Files.readString(PEM.resolve(key));
        Path store = Files.writeString(directory.resolve("broker.pem"), text);

        SSLSession session =
                handshake(listener("ssl.keystore.location=" + store), trustingClients());

        assertThat(session.getCipherSuite()).startsWith("TLS_AES");
        assertThat(session instanceof OpenSslSession).isEqualTo(accepted && OpenSsl.isAvailable());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tls.provider=jdk",
                "ssl.enabled.protocols=TLSv1.2,TLSv1.3",
                "ssl.cipher.suites=TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384"
            })
    void settingsThatBoringSslCannotFollowSelectTheJdk(String setting) throws IOException {
        Listener listener = listener("ssl.keystore.location=" + PEM.resolve("public.pem"), setting);

        assertThat(handshake(listener, Optional.empty())).isNotInstanceOf(OpenSslSession.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed448.pem", "ed25519-node-0.pem", "secp521r1.pem"})
    void clientCertificatesOfEveryKeyTypeAreAccepted(String pem) throws IOException {
        Listener listener =
                listener(
                        "ssl.keystore.location=" + PEM.resolve("public.pem"),
                        "ssl.truststore.location=" + PEM.resolve("ca.pem"),
                        "ssl.client.auth=requested");

        assertThat(handshake(listener, Optional.of(pem)).getPeerCertificates()[0])
                .isEqualTo(PemFile.read(PEM.resolve(pem)).certificates().get(0));
    }

    @Test
    void pemTextStandsInForFiles() throws IOException {
        String pem = Files.readString(PEM.resolve("public.pem"));
        Listener listener =
                listener("ssl.keystore.key=" + pem, "ssl.keystore.certificate.chain=" + pem);
        listener.ports().refresh();
        assertPresents(listener, "public.pem");
    }

    /** As the translation of Bitnami's PEM files writes it. */
    @Test
    void pemTextMayBeOnOneLine() throws IOException {
        String pem = Files.readString(PEM.resolve("public.pem")).strip().replaceAll("\\R", " ");

        assertPresents(
                listener(
                        "ssl.keystore.type=PEM",
                        "ssl.keystore.key=" + pem,
                        "ssl.keystore.certificate.chain=" + pem),
                "public.pem");
    }

    @Test
    void aWrongPasswordIsNamedButNotShown() throws Exception {
        Path store = TestStores.keyStore(directory.resolve("broker.p12"), "public.pem");
        assertThatThrownBy(() ->
                        listener(
                                "listener.name.client.ssl.keystore.location=" + store,
                                "listener.name.client.ssl.keystore.password=hunter2"))
                .hasMessageContainingAll(
                        "listener.name.client.ssl.keystore.location",
                        "ssl.keystore.password is wrong")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aReplacedTrustStoreRejectsTheClientsOfTheOldCaAlsoInResumedSessions() throws Exception {
        Path trust = TestStores.trustStore(directory.resolve("trust.jks"), "ca.pem");
        Listener listener =
                listener(
                        "ssl.keystore.location=" + PEM.resolve("public.pem"),
                        "ssl.truststore.location=" + trust,
                        "ssl.client.auth=required");
        SSLSession session = handshake(listener, Optional.of(NODE));
        assertThat(listener.tls().trusts(session)).isTrue();

        reload(listener, TestStores.trustStore(trust, "public-ca.pem"), 1);

        assertThat(listener.tls().trusts(session)).isFalse();
        assertThatThrownBy(() -> listener.authenticator().byConnection(Optional.of(session)))
                .hasMessageContaining("does not trust");
        assertThatThrownBy(() -> handshake(listener, Optional.of(NODE)))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void aNodeUriMeansNothingUnderAListenersOwnTrustStore() throws Exception {
        assertThat(isNode("ssl.truststore.location=")).isTrue();
        assertThat(isNode("ssl.truststore.location=" + PEM.resolve("ca.pem"))).isFalse();
    }

    private static boolean isNode(String trust) throws IOException, AuthenticationException {
        Listener listener =
                listener(
                        "tls.ca=" + PEM.resolve("ca.pem"),
                        "tls.cert=" + PEM.resolve(NODE),
                        "tls.key=" + PEM.resolve(NODE),
                        "ssl.keystore.location=" + PEM.resolve("public.pem"),
                        "ssl.client.auth=required",
                        trust);
        return listener.authenticator()
                .byConnection(Optional.of(handshake(listener, Optional.of(NODE))))
                .hasNodeCertificate();
    }

    @Test
    void aSubjectThatNoRuleMatchesIsRejected() throws IOException {
        Listener listener =
                listener(
                        "ssl.keystore.location=" + PEM.resolve("public.pem"),
                        "ssl.truststore.location=" + PEM.resolve("ca.pem"),
                        "ssl.client.auth=requested",
                        "ssl.principal.mapping.rules=RULE:^CN=(.*),O=Example$/$1/");
        SSLSession session = handshake(listener, Optional.of(NODE));
        assertThatThrownBy(() -> listener.authenticator().byConnection(Optional.of(session)))
                .hasMessageContaining("ssl.principal.mapping.rules");
    }
}
