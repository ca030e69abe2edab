package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.PointWriter;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.restore.PointWorld.Bug;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.producer.ProducerTable;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Takes restore points of a {@link PointWorld} with the real writer, and restores each with the
 * real search and cut. {@code -Dkq.seed=N} repeats a seed, and {@code -Dkq.point.seeds=N} runs
 * more.
 */
class RestorePointSimulationTest {

    private static final int POINTS = 4;
    private static final int STEPS_MAX = 3_000;

    @Test
    void everyPointRestoresToAStateFromWhichApplicationsAreExact() throws Exception {
        long first = Long.getLong("kq.seed", 0);
        int count =
                Long.getLong("kq.seed") == null
                        ? Integer.getInteger("kq.point.seeds", Seeds.count(25))
                        : 1;
        for (long seed = first; seed < first + count; seed++) {
            try {
                run(seed, Bug.NONE);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dkq.seed=" + seed, e);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "COMMITS_IGNORE_THE_HOLD, exactly once",
        "HOLD_IGNORES_MARKERS_IN_FLIGHT, exactly once",
        "BROKEN_HOLD_COUNTS, exactly once",
        "GROUPS_NOT_READ_AGAIN, exactly once",
        "ENDS_BEFORE_GROUPS, skips no job",
        "CONNECTOR_OFFSETS_READ_LATE, skips no order",
        "CONNECTOR_OFFSETS_UNRECOGNIZED, skips no order",
        "ELECTION_UNNOTICED, history of the cut",
        "OLD_FOOTERS_DECIDE, remote reads agree"
    })
    void findsAPlantedBug(Bug bug, String check) {
        assertThatThrownBy(
                        () -> {
                            for (long seed = 0; seed < 25; seed++) {
                                run(seed, bug);
                            }
                        })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(check);
    }

    private static void run(long seed, Bug bug) throws Exception {
        RandomSource random = RandomSource.seeded(seed);
        PointWorld world = new PointWorld(random, bug);
        StoredPoints points = new StoredPoints(world.store);
        PointWriter writer =
                new PointWriter(
                        () -> true,
                        world,
                        points,
                        name -> Optional.empty(),
                        new PointWriter.Options(
                                Duration.ofMillis(100), Duration.ofDays(1), name -> false),
                        world.clock,
                        random);
        int count = 0;
        for (int step = 0; step < STEPS_MAX && count < POINTS; step++) {
            world.run();
            if (writer.step()) {
                count++;
                check(
                        world,
                        new StoredBackups(world.store).read(points.list().get(0).key()),
                        bug,
                        random);
            }
        }
        assertThat(count).as("points keep coming").isEqualTo(POINTS);
    }

    private static void check(PointWorld world, ClusterBackup point, Bug bug, RandomSource random)
            throws IOException {
        Map<ModelLog, List<Long>> restored = new HashMap<>();
        for (ModelLog log : world.logs) {
            world.run();
            MemoryObjectStore copy = new MemoryObjectStore();
            // Without its own manifest, a point needs a later one or a rebuild.
            world.store.keys().stream()
                    .filter(key ->
                            key.startsWith(TierKeys.prefixOf(log.keys.tier()))
                                    && (!key.endsWith(".manifest") || random.nextInt(4) > 0))
                    .forEach(key -> copy.overwrite(key, world.store.bytes(key)));
            restored.put(log, restore(log, point, copy, bug));
        }
        Function<ModelLog, List<Long>> of = log -> Objects.requireNonNull(restored.get(log));
        int orderCount = of.apply(world.orders).size();
        List<Long> billed = world.orders.committed(0, position(point, "billing"));
        List<Long> mailed = world.invoices.committed(0, position(point, "mailing"));
        assertThat(
                        List.of(
                                of.apply(world.invoices),
                                of.apply(world.changelog),
                                of.apply(world.letters)))
                .as("exactly once")
                .containsExactly(billed, billed, mailed);
        assertThat(billed.size())
                .as("exactly once, and only of restored input")
                .isBetween(mailed.size(), orderCount);
        assertThat(position(point, "workers"))
                .as("the queue skips no job")
                .isLessThanOrEqualTo(Math.min(orderCount, of.apply(world.jobs).size()));
        assertThat(of.apply(world.sourceOffsets))
                .as("the connector skips no order")
                .allMatch(offset -> offset <= orderCount);
        assertThat(of.apply(world.lossy)).as("the history of the cut").isEqualTo(world.lossyAtCut);
    }

    private static int position(ClusterBackup point, String id) {
        Group group =
                point.groups().stream().filter(one -> one.id().equals(id)).findAny().orElseThrow();
        return Math.toIntExact(
                group.shareOffsets()
                        .map(starts -> starts.values().iterator().next().offset())
                        .orElseGet(() -> group.offsets().values().iterator().next().offset()));
    }

    /**
     * The committed records, which a download takes from markers and a remote read from footers.
     */
    private static List<Long> restore(
            ModelLog log, ClusterBackup point, MemoryObjectStore store, Bug bug)
            throws IOException {
        Topic topic =
                point.topics().stream()
                        .filter(one -> one.name().equals(log.topic))
                        .findAny()
                        .orElseThrow();
        RecoveredTier tier =
                new TierSearch(
                                store,
                                log.keys,
                                topic,
                                Objects.requireNonNull(point.tiers().pointers().get(log.id())),
                                point)
                        .runTo(
                                Objects.requireNonNull(point.tiers().logEnds().get(log.id())),
                                BucketSurvey.Purpose.LIST,
                                RetentionPolicy.keepAll(),
                                0);
        assertThat(tier.damage()).isEmpty();
        tier.writeReplacement(store);
        StoredTier stored = new StoredTier(store, log.keys);
        List<ByteBuffer> batches = new ArrayList<>();
        List<Long> byFooters = new ArrayList<>();
        while (batches.size() < tier.pointer().endOffset()) {
            TierEntry object =
                    stored.manifest(tier.pointer()).objectAt(batches.size(), stored).orElseThrow();
            RecordCheck.run(store, log.keys.of(object), stored.footer(object));
            List<ByteBuffer> own =
                    BatchBytes.split(
                                    ByteBuffer.wrap(
                                            store.get(
                                                    log.keys.of(object),
                                                    0,
                                                    (int) object.sizeBytes())))
                            .stream()
                            .map(BatchBytes::toContiguous)
                            .toList();
            TierEntry deciding =
                    tier.replacement().orElseThrow().copies().stream()
                            .filter(copy ->
                                    bug == Bug.OLD_FOOTERS_DECIDE && copy.entry().equals(object))
                            .map(TierCut.Copy::source)
                            .findAny()
                            .orElse(object);
            byFooters.addAll(ModelLog.committed(own, stored.footer(deciding).aborted()));
            batches.addAll(own);
        }
        ProducerTable producers = new ProducerTable();
        batches.forEach(batch -> ModelLog.apply(batch, producers));
        assertThat(producers.openTransactions()).as("no transaction hangs").isEmpty();
        assertThat(byFooters)
                .as("remote reads agree with the markers")
                .isEqualTo(ModelLog.committed(batches, producers.aborts(0, batches.size())));
        return byFooters;
    }
}
