package io.kq.system.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplicaComparisonTest {
    private static final String PARTITION = "{kind: partition, partition: 0, logStartOffset: 0}";
    private static final String BATCH = "{kind: batch, baseOffset: 0, lastOffset: 0, position: 0}";
    private static final String RECORD = "{kind: record, offset: 0, value: a}";
    private static final String MARKER =
            "{kind: batch, baseOffset: 1, lastOffset: 1, position: 70, marker: commit}";

    private static List<JsonObject> dump(String... lines) {
        return Stream.concat(Stream.of(PARTITION), Stream.of(lines))
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }

    private static Verdict against(String... lines) {
        ReplicaComparison comparison = new ReplicaComparison();
        comparison.compare(
                new TopicPartition("ledger", 0),
                2,
                Map.of(0, dump(BATCH, RECORD, MARKER), 1, dump(lines)));
        return comparison.verdict();
    }

    @Test
    void acceptsAReplicaThatStartsLaterInAnotherSegment() {
        assertThat(against(MARKER.replace("70", "0")).exitCode()).isZero();
    }

    @Test
    void findsAnotherMarkerAnotherValueAndAMissingEnd() {
        assertThat(against(BATCH, RECORD, MARKER.replace("commit", "abort")).broken())
                .containsOnlyKeys("R7");
        assertThat(against(BATCH, RECORD.replace(": a", ": b"), MARKER).broken())
                .containsOnlyKeys("R7");
        assertThat(against(BATCH, RECORD).broken()).containsOnlyKeys("R7");
        assertThat(against().broken()).containsOnlyKeys("R7");
    }

    @Test
    void findsDamage() {
        assertThat(against(BATCH, RECORD, MARKER, "{kind: defect, inTail: false}").broken())
                .containsOnlyKeys("S3");
    }
}
