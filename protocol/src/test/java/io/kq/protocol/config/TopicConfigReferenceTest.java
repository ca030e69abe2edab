package io.kq.protocol.config;

import io.kq.protocol.ReferencePage;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/reference/topic-configs.md says what the code says. */
class TopicConfigReferenceTest {

    private static final String HEAD =
            """
            # Topic configs

            Generated from `TopicConfig`; a test keeps this page current. Names and defaults are Kafka's unless noted. Sizes
            accept `B`, `KiB`, `MiB`, `GiB`, `TiB` (also `kB`, `MB`, `GB`) and durations accept `ms`, `s`, `m`, `h`, `d`, `w`.
            Plain numbers are bytes and milliseconds, which is also how values are stored and shown.

            Brokers can change the [defaults](topic-defaults.md#topic-defaults). An unknown name is rejected with UNKNOWN_CONFIG, and an invalid value with INVALID_CONFIG.
            """;

    @Test
    void referenceIsWhatTheCodeSays() throws IOException {
        StringBuilder page = new StringBuilder(HEAD);
        for (TopicConfig.Effect effect : TopicConfig.Effect.values()) {
            if (Stream.of(TopicConfig.values()).noneMatch(config -> config.effect() == effect)) {
                continue;
            }
            page.append('\n').append(title(effect)).append("\n\n");
            page.append("| config | type | default | range | meaning |\n|---|---|---|---|---|\n");
            for (TopicConfig config : TopicConfig.values()) {
                if (config.effect() == effect) {
                    page.append("| `").append(config.key());
                    page.append("` | ").append(config.type());
                    page.append(" | ").append(shown(config.defaultValue()));
                    page.append(" | ").append(config.range());
                    page.append(" | ").append(config.doc()).append(" |\n");
                }
            }
        }

        ReferencePage.assertEqual("topic-configs.md", page.toString());
    }

    private static String title(TopicConfig.Effect effect) {
        return switch (effect) {
            case APPLIED -> "## Supported";
            case INERT -> "## Accepted, but without effect";
            case FIXED -> "## Accepted only with the default value";
        };
    }

    private static String shown(String value) {
        return value.isEmpty() ? "empty" : "`" + value + "`";
    }
}
