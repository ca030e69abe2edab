package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy with its own retention, whose source keeps records that have expired here. */
@Tag("slow")
class KeptRecordsIT {

    private static final MirrorSelection KEEP_DELETED =
            new MirrorSelection(List.of(), List.of(), List.of(), List.of(), Set.of(), true, 0);

    @TempDir private Path directory;

    private KafkaCluster start(String name, String retentionInterval) throws Exception {
        return Operator.startNodes(
                directory.resolve(name),
                1,
                directory,
                "log.retention.check.interval.ms=" + retentionInterval,
                "remote.upload.interval=100ms",
                "remote.storage.url="
                        + Files.createDirectory(directory.resolve(name + "-bucket")).toUri());
    }

    private static long lastTiered(Side side, String topic) throws Exception {
        return side.admin()
                .listOffsets(Map.of(Side.first(topic), OffsetSpec.latestTiered()))
                .partitionResult(Side.first(topic))
                .get()
                .offset();
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void aCopyExpiresWhatTheSourceStillHasOnlyByARetentionThatIsSetHere(String tiered)
            throws Exception {
        try (KafkaCluster east = start("east", "1h");
                KafkaCluster west = start("west", "100ms");
                Side source = Side.of(east);
                Side target = Side.of(west);
                KqAdmin admin = Operator.connect(west)) {
            source.create("kept", Map.of("remote.storage.enable", tiered));
            source.create("shortened", Map.of("remote.storage.enable", tiered));
            source.write("kept", "a", "b");
            source.write("shortened", "a", "b");
            if (tiered.equals("true")) {
                // A tier's first retention check precedes its first upload.
                eventually("the source has uploaded", () -> lastTiered(source, "kept") == 1);
            }
            source.set(ConfigResource.Type.TOPIC, "kept", "retention.ms", "1");
            source.writeFile(directory, "dr");
            Operator operator = new Operator(admin, "dr");
            operator.create(KEEP_DELETED);
            operator.awaitEnd("kept", 2);
            operator.awaitEnd("shortened", 2);

            target.set(ConfigResource.Type.TOPIC, "shortened", "retention.ms", "1");
            eventually("retention has run", () -> target.values("shortened").isEmpty());
            assertThat(source.values("kept")).containsExactly("a", "b");
            assertThat(target.values("kept")).containsExactly("a", "b");

            target.set(ConfigResource.Type.TOPIC, "shortened", "retention.ms", "-1");
            assertThat(operator.verify())
                    .singleElement()
                    .asString()
                    .contains("shortened-0", "offsets 0 to 1", "--accept retention:shortened");

            source.deleteBefore("kept", 2);
            eventually("the copy expires them", () -> target.values("kept").isEmpty());

            operator.promote(false);
            MirrorTask promoted = operator.run(new MirrorCommand.Verify(List.of()));
            assertThat(promoted.summary()).doesNotContain("equals");
            assertThat(promoted.warnings()).anyMatch(line -> line.contains("offsets 0 to 1"));
        }
    }
}
