package io.kq.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.ClientProperties;
import io.kq.client.properties.PropertyException;
import io.kq.protocol.rpc.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientTlsTest {

    private static final TlsFiles AUTHORITY = new TlsFiles(Path.of("ca.pem"), Optional.empty());

    @Test
    void nothingIsEncryptedUnlessSomebodySaysSo() {
        assertThat(tls(Map.of(), Map.of(), Map.of())).isEmpty();
        assertThat(tls(Map.of("security.protocol", "PLAINTEXT"), Map.of(), Map.of())).isEmpty();
    }

    @Test
    void authorityComesFromPropertiesOrTheEnvironment() {
        assertThat(tls(Map.of("tls.ca", "ca.pem"), Map.of("KQ_TLS_CA", "other"), Map.of()))
                .contains(AUTHORITY);
        assertThat(tls(Map.of(), Map.of("KQ_TLS_CA", "ca.pem"), Map.of())).contains(AUTHORITY);
        assertThat(tls(Map.of(), Map.of(), Map.of("tls.ca", "ca.pem"))).contains(AUTHORITY);
        assertThat(
                        tls(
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
        assertThat(tls(Map.of(), Map.of("KQ_TLS_CA", "system"), Map.of())).contains(system);
        assertThat(tls(Map.of("security.protocol", "SSL"), Map.of(), Map.of())).contains(system);
        assertThat(tls(Map.of("tls.ca", "./system"), Map.of(), Map.of()))
                .hasValueSatisfying(files -> assertThat(files.trustsSystem()).isFalse());
    }

    @Test
    void certificateAndKeyComeTogetherAndWithAnAuthority() {
        Map<String, String> both = Map.of("KQ_TLS_CERT", "c.pem", "KQ_TLS_KEY", "c.key");
        assertThat(tls(Map.of("tls.ca", "ca.pem"), both, Map.of()))
                .contains(
                        new TlsFiles(
                                Path.of("ca.pem"),
                                Optional.of(new TlsFiles.Own(Path.of("c.pem"), Path.of("c.key")))));
        refuses(Map.of(), both, "tls.ca is not set");
        refuses(Map.of("tls.ca", "a", "tls.key", "k"), Map.of(), "must be set together");
    }

    @Test
    void unsupportedSettingsAreRefused() {
        refuses(Map.of("security.protocol", "SASL_SSL"), Map.of(), "no user and password");
        refuses(Map.of("sasl.mechanism", "PLAIN"), Map.of(), "without a SASL security.protocol");
        refuses(Map.of("ssl.keystore.type", "PKCS11"), Map.of(), "is not supported");
    }

    @Test
    void storesInTheFileOverrideTheEnvironment() {
        Map<String, String> stores =
                Map.of("ssl.truststore.location", "t.jks", "ssl.keystore.location", "k.p12");
        Map<String, String> variables =
                Map.of("KQ_TLS_CA", "a", "KQ_TLS_CERT", "c", "KQ_TLS_KEY", "k");
        Path keys = Path.of("k.p12");
        assertThat(tls(stores, variables, Map.of()))
                .contains(
                        new TlsFiles(Path.of("t.jks"), Optional.of(new TlsFiles.Own(keys, keys))));
    }

    private static Optional<TlsFiles> tls(
            Map<String, String> properties,
            Map<String, String> environment,
            Map<String, String> profile) {
        return SecurityDefaults.apply(
                        ClientProperties.of(properties), environment, ClientProperties.of(profile))
                .overriddenBy(ClientProperties.of(Map.of("bootstrap.servers", "localhost")))
                .client()
                .tls();
    }

    private static void refuses(
            Map<String, String> properties, Map<String, String> environment, String why) {
        assertThatThrownBy(() -> tls(properties, environment, Map.of()))
                .isInstanceOf(PropertyException.class)
                .hasMessageContaining(why);
    }
}
