package io.kq.broker.request.share;

import static io.kq.broker.partition.core.share.AcknowledgeType.ACCEPT;
import static io.kq.broker.partition.core.share.AcknowledgeType.RELEASE;
import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.share.ShareReport;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a queue without workers reports of its scheduled records. */
class ScheduledRecordsTest {

    private static final long HOUR = 3_600_000;

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final long now = Clock.system().epochMillis();
    private LoneShareNode node;
    private TopicIdPartition jobs;

    @BeforeEach
    void start(@TempDir Path directory) {
        metadata.broker(1, 2001, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_4);
        jobs = new TopicIdPartition(metadata.topic("jobs", Map.of(), 1), 0);
        metadata.groupConfig("workers", "share.delivery.delay.ms", "0");
        node = new LoneShareNode(directory, metadata, Map.of(jobs, new ShareStart(1, 0)));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** Ten hours old, in one compressed batch. */
    private void produce(int count, long deliverAt) {
        List<BatchRecord.Header> headers =
                List.of(
                        new BatchRecord.Header(
                                DeliveryTime.HEADER, DeliveryTime.format(deliverAt)));
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        for (int i = 0; i < count; i++) {
            batch.append(now - 10 * HOUR, null, new byte[1], headers);
        }
        new StateLog(node.leader("jobs"), Clock.system())
                .append(batch.build(CompressionCodec.GZIP))
                .join();
    }

    private ShareReport report() {
        node.shares.describe("workers", Set.of(jobs)).join();
        return node.shares.reports().get(0);
    }

    @Test
    void scheduledRecordsAreNotBacklogAndAgeFromTheirDeliveryTime() {
        produce(10_000, now + HOUR);
        eventually("all are read", () -> report().backlog().deferred().scheduled() == 10_000);
        assertThat(report().backlog().backlog()).isZero();
        assertThat(report().backlog().waiting()).isZero();
        assertThat(report().oldestAge()).isZero();

        produce(1, now - 2 * HOUR);
        eventually("the age of the due record", () -> report().oldestAge().toHours() == 2);
        assertThat(report().backlog().backlog()).isOne();
    }

    @Test
    void aRetryDelayNeedsAReleaseAndHasALimit() {
        assertThatThrownBy(() ->
                        node.shares.requireValidDelay(new Acknowledgement(0, 0, ACCEPT, 0, 1)))
                .hasMessageContaining("Only a release");
        assertThatThrownBy(() ->
                        node.shares.requireValidDelay(
                                new Acknowledgement(0, 0, RELEASE, 0, 25 * HOUR)))
                .hasMessageContaining("group.share.max.release.backoff.ms=86400000");
    }

    @Test
    void onlyDecimalMillisecondsUpToTheYear9999AreATime() {
        RandomSource random = RandomSource.seeded(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] value = new byte[random.nextInt(24)];
            for (int at = 0; at < value.length; at++) {
                value[at] =
                        (byte)
                                (random.nextInt(20) == 0
                                        ? random.nextInt(256)
                                        : '0' + random.nextInt(10));
            }
            String text = new String(value, ISO_8859_1);
            boolean valid =
                    text.matches("0*[0-9]{1,15}")
                            && !text.matches("0*[1-9][0-9]{9}")
                            && Long.parseLong(text) <= DeliveryTime.MILLIS_MAX;
            assertThat(DeliveryTime.parse(value))
                    .as(text)
                    .isEqualTo(valid ? Long.parseLong(text) : DeliveryTime.MALFORMED);
        }
    }
}
