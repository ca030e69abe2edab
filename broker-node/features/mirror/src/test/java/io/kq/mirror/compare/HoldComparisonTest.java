package io.kq.mirror.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.share.HoldPolicy;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HoldComparisonTest {

    private static final String HOLDERS = "share.retention.holders";
    private static final String LENIENT = "origin=a@1,hold.ms=500";
    private static final String STRICT = LENIENT + ",strict=true";

    private static Optional<String> difference(
            Map<String, String> source, long millis, boolean strict) {
        return HoldComparison.difference(
                source, new HoldPolicy(millis, strict, Optional.empty(), false), () -> 0L);
    }

    @Test
    void aCopyThatIsLessStrictThanItsSourceDiffers() {
        assertThat(difference(Map.of(HOLDERS, STRICT), 500, false).orElseThrow())
                .startsWith("group.share.retention.strict.enable=false instead of true");
        assertThat(difference(Map.of(HOLDERS, STRICT), 500, true)).isEmpty();
        assertThat(difference(Map.of(HOLDERS, LENIENT), 500, false)).isEmpty();
    }

    @Test
    void aShorterHoldIsNamedFirst() {
        assertThat(difference(Map.of(HOLDERS, STRICT), -1, false).orElseThrow())
                .startsWith("group.share.retention.hold.ms=-1 instead of 500");
    }

    @Test
    void aSourceThatHasTurnedItsHoldOffAsksForNone() {
        assertThat(difference(Map.of(HOLDERS, STRICT, "share.retention.hold.ms", "-1"), -1, false))
                .isEmpty();
    }
}
