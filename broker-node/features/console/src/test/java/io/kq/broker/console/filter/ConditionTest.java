package io.kq.broker.console.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kq.protocol.RejectedException;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionTest {

    private static final int SEEDS = Integer.getInteger("kq.seeds", 2_000);

    private static final List<String> PIECES =
            List.of(
                    "value",
                    "key",
                    "header",
                    ".",
                    "[",
                    "]",
                    "\"",
                    "\\",
                    " and ",
                    " ",
                    "=",
                    "!=",
                    "~",
                    "<",
                    "0",
                    "1e9999999999",
                    "2026-03-01",
                    "T25:00",
                    "items",
                    "null",
                    "é",
                    "'",
                    "\n");

    private static final RecordView ORDER =
            SampleRecord.withValue(
                    """
                    {"id":9007199254740993,"total":12.50,"count":"30","status":"PAID","note":null,
                     "gift":false,"at":"2026-03-01T10:00:00Z","to":{"city":"Den Haag","a.b":1},
                     "items":[{"sku":"A-1"},{"sku":"B-2"}],"tags":["x","y"],"none":[]}\
                    """);

    private static boolean matches(String filter, RecordView record) {
        return ConditionParser.parse(filter).stream().allMatch(one -> one.matches(record));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    value.status = PAID                 | true
                    value.status==PAID                  | true
                    value.status = paid                 | false
                    value.status ~ ai                   | true
                    value.status != PAID                | false
                    value.absent != PAID                | true
                    value.id = 9007199254740993         | true
                    value.id = 9007199254740992         | false
                    value.total = 12.5                  | true
                    value.total = "12.5"                | false
                    value.total >= 12.5 and value.total<13 | true
                    value.count > 4                     | true
                    value.status > 4                    | false
                    value.at > 2026-02-28               | true
                    value.gift = false                  | true
                    value.note = null                   | true
                    value.note = "null"                 | false
                    value.note                          | false
                    value.to AND value.none             | true
                    value.to.city = "Den Haag"          | true
                    value.to["a.b"] = 1                 | true
                    value.city ~ Den                    | false
                    value.items.sku = B-2               | true
                    value.items[0].sku = B-2            | false
                    value.items[1].sku = B-2            | true
                    value.tags = y                      | true
                    value.tags != y                     | false
                    key = Customer-7                    | true
                    key.id = 7                          | false
                    header.trace.id = abc-42            | true
                    header["trace.id"] and key = other  | false
                    header.other                        | false
                    value = null                        | false
                    """)
    void comparesFields(String filter, boolean expected) {
        assertThat(matches(filter, ORDER)).isEqualTo(expected);
    }

    @Test
    void aTombstoneIsNullAndHasNoFields() {
        RecordView tombstone = SampleRecord.withValue(Optional.empty());
        assertThat(matches("value = null", tombstone)).isTrue();
        assertThat(matches("value.id", tombstone)).isFalse();
    }

    @Test
    void aDecodedStringIsComparedWithoutItsQuotes() {
        assertThat(matches("value = a", SampleRecord.withValue("\"a\""))).isTrue();
    }

    @Test
    void aValueThatIsNotUsableJsonHasNoFields() {
        for (String value :
                List.of(
                        "",
                        "a=1",
                        "[".repeat(100_000),
                        "{\"a\":\"" + "9".repeat(1_000_000) + "\"}")) {
            assertThat(matches("value.a > 0", SampleRecord.withValue(value))).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    status = PAID          | character 1: expected key, value or header
                    value.a = Den Haag     | character 15: expected 'and', or quotes
                    value.a = 1 or value.b | character 13: expected 'and'
                    value.a = 'x'          | character 11: expected a word
                    value.a =              | character 10: expected a value
                    value. = 1             | character 7: expected a field name
                    value[0 = 1            | character 8: expected ']'
                    value.a = "x           | character 13: expected a closing quote
                    header = 1             | character 7: expected a header name
                    key and                | character 8: expected key
                    """)
    void aMistakeIsLocated(String filter, String message) {
        assertThatThrownBy(() -> ConditionParser.parse(filter)).hasMessageContaining(message);
    }

    @Test
    void limitsAreNamed() {
        assertThatThrownBy(() -> ConditionParser.parse("key and ".repeat(8) + "key"))
                .hasMessageContaining("9 conditions, but the limit is 8");
        assertThatThrownBy(() -> ConditionParser.parse("key = " + "x".repeat(507)))
                .hasMessageContaining("513 characters, but the limit is 512");
    }

    private static String anyText(RandomSource random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(8); i > 0; i--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Test
    void anyNameAndValueCanBeQuoted() {
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            String name = anyText(random);
            String value = anyText(random);
            JsonObject json = new JsonObject();
            json.addProperty(name, value);
            RecordView record = SampleRecord.withValue(json.toString());
            String field = "value[" + quoted(name) + "] = ";
            assertThat(matches(field + quoted(value), record)).as("seed %d", seed).isTrue();
            assertThat(matches(field + quoted(value + "x"), record)).as("seed %d", seed).isFalse();
        }
    }

    @Test
    void anyFilterIsEvaluatedOrRejectedWithAPosition() {
        int evaluated = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                boolean _ = matches("value" + anyText(RandomSource.seeded(seed)), ORDER);
                evaluated++;
            } catch (RejectedException rejection) {
                assertThat(rejection).as("seed %d", seed).hasMessageContaining("at character");
            }
        }
        assertThat(evaluated).isBetween(SEEDS / 20, SEEDS - SEEDS / 20);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "2026-03-01T00:30:00+01:00" | < 2026-03-01           | true
                    "2026-03-01T10:00:00.5Z"    | > 2026-03-01T10:00:00Z | true
                    "2026-03-01 10:00:00"       | = 2026-03-01T11:00+01  | true
                    "2026-03-01T09:00:00Z"      | < "2026-03-01 10:00"   | true
                    "2026-03-01"                | >= 2026-03             | true
                    "09:30"                     | = 09:30:00             | true
                    "09:30"                     | < 2026-03-01           | false
                    "unknown"                   | > 2026-03-01           | false
                    1772323200                  | = 2026-03-01           | true
                    1772323200001               | < 2026-03-01           | false
                    "1772323199999999"          | < 2026-03-01           | true
                    1772323200000000001         | > 2026-03-01           | true
                    1e2147483647                | > 2026-03-01           | false
                    7                           | < 2026-03-01           | false
                    100.5                       | < 12,50                | false
                    1E-8                        | < 0.5                  | true
                    """)
    void comparesTimesAndDecimalsByValue(String json, String comparison, boolean expected) {
        assertThat(matches("value.a " + comparison, SampleRecord.withValue("{\"a\":" + json + "}")))
                .isEqualTo(expected);
        assertThat(matches("value " + comparison, SampleRecord.withValue(json)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-02-30", "2026-3-1", "2026-03-01T25:00"})
    void anInvalidDateIsAnError(String date) {
        assertThatThrownBy(() -> matches("value.at < " + date, ORDER))
                .hasMessageContaining("valid date");
    }
}
