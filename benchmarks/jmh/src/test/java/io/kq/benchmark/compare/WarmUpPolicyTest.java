package io.kq.benchmark.compare;

import static io.kq.benchmark.compare.report.Row.Unit.MILLISECONDS;
import static io.kq.benchmark.compare.report.Row.Unit.PER_SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.benchmark.compare.report.Contender;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WarmUpPolicyTest {

    private static final List<Double> QUIET = List.of(0.0, 0.0, 0.0);

    @Test
    void warmUpEndsAfterTwoRoundsWithoutGain() {
        assertThat(WarmUpPolicy.isWarm(List.of(100.0, 100.0), PER_SECOND, QUIET)).isFalse();
        assertThat(WarmUpPolicy.isWarm(List.of(100.0, 110.0, 90.0), PER_SECOND, QUIET)).isFalse();
        assertThat(WarmUpPolicy.isWarm(List.of(100.0, 102.0, 90.0), PER_SECOND, QUIET)).isTrue();
        assertThat(WarmUpPolicy.isWarm(List.of(100.0, 102.0, 90.0), MILLISECONDS, QUIET)).isFalse();
    }

    @Test
    void warmUpContinuesWhileTheCompilersAreBusy() {
        List<Double> flat = List.of(100.0, 100.0, 100.0, 100.0);

        assertThat(WarmUpPolicy.isWarm(flat, PER_SECOND, List.of(5.0, 5.0, 5.0, 30.0))).isFalse();
        assertThat(WarmUpPolicy.isWarm(flat, PER_SECOND, List.of(5.0, 30.0, 5.0, 5.0))).isFalse();
        assertThat(WarmUpPolicy.isWarm(flat, PER_SECOND, List.of(30.0, 5.0, 5.0, 5.0))).isTrue();
    }

    @Test
    void aProductMayWarmUpBeyondItsShare() {
        Options options = new Options(List.of("--warm-up-max", "90"));
        Duration share = Duration.ofSeconds(5);

        assertThat(WarmUpPolicy.limit(Contender.REFERENCE, share, options)).hasSeconds(90);
        assertThat(WarmUpPolicy.limit(Contender.KQ, share, options)).hasSeconds(90);
        assertThat(WarmUpPolicy.limit(Contender.KQ_CLIENT, share, options)).hasSeconds(5);
    }

    @Test
    void warmUpsShareTheTimeThatMeasuredRoundsLeave() {
        // Two contenders, five rounds, and six seconds for each: 60 s per workload.
        Workload light = Workload.of("light", round -> Map.of());
        List<Workload> both = List.of(light.warmUpWeight(3), light);
        Options defaults = new Options(List.of());

        assertThat(WarmUpPolicy.allowance(both, Duration.ofSeconds(160), defaults)).hasSeconds(30);
        assertThat(WarmUpPolicy.allowance(both, Duration.ofSeconds(60), defaults)).isZero();
    }
}
