package io.kq.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Summaries of a large cluster are short, and listings are complete. */
class LargeClusterTest {

    private final FakeCluster cluster = new FakeCluster();

    private String out(String line) {
        return CommandRun.against(cluster).run(line).out();
    }

    private void addBrokers() {
        IntStream.range(1, 500).forEach(id -> cluster.addBroker(id, id != 444));
    }

    @Test
    void statusShowsTheBrokersThatNeedAttentionAndHowToSeeTheRest() {
        addBrokers();

        List<String> lines = out("cluster status").lines().toList();

        assertThat(lines)
                .hasSizeLessThan(40)
                .contains("... and 470 more brokers; 499 of 500 are up (-o wide lists all)");
        assertThat(lines.get(3)).startsWith("444 ");
        assertThat(out("cluster status -o wide").lines()).hasSizeGreaterThan(500);
        assertThat(out("cluster brokers -o name").lines()).hasSize(500);
    }

    @Test
    void doctorSaysWhatItSampled() {
        addBrokers();
        IntStream.range(0, 25).forEach(i -> cluster.addTopic("t" + i, 1_000));

        String report = out("doctor");

        assertThat(report)
                .contains(
                        "500 node(s), 25 topic(s)",
                        "sampled: addresses and clocks of 32 of 500 nodes; --full checks all",
                        "sampled: leaders and transactions of the first 20000 partitions");
        assertThat(out("doctor -o json")).contains("\"sampled\":[");
        assertThat(out("doctor --full")).doesNotContain("sampled", "not shown");
    }

    @Test
    void listingsThatSpanPagesAreComplete() {
        IntStream.range(0, 250).forEach(i -> cluster.addTopic("t" + i, 2));

        assertThat(out("topics --list").lines()).hasSize(250);
        assertThat(out("topics --describe").lines()).hasSize(750);
        assertThat(out("topics --describe --topic t.*")).isEqualTo(out("topics --describe"));
        assertThat(out("topics --list -o json"))
                .isEqualTo(
                        "{\"topics\":["
                                + String.join(",", out("topics --list -o jsonl").lines().toList())
                                + "]}\n");
    }
}
