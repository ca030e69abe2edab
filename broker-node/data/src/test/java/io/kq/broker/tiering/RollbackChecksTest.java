package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RollbackChecksTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new UUID(1, 2), 0);
    private static final TierPointer POINTER = TierPointer.initial(7, 0);

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final ManualClock clock = new ManualClock();
    private final RollbackChecks checks = create();

    private RollbackChecks create() {
        Duration any = Duration.ofSeconds(1);
        TierServices services =
                new TierServices(
                        Optional.of(store),
                        () -> ImageRecords.restore(List.of(new ClusterCreated("c", 1, 1, 0)), 1, 1),
                        commit -> new CompletableFuture<>(),
                        new TieringConfig(any, any, any),
                        RandomSource.seeded(1));
        return new RollbackChecks(services, new StoreOwnership(services), Runnable::run, clock);
    }

    private void setDown(boolean down) {
        store.faults((request, key) -> down ? Fault.FAIL : Fault.NONE);
    }

    @Test
    void aBriefFailureDoesNotHideLaterUploads() throws IOException {
        String name = new TierKeys.Attempt(2, 0, 1).manifestName();
        store.put(TierKeys.of(PARTITION, POINTER).manifest(name), ObjectContent.of(new byte[1]));
        setDown(true);
        CompletableFuture<Boolean> result = checks.begin(PARTITION, POINTER);
        clock.advance(Duration.ofSeconds(4));
        checks.tick();
        assertThat(result).isNotDone();

        setDown(false);
        checks.tick();

        assertThat(result)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining(name);
    }

    /** A restore would continue from it, so the writes that follow must stay marked. */
    @Test
    void anObjectWithoutAManifestLeavesTheStartUnconfirmed() throws IOException {
        String name = new TierKeys.Attempt(1, 0, 1).objectName(0);
        String key = TierKeys.of(PARTITION, POINTER).logPrefix() + name;
        store.put(key, ObjectContent.of(new byte[1]));

        assertThat(checks.begin(PARTITION, POINTER)).isCompletedWithValue(false);
    }

    @Test
    void aStoreThatRespondsOnlyNowAndThenDelaysAnElectionByFifteenSeconds() {
        setDown(true);
        CompletableFuture<Boolean> result = checks.begin(PARTITION, POINTER);

        for (int second = 0; second < 15; second++) {
            assertThat(result).isNotDone();
            setDown(false);
            assertThat(checks.begin(PARTITION, POINTER)).isCompletedWithValue(true);
            setDown(true);
            clock.advance(Duration.ofSeconds(1));
            checks.tick();
        }

        assertThat(result).isCompletedWithValue(false);
    }

    @Test
    void anOutageDelaysAnElectionByFiveSeconds() {
        setDown(true);
        CompletableFuture<Boolean> result = checks.begin(PARTITION, POINTER);

        clock.advance(Duration.ofSeconds(5));
        checks.tick();

        assertThat(result).isCompletedWithValue(false);
    }
}
