package io.kq.protocol.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantityTest {

    @ParameterizedTest
    @CsvSource({
        "2, 2",
        "2B, 2",
        "2b, 2",
        "2KiB, 2048",
        "2 mib, 2097152",
        "2GIB, 2147483648",
        "2TiB, 2199023255552",
        "2kB, 2000",
        "2mb, 2000000",
        "2GB, 2000000000"
    })
    void parsesEveryUnitOfSizeInAnyCase(String text, long bytes) {
        assertThat(Quantity.bytes(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({
        "-1, -1",
        "2ms, 2",
        "2s, 2000",
        "2m, 120000",
        "2 min, 120000",
        "2h, 7200000",
        "2d, 172800000",
        "2w, 1209600000"
    })
    void parsesEveryUnitOfTime(String text, long millis) {
        assertThat(Quantity.millis(text)).isEqualTo(millis);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1M", "0.5", "1y", "1KiB", "d"})
    void rejectsDurationsThatCouldBeMisread(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Quantity.millis(text))
                .withMessageContaining("'" + text + "'");
    }
}
