package io.kq.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestTimeoutTest {

    private final GlobalOptions options = new GlobalOptions();

    @Test
    void variableOverridesACommandsDefault() {
        options.requestTimeoutUnlessGiven("30s");
        options.takeRequestTimeoutFrom(Map.of("KQ_REQUEST_TIMEOUT", "90s"));

        assertThat(options.connection()).containsExactly("--request-timeout", "90s");
        assertThat(options.timeoutImplied).isFalse();
    }

    @Test
    void optionOverridesTheVariable() {
        options.requestTimeout = "2s";
        options.takeRequestTimeoutFrom(Map.of("KQ_REQUEST_TIMEOUT", "90s"));

        assertThat(options.connection()).containsExactly("--request-timeout", "2s");
    }

    @Test
    void invalidValueNamesTheVariable() {
        assertThatThrownBy(
                        () -> options.takeRequestTimeoutFrom(Map.of("KQ_REQUEST_TIMEOUT", "soon")))
                .hasMessageContaining("KQ_REQUEST_TIMEOUT");
    }
}
