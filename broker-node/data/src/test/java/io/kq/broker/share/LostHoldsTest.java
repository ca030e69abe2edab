package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.DiskHistory;
import io.kq.broker.partition.files.SeenMetadataFile;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostHoldsTest implements DiskHistory {
    private static final String FORMER = "origin=t@1,hold.ms=9,group=b,skipped=0:7,strict=true";

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private SeenMetadataFile file;
    private UUID topicId;
    private LostHolds holds;
    private boolean controllerDown;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        metadata.broker(1, 2001, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_6);
        topicId = metadata.topic("jobs", Map.of(), 1);
        file = new SeenMetadataFile(directory, "restored");
        file.writeLostHolds(Map.of(topicId, FORMER));
        holds = new LostHolds(this, metadata::image, this::configure, Runnable::run);
    }

    @Override
    public Map<UUID, String> readLostHolds() {
        try {
            return SeenMetadataFile.readLostHolds(List.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void deleteLostHolds() {
        file.deleteLostHolds();
    }

    @Test
    void addsToTheGroupsAndSkipsOfTheBackup() {
        store("origin=t@1,hold.ms=5,group=a,released=0:2@0,skipped=1:3");

        holds.cleanUp();

        assertThat(stored())
                .isEqualTo(
                        "origin=lost,hold.ms=9,group=a,group=b,skipped=0:7/1:3,strict=true,"
                                + "copied=true");
    }

    @Test
    void keepsItsFileUntilTwoRoundsHaveFoundTheHold() {
        controllerDown = true;
        rounds(3);
        assertThat(readLostHolds()).containsValue(FORMER);

        controllerDown = false;
        rounds(2);
        store(ownOrigin() + ",hold.ms=5,group=a");
        rounds(2);
        assertThat(stored()).contains("group=a,group=b");
        assertThat(readLostHolds()).containsValue(FORMER);

        rounds(1);
        assertThat(readLostHolds()).isEmpty();
    }

    @Test
    void anotherClusterIgnoresTheFile(@TempDir Path other) throws IOException {
        new SeenMetadataFile(other, "restored").writeLostHolds(Map.of(topicId, FORMER));

        var ofAnother = List.of(new SeenMetadataFile(other, "original"));
        assertThat(SeenMetadataFile.readLostHolds(ofAnother)).isEmpty();
    }

    @Test
    void aDamagedFileIsAnErrorUnlessAnotherDirectoryHasACopy(@TempDir Path other)
            throws IOException {
        Files.writeString(other.resolve("seen-metadata.former"), "kq-seen");
        SeenMetadataFile damaged = new SeenMetadataFile(other, "restored");
        List<SeenMetadataFile> node = List.of(damaged, file);
        assertThat(SeenMetadataFile.readLostHolds(node)).containsValue(FORMER);

        file.deleteLostHolds();

        assertThatIOException().isThrownBy(() -> SeenMetadataFile.readLostHolds(node));
    }

    /** The deletion of a group of the backup stores one too. */
    @Test
    void aReleaseFromBeforeTheHoldWasRecordedGivesNothingUp() {
        store(ownOrigin() + ",hold.ms=9,released=0:8@0");

        rounds(1);

        assertThat(stored()).contains("origin=lost", "group=b").doesNotContain("released");
    }

    @Test
    void doesNotUndoALaterRelease() {
        rounds(1);
        String released = ownOrigin() + ",hold.ms=9,released=0:8@0";
        store(released);

        rounds(2);

        assertThat(stored()).isEqualTo(released);
        assertThat(readLostHolds()).isEmpty();
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            holds.cleanUp();
        }
    }

    private CompletableFuture<?> configure(AlterTopicConfigs change) {
        if (controllerDown) {
            return failedFuture(new RejectedException(ErrorCode.NOT_READY, "No controller."));
        }
        change.changes().values().forEach(value -> store(value.orElseThrow()));
        return completedFuture(null);
    }

    private void store(String value) {
        metadata.apply(
                new TopicConfigChanged(topicId, "share.retention.holders", Optional.of(value)));
    }

    private String stored() {
        return HoldPolicy.storedText(topic());
    }

    private String ownOrigin() {
        return "origin=" + HoldPolicy.origin(topic(), metadata.image());
    }

    private TopicImage topic() {
        return metadata.image().topic(topicId).orElseThrow();
    }
}
