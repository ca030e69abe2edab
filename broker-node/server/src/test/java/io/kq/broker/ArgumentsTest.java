package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    server start --override a=1              | --override a=1
                    server start f --override a=1,2          | --config f --override a=1,2
                    server start --config f                  | --config f
                    kafka-server-start f --override a=1      | --config f --override a=1
                    kafka-server-start.bat f                 | --config f
                    server check-config f                    | --check-config --config f
                    server show-config --config f            | --show-config --config f
                    server backup b --config f               | --backup b --config f
                    server restore b --config f --execute    | --restore b --config f --execute
                    server restore --from-bucket --config f  | --restore --config f --from-bucket
                    """)
    void typedCommandMeansTheSameAsItsOptions(String typed, String options) {
        assertThat(parse(typed)).isEqualTo(parse(options));
    }

    @ParameterizedTest
    @CsvSource({
        "server restore --config f",
        "server restore b --from-bucket",
        "server restore b --read-only",
        "server start --from-bucket"
    })
    void restoreNeedsExactlyOneSource(String typed) {
        assertThatThrownBy(() -> parse(typed)).hasMessageContaining("--from-bucket");
    }

    private static Arguments parse(String line) {
        return Arguments.parse(line.split(" ", -1));
    }
}
