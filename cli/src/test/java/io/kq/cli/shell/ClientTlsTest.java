package io.kq.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.cli.failure.CommandFailure;
import io.kq.protocol.rpc.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientTlsTest {

    private static final TlsFiles AUTHORITY = new TlsFiles(Path.of("ca.pem"), Optional.empty());

    @Test
    void nothingIsEncryptedUnlessSomebodySaysSo() {
        assertThat(ClientTls.of(Map.of(), Map.of(), Map.of())).isEmpty();
        assertThat(ClientTls.of(Map.of("security.protocol", "PLAINTEXT"), Map.of(), Map.of()))
                .isEmpty();
    }

    @Test
    void authorityComesFromPropertiesOrTheEnvironment() {
        assertThat(ClientTls.of(Map.of("tls.ca", "ca.pem"), Map.of("KQ_TLS_CA", "other"), Map.of()))
                .contains(AUTHORITY);
        assertThat(ClientTls.of(Map.of(), Map.of("KQ_TLS_CA", "ca.pem"), Map.of()))
                .contains(AUTHORITY);
        assertThat(ClientTls.of(Map.of(), Map.of(), Map.of("tls.ca", "ca.pem")))
                .contains(AUTHORITY);
        assertThat(
                        ClientTls.of(
                                Map.of(
                                        "security.protocol",
                                        "SSL",
                                        "ssl.truststore.type",
                                        "PEM",
                                        "ssl.truststore.location",
                                        "ca.pem"),
                                Map.of(),
                                Map.of()))
                .contains(AUTHORITY);
    }

    @Test
    void systemTrustStoreIsNamedOrImpliedBySecurityProtocol() {
        TlsFiles system = new TlsFiles(TlsFiles.SYSTEM_TRUST, Optional.empty());
        assertThat(ClientTls.of(Map.of(), Map.of("KQ_TLS_CA", "system"), Map.of()))
                .contains(system);
        assertThat(ClientTls.of(Map.of("security.protocol", "SSL"), Map.of(), Map.of()))
                .contains(system);
        assertThat(ClientTls.of(Map.of("tls.ca", "./system"), Map.of(), Map.of()))
                .hasValueSatisfying(files -> assertThat(files.trustsSystem()).isFalse());
    }

    @Test
    void certificateAndKeyComeTogetherAndWithAnAuthority() {
        Map<String, String> both = Map.of("KQ_TLS_CERT", "c.pem", "KQ_TLS_KEY", "c.key");
        assertThat(ClientTls.of(Map.of("tls.ca", "ca.pem"), both, Map.of()))
                .contains(
                        new TlsFiles(
                                Path.of("ca.pem"),
                                Optional.of(new TlsFiles.Own(Path.of("c.pem"), Path.of("c.key")))));
        refuses(Map.of(), both, "tls.ca is not set");
        refuses(Map.of("tls.ca", "a", "tls.key", "k"), Map.of(), "must be set together");
    }

    @Test
    void whatCannotBeHonouredIsRefused() {
        refuses(Map.of("security.protocol", "SASL_SSL"), Map.of(), "cannot be honoured");
        refuses(Map.of("sasl.mechanism", "PLAIN"), Map.of(), "cannot be honoured");
        refuses(Map.of("ssl.truststore.location", "trust.jks"), Map.of(), "cannot be honoured");
        refuses(Map.of("ssl.keystore.location", "key.jks"), Map.of(), "cannot be honoured");
        refuses(
                Map.of("tls.ca", "a", "ssl.endpoint.identification.algorithm", ""),
                Map.of(),
                "cannot be honoured");
    }

    private static void refuses(
            Map<String, String> properties, Map<String, String> environment, String why) {
        assertThatThrownBy(() -> ClientTls.of(properties, environment, Map.of()))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(why);
    }
}
