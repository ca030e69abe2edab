package io.kq.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.RandomSource;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampsTest {

    private static final long AUGUST = Instant.parse("2017-08-01T00:00:00Z").toEpochMilli();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1501545600000",
                "@1501545600",
                "2017-08-01",
                "2017/8/1",
                "2017-08-01T00:00",
                " 2017-08-01t00:00:00z ",
                "2017-08-01T08:00:00.000+0800",
                "2017-08-01T08:00:00.000+08",
                "2017-08-01T05:30:00+05:30",
                "2017-07-31T20:30:00-03:30",
                "2017-08-01 00:00:00+00:00",
                "2017-08-01 00:00:00,000",
                "2017-08-01 00:00:00 UTC",
                "2017-08-01 02:00:00 +0200 CEST",
                "2017-08-01 02:00 Europe/Paris",
                "2017-08-01T02:00+02:00[Europe/Paris]",
                "20170801T000000Z",
                "2017-08-01 12:00 AM",
                "2017-08-01 8:00:00 GMT+8",
                "2017-08-01T00:00:00.000000001Z"
            })
    void readsEachSpelling(String text) {
        assertThat(Timestamps.parse(text)).isEqualTo(AUGUST);
    }

    @ParameterizedTest
    @CsvSource({
        "1501545600, 'looks like seconds, not milliseconds, since 1970; write 1501545600000'",
        "1501545600000000, looks like microseconds",
        "1501545600000000000, looks like nanoseconds",
        "20170801, looks like a date",
        "201708010000, looks like a date",
        "20170801000000, looks like a date",
        "60, would be 1970-01-01T00:00:00.060Z",
        "01/08/2017, write the year first",
        "2017-08-01 00:00 CST, ambiguous time zone",
        "2017-10-29 02:30 Europe/Paris, when the clocks change",
        "2017-02-30, FEBRUARY 30",
        "2017-08-01 13:00 PM, from 1 to 12",
        "1.5015456E12, is not a timestamp",
        "yesterday, is not a timestamp"
    })
    void refusesWhatIsAmbiguous(String text, String cause) {
        assertThatThrownBy(() -> Timestamps.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void readsWhatJavaWritesAndOnlyRefusesDamage() {
        long seed = Long.getLong("kq.seed", 1);
        RandomSource random = RandomSource.seeded(seed);
        List<String> patterns =
                List.of(
                        "uuuu-MM-dd'T'HH:mm:ss.SSSXXX",
                        "uuuu-MM-dd'T'HH:mm:ss.SSSX",
                        "uuuu-MM-dd HH:mm:ss.SSSSSS xx",
                        "uuuu/MM/dd hh:mm:ss.SSS a O");
        for (int round = 0; round < 5_000; round++) {
            long millis = Math.floorMod(random.nextLong(), 4_000_000_000_000L);
            ZoneOffset offset = ZoneOffset.ofTotalSeconds((random.nextInt(97) - 48) * 900);
            String text =
                    DateTimeFormatter.ofPattern(
                                    patterns.get(random.nextInt(patterns.size())), Locale.ENGLISH)
                            .format(Instant.ofEpochMilli(millis).atOffset(offset));
            assertThat(Timestamps.parse(text)).as("-Dkq.seed=%d: %s", seed, text).isEqualTo(millis);
            StringBuilder damaged = new StringBuilder(text);
            damaged.setCharAt(random.nextInt(text.length()), "9-:/ T+[".charAt(random.nextInt(8)));
            try {
                var unused = Timestamps.parse(damaged.toString());
            } catch (IllegalArgumentException refused) {
                assertThat(refused)
                        .as("-Dkq.seed=%d", seed)
                        .hasMessageContaining(damaged.toString().strip());
            }
        }
    }
}
