package io.kq.broker.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Usage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoreLogTest {

    private final StoreLog log = new StoreLog();

    private List<String> lines(Store store, long percent, Duration at) {
        return log.due(Map.of(store, new Usage(percent, 100)), at.toNanos());
    }

    @Test
    void aFullStoreIsLoggedWithItsEffectOnceAMinute() {
        assertThat(lines(Store.OFFSETS, 99, Duration.ZERO))
                .singleElement()
                .asString()
                .contains("reached their limit: groups cannot commit", "delete unused groups")
                .endsWith("store=offsets used=99 limit=100");
        assertThat(lines(Store.OFFSETS, 99, StoreLog.REJECTING_PAUSE.minusSeconds(1))).isEmpty();
        assertThat(lines(Store.OFFSETS, 99, StoreLog.REJECTING_PAUSE)).hasSize(1);
    }

    @Test
    void aStoreThatHoversAroundAThresholdIsLoggedOnceForEachLevel() {
        List<Integer> lineCounts =
                List.of(79, 80, 79, 80, 100, 90, 100).stream()
                        .map(percent -> lines(Store.CONNECTIONS, percent, Duration.ZERO).size())
                        .toList();

        assertThat(lineCounts).containsExactly(0, 1, 0, 0, 1, 0, 0);
    }

    @Test
    void aStoreThatMayStayFullIsLoggedHourly() {
        assertThat(lines(Store.PRODUCERS, 100, Duration.ZERO)).hasSize(1);
        assertThat(lines(Store.PRODUCERS, 100, StoreLog.REJECTING_PAUSE)).isEmpty();
        assertThat(lines(Store.PRODUCERS, 100, StoreLog.PAUSE)).hasSize(1);
    }
}
