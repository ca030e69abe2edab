package io.kq.protocol;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.runtime.RandomSource;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Compares positions with plain bit sets. */
class SharePositionTest {
    private static final int OFFSETS = 60;

    private final RandomSource random = RandomSource.seeded(1);

    private BitSet randomBits() {
        BitSet bits = new BitSet();
        int density = random.nextInt(11);
        for (int i = 0; i < OFFSETS; i++) {
            bits.set(i, random.nextInt(10) < density);
        }
        return bits;
    }

    private static SharePosition position(BitSet bits) {
        OffsetRanges.Builder ranges = new OffsetRanges.Builder();
        bits.stream().forEach(offset -> ranges.add(offset, offset + 1L));
        return new SharePosition(0, ranges.build());
    }

    @Test
    void behavesAsASetOfFinishedOffsets() {
        for (int round = 0; round < 2_000; round++) {
            BitSet bits = randomBits();
            SharePosition position = position(bits);
            int offset = random.nextInt(OFFSETS);

            assertThat(position.startOffset()).isEqualTo(bits.nextClearBit(0));
            assertThat(position.endOffset()).isEqualTo(bits.length());
            assertThat(position.isFinished(offset)).isEqualTo(bits.get(offset));
            assertThat(position.before(offset)).isEqualTo(position(bits.get(0, offset)));
            assertThat(position.finished().count(offset, OFFSETS))
                    .isEqualTo(
                            bits.get(Math.max(offset, bits.nextClearBit(0)), OFFSETS)
                                    .cardinality());

            BitSet other = randomBits();
            bits.and(other);
            assertThat(position.intersection(position(other))).isEqualTo(position(bits));
        }
    }

    @Test
    void survivesABackupFile() {
        TopicIdPartition id = new TopicIdPartition(new UUID(1, 2), 0);
        for (int round = 0; round < 200; round++) {
            var group =
                    ClusterBackup.Group.share(
                            "q", Map.of(id, ClusterBackup.ShareOffset.of(position(randomBits()))));
            var backup =
                    new ClusterBackup("c", 1, ClusterBackup.Rules.NONE, List.of(), List.of(group));

            assertThat(BackupText.parse(BackupText.of(backup))).isEqualTo(backup);
        }
    }

    @Test
    void theLimitKeepsTheLongestRangesAndFinishesNothingElse() {
        for (int round = 0; round < 500; round++) {
            Map<String, SharePosition> all =
                    Map.of("a", position(randomBits()), "b", position(randomBits()));
            int limit = random.nextInt(30);

            Map<String, SharePosition> limited = SharePosition.limited(all, limit);

            assertThat(longestFirst(limited))
                    .isEqualTo(longestFirst(all).stream().limit(limit).toList());
            limited.forEach((key, kept) ->
                    assertThat(kept.intersection(requireNonNull(all.get(key)))).isEqualTo(kept));
        }
    }

    private static List<Long> longestFirst(Map<String, SharePosition> positions) {
        return positions.values().stream()
                .flatMap(one -> one.finished().lengths().boxed())
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    @Test
    void rejectsNumbersThatDescribeNoRanges() {
        for (List<Long> deltas :
                List.of(
                        List.of(1L),
                        List.of(-1L, 2L),
                        List.of(1L, 0L),
                        List.of(1L, Long.MAX_VALUE),
                        List.of(0L, 5L, Long.MAX_VALUE, 1L))) {
            assertThatThrownBy(() -> OffsetRanges.fromDeltas(deltas))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
