package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.MetadataRecord.TopicDeleted;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class DisplacedScanTest {

    private static final PartitionState LEADERLESS =
            new PartitionState(List.of(1), List.of(1), List.of(), -1, 0, 0);

    @Test
    void aPassFindsEveryMatchOnceInBoundedSteps() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            MetadataImage image = leaderless(random.ints(5, 1, 6_000).toArray());
            int divisor = 1 + random.nextInt(9);
            int limit = 200 + random.nextInt(6_000);
            Predicate<PartitionRef> matches = ref -> ref.index() % divisor == 0;
            DisplacedScan scan = new DisplacedScan();
            List<TopicIdPartition> found = new ArrayList<>();
            do {
                AtomicInteger visits = new AtomicInteger();
                List<PartitionRef> step =
                        scan.step(
                                image,
                                ref -> visits.incrementAndGet() > 0 && matches.test(ref),
                                limit);
                assertThat(visits).hasValueBetween(1, DisplacedScan.VISITS_PER_STEP_MAX);
                assertThat(step.size()).isLessThanOrEqualTo(limit);
                step.forEach(ref -> found.add(ref.id()));
            } while (scan.isMidPass());
            assertThat(found)
                    .as("seed %d", seed)
                    .isEqualTo(
                            image.displacedPartitions()
                                    .filter(matches)
                                    .map(PartitionRef::id)
                                    .toList());
        }
    }

    @Test
    void continuesWithTheNextTopicWhenItsOwnIsDeleted() {
        MetadataImage image = leaderless(10, 10);
        DisplacedScan scan = new DisplacedScan();
        assertThat(scan.step(image, ref -> true, 4)).hasSize(4);

        MetadataImage later = Images.with(image, new TopicDeleted(new UUID(0, 0)));

        assertThat(scan.step(later, ref -> true, 100)).hasSize(10);
        assertThat(scan.isMidPass()).isFalse();
    }

    @Test
    void aKeyKeepsItsTimeOnlyWhileEveryPassFindsIt() {
        FirstSeen<String> seen = new FirstSeen<>();
        seen.note("always", 1);
        seen.note("with a gap", 1);
        seen.endPass();
        assertThat(seen.note("always", 2)).isEqualTo(1);
        seen.endPass();
        assertThat(seen.note("always", 3)).isEqualTo(1);
        assertThat(seen.note("with a gap", 3)).isEqualTo(3);
    }

    private static MetadataImage leaderless(int... partitionCounts) {
        MetadataImage image = Images.withBrokers();
        for (int i = 0; i < partitionCounts.length; i++) {
            List<PartitionState> partitions = Collections.nCopies(partitionCounts[i], LEADERLESS);
            image =
                    Images.with(
                            image,
                            new TopicCreated(
                                    new UUID(0, i), "t" + i, partitions, Map.of(), false, 0));
        }
        return image;
    }
}
