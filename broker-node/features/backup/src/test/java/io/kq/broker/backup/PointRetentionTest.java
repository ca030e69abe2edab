package io.kq.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.backup.StoredPoints.Name;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PointRetentionTest {

    private static final long MINUTE = Duration.ofMinutes(1).toMillis();

    @Test
    void keepsRecentHourlyAndDailyPointsWithinTheRetention() {
        List<Name> points = new ArrayList<>();
        long last = Duration.ofDays(10).toMinutes();
        for (long minute = 0; minute <= last; minute += 5) {
            points.add(0, new Name("c", minute, minute * MINUTE));
            points.removeAll(new PointRetention(Duration.ofDays(7)).expired(points));
        }

        List<Long> ages = new ArrayList<>();
        LongStream.range(0, 10).forEach(recent -> ages.add(5 * recent));
        LongStream.rangeClosed(1, 24).forEach(hour -> ages.add(60 * hour));
        LongStream.rangeClosed(2, 7).forEach(day -> ages.add(24 * 60 * day));
        assertThat(points.stream().map(point -> last - point.number()))
                .containsExactlyElementsOf(ages);
    }

    @Test
    void theNewestPointStaysWhateverTheClocksSaid() {
        List<Name> points = List.of(new Name("c", 2, 0), new Name("c", 1, 1_000 * MINUTE));

        assertThat(new PointRetention(Duration.ofSeconds(1)).expired(points)).isEmpty();
    }
}
