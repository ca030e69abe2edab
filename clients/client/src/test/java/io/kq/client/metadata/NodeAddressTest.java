package io.kq.client.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.RejectedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeAddressTest {

    @ParameterizedTest
    @CsvSource({
        "kq_1:9093, kq_1, 9093",
        "PLAINTEXT://127.0.0.1:9093, 127.0.0.1, 9093",
        "SASL_SSL://kq-0.kq:9093, kq-0.kq, 9093",
        "internal://[::1]:9093, ::1, 9093",
        "[fe80::1%eth0]:9093, fe80::1%eth0, 9093",
        "PLAINTEXT://kq, kq, 9092"
    })
    void readsWhatKafkaClientsAccept(String text, String host, int port) {
        assertThat(NodeAddress.parse(text)).isEqualTo(new NodeAddress(host, port));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PLAINTEXT://:9092",
                "PLAINTEXT://",
                "a b:1",
                "me@kq:1",
                "kq/x:1",
                "a://b://c:1",
                "kq:0"
            })
    void namesWhatIsNoAddress(String text) {
        assertThatThrownBy(() -> NodeAddress.parse(text))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining(text);
    }
}
