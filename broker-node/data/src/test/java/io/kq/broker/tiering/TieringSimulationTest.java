package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.kq.broker.tiering.TierWorld.Bug;
import io.kq.runtime.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Uploads, fencing and deletion under faults. {@code -Dkq.seed=N} repeats a seed. */
class TieringSimulationTest {

    @BeforeAll
    static void silenceRetries() {
        ((Logger) LoggerFactory.getLogger(Backoff.class)).setLevel(Level.OFF);
    }

    private static TierWorld run(long seed, Bug bug) {
        TierWorld world = new TierWorld(seed, bug);
        for (int i = 0; i < 600; i++) {
            world.event();
        }
        world.finish();
        return world;
    }

    @Test
    void losesNoRecordAndLeavesNoOrphan() {
        long first = Long.getLong("kq.seed", 0);
        int count =
                Long.getLong("kq.seed") == null
                        ? Integer.getInteger("kq.tiering.seeds", Seeds.count(150))
                        : 1;
        int restarts = 0;
        for (long seed = first; seed < first + count; seed++) {
            try {
                restarts += run(seed, Bug.NONE).restartCount;
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("again with -Dkq.seed=" + seed + ": " + e, e);
            }
        }
        assertThat(count == 1 || restarts > 0).as("a leader restarts at the tier's end").isTrue();
    }

    @Test
    void uploadsNothingWhileCopyingIsDisabled() {
        TierWorld world = new TierWorld(0, Bug.NONE);
        assertThat(world.appendWith("remote.log.copy.disable", "false", 3)).isEqualTo(3);
        assertThat(world.appendWith("remote.log.copy.disable", "true", 10)).isEqualTo(3);
        assertThat(world.appendWith("remote.log.copy.disable", "false", 0)).isEqualTo(13);
    }

    @Test
    void uploadsResumeOnceTheRecordsOfALostManifestAreDeleted() throws Exception {
        TierWorld world = new TierWorld(0, Bug.NONE);
        world.appendWith("remote.log.copy.disable", "false", 3);

        world.giveUpALostManifest();

        assertThat(world.appendWith("remote.log.copy.disable", "false", 2)).isEqualTo(5);
        world.finish();
    }

    @Test
    void aLeaderRebuildsALostManifestAndItsPages() {
        TierWorld world = new TierWorld(0, Bug.NONE);
        world.appendWith("remote.log.copy.disable", "false", 19);
        List<String> objects =
                world.store.keys().stream().filter(key -> key.endsWith(".batches")).toList();

        world.lose(key -> key.endsWith(".manifest") || key.endsWith(".page"));

        assertThat(world.appendWith("remote.log.copy.disable", "false", 1)).isEqualTo(20);
        assertThat(world.store.keys()).containsAll(objects);
        world.finish();
    }

    @ParameterizedTest
    @EnumSource(value = Bug.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void findsAPlantedBug(Bug bug) {
        assertThatThrownBy(() -> LongStream.range(0, 300).forEach(seed -> run(seed, bug)))
                .isInstanceOf(AssertionError.class);
    }
}
