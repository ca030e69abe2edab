package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.rpc.tls.TlsVersions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values of {@code ssl.enabled.protocols}. */
class EnabledProtocolsTest {

    private static TlsVersions parse(String text) {
        return AccessKeys.SSL_ENABLED_PROTOCOLS.type().parser().apply(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "TLSv1.3          | TLS_1_3",
                "TLSv1.2,TLSv1.3  | TLS_1_2_AND_1_3",
                "TLSv1.3, TLSv1.2 | TLS_1_2_AND_1_3",
            })
    void kafkasListsAreAccepted(String text, TlsVersions versions) {
        assertThat(parse(text)).isEqualTo(versions);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "TLSv1.2                 | must include TLSv1.3",
                "TLSv1.3,TLSv1.2,TLSv1.1 | 'TLSv1.1'; only",
                "TLSv1.3,                | only TLSv1.2 and TLSv1.3",
                "SSLv3                   | only TLSv1.2 and TLSv1.3",
            },
            quoteCharacter = '"')
    void otherListsAreRejectedWithTheReason(String text, String reason) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }
}
