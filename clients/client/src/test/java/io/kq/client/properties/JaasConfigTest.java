package io.kq.client.properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JaasConfigTest {

    private static final String START =
            "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "username=\"u\" password=\"p\";",
                "username='u'\n\tpassword = 'p' ;",
                "password=p username=u",
                "/* x */ userName=\"u\"password=\"p\"; // y"
            })
    void readsEachSpelling(String options) {
        JaasConfig config = JaasConfig.parse(START + options);
        assertThat(config.module()).isEqualTo("PlainLoginModule");
        assertThat(config.options()).isEqualTo(Map.of("username", "u", "password", "p"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password=\"hunter2;",
                "password=\"a\"hunter2\";",
                "password=\u201chunter2\u201d;",
                "password=\"a\"; hunter2",
                "hunter2",
                "password=hunter2 password=hunter2;"
            })
    void errorsNeverQuoteTheText(String options) {
        assertThatThrownBy(() -> JaasConfig.parse(START + options))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void readsTheSamePasswordAsKafka() {
        long seed = Long.getLong("kq.seed", 1);
        RandomSource random = RandomSource.seeded(seed);
        List<String> pieces =
                List.of(
                        "a", "1", "7", "9", " ", ";", "=", "'", "//", "/*", "#", "\\\"", "\\\\",
                        "\\n", "\\q", "\\1", "\\5", "\u00e4", "\u20ac");
        for (int round = 0; round < 2_000; round++) {
            StringBuilder text = new StringBuilder(START + "username=\"u\" password=\"");
            for (int i = random.nextInt(8); i > 0; i--) {
                text.append(pieces.get(random.nextInt(pieces.size())));
            }
            String config = text + "\";";
            Map<String, ?> expected =
                    JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(config)))
                            .configurationEntries()
                            .get(0)
                            .getOptions();
            assertThat(JaasConfig.parse(config).options())
                    .as("-Dkq.seed=%d: %s", seed, config)
                    .isEqualTo(expected);
        }
    }
}
