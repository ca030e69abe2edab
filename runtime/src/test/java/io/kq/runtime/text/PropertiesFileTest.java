package io.kq.runtime.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PropertiesFileTest {

    private static PropertiesFile parse(String text) throws InputException {
        return PropertiesFile.parse(TextFile.of("f", text.getBytes(UTF_8)));
    }

    private static Map<String, String> values(byte[] content) throws InputException {
        return PropertiesFile.parse(TextFile.of("f", content)).properties().stream()
                .collect(Collectors.toMap(Property::key, Property::value));
    }

    @Test
    void everySavedFormHasTheSameSettings() throws InputException {
        String text = "# title\n\nNode.ID = 1 \u00a0\n; old\n  a.b: x,\\ \n   y\n// note\nc\td\n";
        for (var form : SavedForms.of(text).entrySet()) {
            assertThat(values(form.getValue()))
                    .as(form.getKey())
                    .isEqualTo(Map.of("node.id", "1", "a.b", "x,y", "c", "d"));
        }
    }

    @Test
    void onlyACommentMayHaveAnyBytes() throws InputException {
        assertThat(values("# K\u00f6ln\na=1".getBytes(ISO_8859_1))).containsOnly(entry("a", "1"));
        assertThatThrownBy(() -> values("# K\u00f6ln\na=K\u00f6ln".getBytes(ISO_8859_1)))
                .hasMessageStartingWith("f line 2: it is not UTF-8");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data # fast",
                "# none",
                "1 // one",
                "\"/a b\"",
                "'x'",
                "C:\\temp",
                "..\\certs"
            })
    void valueThatJavaReadsDifferentlyIsAmbiguous(String value) throws InputException {
        assertThat(parse("a=" + value).properties().get(0).ambiguity()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a#b",
                "a \\# b",
                "\\\"x\"",
                "C:\\\\temp",
                "C\\:/temp",
                "http://h/#x",
                "\\t",
                "it's"
            })
    void escapedOrOrdinaryValueIsNot(String value) throws InputException {
        assertThat(parse("a=" + value).properties().get(0).ambiguity()).isEmpty();
    }

    @Test
    void lastOfARepeatedKeyTakesEffectWithAWarning() throws InputException {
        PropertiesFile file = parse("a=1\nb=2\nb=2\nA=3\n");
        assertThat(file.properties()).extracting(Property::value).containsExactly("2", "3");
        assertThat(file.warnings()).containsExactly("f line 4: 'a' overrides f line 1.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=1\\ \nb=2", "  a=1\\ \n  b=2"})
    void spaceAfterABackslashIsKeptUnlessAContinuationFollows(String text) throws InputException {
        List<Property> read = parse(text).properties();
        assertThat(read).extracting(Property::value).containsExactly("1 ", "2");
        assertThat(read.get(0).ambiguity().orElseThrow()).startsWith("spaces follow");
    }

    @Test
    void syntaxErrorsNameTheirLine() {
        assertThatThrownBy(() -> parse("a=1\nb=C:\\users"))
                .hasMessageStartingWith("f line 2: \\u must");
        assertThatThrownBy(() -> parse("\n====="))
                .hasMessageStartingWith("f line 2: it has no key");
    }

    @Test
    void escapedValueIsReadBack() throws InputException {
        long seed = Long.getLong("kq.seed", 1);
        RandomSource random = RandomSource.seeded(seed);
        for (int round = 0; round < 5_000; round++) {
            StringBuilder value = new StringBuilder();
            for (int i = random.nextInt(8); i > 0; i--) {
                value.append("au #/\\\"'=".charAt(random.nextInt(9)));
            }
            Property read =
                    parse("k=" + PropertiesFile.escape(value.toString())).properties().get(0);
            assertThat(read.value()).as("-Dkq.seed=%d", seed).isEqualTo(value.toString());
            assertThat(read.ambiguity()).as("-Dkq.seed=%d: %s", seed, value).isEmpty();
        }
    }

    @Test
    void readsWhatJavaReads() throws IOException {
        long seed = Long.getLong("kq.seed", 1);
        RandomSource random = RandomSource.seeded(seed);
        List<String> pieces =
                List.of(
                        "a",
                        "b",
                        "=",
                        ":",
                        " x",
                        "\ty",
                        "\nk",
                        "\r\nk",
                        "\\\n  z",
                        "\\\\",
                        "\\=",
                        "\\t",
                        "\\u00e4",
                        "#",
                        "\n# c\nk",
                        "\"",
                        "\u00f6");
        for (int round = 0; round < 5_000; round++) {
            StringBuilder text = new StringBuilder("k");
            for (int i = random.nextInt(14); i > 0; i--) {
                text.append(pieces.get(random.nextInt(pieces.size())));
            }
            Properties expected = new Properties();
            expected.load(new StringReader(text.toString()));
            assertThat(values(text.toString().getBytes(UTF_8)))
                    .as("-Dkq.seed=%d: %s", seed, text)
                    .isEqualTo(expected);
        }
    }
}
