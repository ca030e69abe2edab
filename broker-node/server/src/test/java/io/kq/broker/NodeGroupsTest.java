package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.Settings;
import io.kq.metadata.heartbeat.MemberTiming;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The heartbeat intervals of KIP-848 members. */
class NodeGroupsTest {

    private static List<Integer> intervals(
            boolean intervalIsTimeout, Map<String, String> configs, String... overrides) {
        Settings settings =
                ConfigSources.ofNode().read(Optional.empty(), Map.of(), List.of(overrides));
        MemberTiming timing = NodeGroups.timing(configs, settings, intervalIsTimeout);
        return List.of(timing.intervalMillisMin(), timing.intervalMillisMax());
    }

    @Test
    void clientWithItsOwnTimeoutPollsQuicklyAfterAChange() {
        assertThat(intervals(false, Map.of())).containsExactly(100, 1_000);
    }

    @Test
    void intervalThatServesAsATimeoutIsConstantAndAsLongAsKafkas() {
        assertThat(intervals(true, Map.of())).containsExactly(5_000, 5_000);
        assertThat(intervals(true, Map.of("consumer.session.timeout.ms", "6000")))
                .containsExactly(2_000, 2_000);
    }

    @Test
    void configuredIntervalAppliesToEveryClient() {
        assertThat(intervals(true, Map.of("consumer.heartbeat.interval.ms", "700")))
                .containsExactly(700, 700);
        assertThat(intervals(true, Map.of(), "group.consumer.heartbeat.interval.ms=1000"))
                .containsExactly(1_000, 1_000);
    }
}
