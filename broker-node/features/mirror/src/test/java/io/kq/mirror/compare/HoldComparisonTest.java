package io.kq.mirror.compare;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.share.HoldPolicy;
import io.kq.mirror.source.SourceAdmin;
import io.kq.mirror.source.SourceGroup;
import io.kq.protocol.TopicPartition;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    void findsTheGroupsWithDelaysThatAMirrorLeavesOut() {
        SourceAdmin source = sourceWith(Map.of("copied", "0", "left", "500", "plain", "-1"));
        List<String> warnings = new ArrayList<>();

        assertThat(HoldComparison.leftOutHolders(source, "copied"::equals, warnings::add))
                .isEqualTo(Map.of("jobs", Set.of("left")));
        assertThat(HoldComparison.leftOutHolders(source, id -> true, warnings::add)).isEmpty();
        assertThat(warnings).isEmpty();
    }

    /** A source whose share groups all read the topic "jobs", with these delays. */
    private static SourceAdmin sourceWith(Map<String, String> delays) {
        var positions = Map.of(new TopicPartition("jobs", 0), new SourceGroup.Position(0, ""));
        InvocationHandler responses =
                (proxy, method, arguments) -> {
                    @SuppressWarnings("unchecked") // both methods take the selection first
                    Predicate<String> selected = (Predicate<String>) arguments[0];
                    Stream<String> ids = delays.keySet().stream().filter(selected);
                    return method.getName().equals("groups")
                            ? ids.map(id -> new SourceGroup(id, true, false, positions)).toList()
                            : ids.collect(
                                    toMap(id -> id, id -> delay(delays.getOrDefault(id, ""))));
                };
        return (SourceAdmin)
                Proxy.newProxyInstance(
                        SourceAdmin.class.getClassLoader(),
                        new Class<?>[] {SourceAdmin.class},
                        responses);
    }

    private static SourceAdmin.Configs delay(String millis) {
        return new SourceAdmin.Configs(Map.of("share.delivery.delay.ms", millis), Set.of());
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
