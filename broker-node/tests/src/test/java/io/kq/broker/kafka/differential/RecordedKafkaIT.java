package io.kq.broker.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares kq with a sample of Kafka's recorded responses. After a script or the list of known
 * differences has changed, run {@code system-tests/differential.sh --record}.
 */
@Tag("smoke")
class RecordedKafkaIT {

    @Test
    void kqRespondsLikeTheRecordedKafka(@TempDir Path directory) throws IOException {
        Map<Long, List<Step>> kafka = Recording.read(Recording.SAMPLE);

        Comparison comparison =
                new Comparison(kafka, Brokers.run(Brokers::kq, directory, kafka.keySet()));

        assertThat(comparison.unlisted())
                .as("unlisted differences; see target/differential")
                .isEmpty();
        assertThat(comparison.unusedEntries())
                .as("unused entries")
                .allMatch(KnownDifference::needsExpiry);
    }
}
