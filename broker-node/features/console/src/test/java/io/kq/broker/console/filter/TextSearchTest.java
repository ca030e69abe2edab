package io.kq.broker.console.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextSearchTest {

    private static boolean finds(String text, String scope, RecordView record) {
        return TextSearch.of(text, scope).orElseThrow().matches(record);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    customer-7         | ''      | true
                    customer-7         | key     | true
                    customer-7         | value   | false
                    "status":"paid"    | value   | true
                    "status": "PAID"   | value   | true
                    "city":"ΟΔΟΣ       | ''      | true
                    οδος               | ''      | true
                    trace.id=ABC       | headers | true
                    abc-42             | ''      | true
                    abc-42             | value   | false
                    .*                 | ''      | false
                    """)
    void findsWhatIsShownInAnyCase(String text, String scope, boolean found) {
        RecordView record = SampleRecord.withValue("{\"status\":\"PAID\",\"city\": \"ΟΔΟΣΤ\"}");
        assertThat(finds(text, scope, record)).isEqualTo(found);
    }

    @Test
    void binaryIsFoundByItsHexAndByTheTextInIt() {
        RecordView record =
                SampleRecord.withValue(Optional.of(Content.ofBytes(new byte[] {-1, 10, 'h', 'i'})));
        assertThat(finds("FF 0a", "", record)).isTrue();
        assertThat(finds("hi", "", record)).isTrue();
        assertThat(Content.ofBytes(new byte[] {10, 'h', 'i'}).hex()).isEmpty();
        assertThat(Content.ofBytes(new byte[] {27, '[', '3', '1', 'm', 'h'}).hex()).isEmpty();
        assertThat(Content.ofBytes(new byte[] {27, 'h'}).hex()).isEqualTo("1b 68");
    }

    @Test
    void badInputIsNamed() {
        assertThatThrownBy(() -> TextSearch.of("x".repeat(257), ""))
                .hasMessageContainingAll("257", "256");
        assertThatThrownBy(() -> TextSearch.of("x", "body")).hasMessageContaining("'body'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"MÜLLER", "m\\u00fcller", "a/b", "say \"hi\"", "😀", "c:\\new", "\\u12"})
    void findsTextBehindJsonEscapes(String text) {
        String json = "M\\u00FCller a\\/b say \\\"hi\\\" \\ud83d\\ude00 c:\\\\new \\uZZZZ \\u12\\";

        assertThat(finds(text, "", SampleRecord.withValue(json))).isTrue();
        assertThat(finds(text + "!", "", SampleRecord.withValue(json))).isFalse();
    }
}
