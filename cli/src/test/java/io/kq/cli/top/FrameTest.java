package io.kq.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.Quorum;
import io.kq.client.admin.TrafficCounts;
import io.kq.client.admin.TrafficCounts.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FrameTest {

    private static final long SECOND = 1_000_000_000L;

    /** Two nodes, the second one down; what went through the first one until then. */
    private static Sample sample(long second, long uptimeMillis, Map<String, Traffic> topics) {
        Traffic total = topics.values().stream().reduce(Traffic.NONE, Traffic::plus);
        return new Sample(
                second * SECOND,
                1_795_335_609_407L,
                new ClusterDescription(
                        "c", 0, 1, List.of(node(0, true), node(1, false)), quorum(), topics.size()),
                List.of(new TrafficCounts(0, uptimeMillis, total, topics)),
                Map.of("billing", new Sample.Group("Stable", 2, OptionalLong.of(100 * second))),
                0);
    }

    private static Quorum quorum() {
        return new Quorum(0, 1, 1, List.of());
    }

    private static BrokerDescription node(int id, boolean up) {
        return new BrokerDescription(
                id, "kq-" + id + ":9092", "", up, false, 0, "", 3, 3, 0, 0, List.of());
    }

    private static Traffic in(long records) {
        return new Traffic(records, records * 1024, 0, 0);
    }

    @Test
    void ratesAreWhatWentThroughByTheClockOfEachNode() {
        Frame frame =
                Frame.between(
                        sample(10, 5_000, Map.of("a", in(100))),
                        sample(13, 7_000, Map.of("a", in(300), "new", in(50))));
        assertThat(frame.total()).isEqualTo(new Rates(125, 128_000, 0, 0));
        assertThat(frame.topics())
                .contains(new Frame.Topic("a", new Rates(100, 102_400, 0, 0)))
                .contains(new Frame.Topic("new", new Rates(25, 25_600, 0, 0)));
        assertThat(frame.groups().get(0).growth()).isEqualTo(100);
        assertThat(frame.nodes().get(1).rates()).as("it does not answer").isEmpty();
    }

    @Test
    void aNodeThatWasStartedAnewHasNoRatesYet() {
        Frame frame =
                Frame.between(
                        sample(10, 5_000, Map.of("a", in(100))),
                        sample(12, 1_000, Map.of("a", in(3))));
        assertThat(frame.nodes().get(0).rates()).isEmpty();
        assertThat(frame.total()).isEqualTo(Rates.NONE);
    }

    /** Its partitions' leaders are gone: 0 would say that all is read. */
    @Test
    void anUnknownLagIsNoNumber() {
        Frame.Group group = new Frame.Group("billing", "Stable", 1, OptionalLong.empty(), 0);
        Frame frame = new Frame(0, "c", true, Rates.NONE, List.of(), List.of(), List.of(group), 0);
        assertThat(String.join("\n", new FrameText(80, 24, Order.IN, false).lines(frame)))
                .containsPattern("billing .* Stable +1 +- +0");
    }

    @Test
    void aSmallScreenIsFilledAndNotMore() {
        Map<String, Traffic> before = new TreeMap<>();
        Map<String, Traffic> after = new TreeMap<>();
        for (int i = 0; i < 50; i++) {
            String name = "topic-" + i + "-" + "x".repeat(i);
            before.put(name, in(0));
            after.put(name, in(i * 1000L));
        }
        Frame frame = Frame.between(sample(10, 5_000, before), sample(12, 7_000, after));
        for (int rows : new int[] {12, 24, 60}) {
            for (boolean color : new boolean[] {true, false}) {
                List<String> lines = new FrameText(80, rows, Order.IN, color).lines(frame);
                assertThat(lines).hasSizeLessThanOrEqualTo(rows);
                assertThat(lines)
                        .allSatisfy(line ->
                                assertThat(line.replaceAll("\u001b\\[\\d+m", "").length())
                                        .isLessThanOrEqualTo(80));
                assertThat(lines).anyMatch(line -> line.endsWith(" more"));
            }
        }
    }

    @Test
    void topicsStandInTheOrderThatWasAskedFor() {
        Frame frame =
                Frame.between(
                        sample(10, 5_000, Map.of()),
                        sample(
                                12,
                                7_000,
                                Map.of(
                                        "a",
                                        new Traffic(1, 1, 9, 9),
                                        "b",
                                        new Traffic(5, 5, 1, 1))));
        assertThat(names(frame, Order.IN)).containsExactly("b", "a");
        assertThat(names(frame, Order.OUT)).containsExactly("a", "b");
        assertThat(names(frame, Order.NAME)).containsExactly("a", "b");
    }

    private static List<String> names(Frame frame, Order order) {
        List<String> names = new ArrayList<>();
        frame.topics().stream().sorted(order.topics()).forEach(topic -> names.add(topic.name()));
        return names;
    }

    @Test
    void numbersAreShort() {
        assertThat(List.of(0.0, 3.46, 9.96, 999.4, 999.6, 12_345.0, 999_960.0, 2.5e9))
                .extracting(FrameText::count)
                .containsExactly("0", "3.5", "10", "999", "1.0k", "12.3k", "1.0M", "2.5G");
    }
}
