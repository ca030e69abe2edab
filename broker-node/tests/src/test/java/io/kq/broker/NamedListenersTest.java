package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.kq.broker.config.HostPort;
import io.kq.broker.config.StartRefusedException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedListenersTest {

    private static NodeConfig config(String... settings) {
        return InJvmNode.config(Path.of("unused"), settings);
    }

    @Test
    void namesAreCaseInsensitive() {
        NodeConfig config = config("named.listeners=vpn://[::1]:9096, External://localhost:9095");

        assertThat(config.listeners().named().bound())
                .containsExactly(
                        entry("EXTERNAL", new HostPort("localhost", 9095)),
                        entry("VPN", new HostPort("::1", 9096)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "named.listeners=localhost:9095 | without a name",
                "named.listeners=A://localhost:1,a://localhost:2 | lists A twice",
                "named.listeners=NODE://localhost:1 | reserved name NODE",
                "named.listeners=a b://localhost:1 | invalid name",
                "named.listeners=A://localhost | has no port",
                "named.listeners=A://localhost:1,B://localhost:1 | are both localhost:1",
                "named.listeners=A://0.0.0.0:9095 | reachable from outside, without TLS",
                "advertised.named.listeners=A://kq:9095 | named.listeners does not",
            })
    void aMistakeIsNamed(String setting, String message) {
        assertThatThrownBy(() -> config(setting))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining(message);
    }

    @Test
    void onlyPortsWithoutTlsNeedSecurityInsecure() {
        String[] settings = {
            "named.listeners=EXTERNAL://0.0.0.0:9095",
            "listener.security.protocol.map=CLIENT:PLAINTEXT,EXTERNAL:SSL",
            "ssl.keystore.location=broker.p12",
            "listeners=127.0.0.1:9092"
        };
        assertThat(config(settings).listeners().insecure()).isFalse();

        settings[3] = "listeners=0.0.0.0:9092";
        assertThatThrownBy(() -> config(settings))
                .hasMessageContaining("listeners=0.0.0.0:9092 is reachable from outside");
    }
}
