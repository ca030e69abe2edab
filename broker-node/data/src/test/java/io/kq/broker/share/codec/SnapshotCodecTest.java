package io.kq.broker.share.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.share.Losses;
import io.kq.broker.partition.core.share.Range;
import io.kq.broker.partition.core.share.ShareQueue;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.ShareStatus;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SnapshotCodecTest {

    private static final List<Range.State> STORED =
            List.of(
                    Range.State.AVAILABLE,
                    Range.State.ACQUIRED,
                    Range.State.WAITING,
                    Range.State.REJECTED,
                    Range.State.EXHAUSTED);

    private static ShareSnapshot snapshot(RandomSource random, int rangeCount, int lengthMax) {
        List<Range> ranges = new ArrayList<>();
        long end = random.nextLong() >>> (2 + random.nextInt(60));
        for (int i = 0; i < rangeCount; i++) {
            long start = end + (random.nextLong() >>> (24 + random.nextInt(40)));
            end = start + 1 + random.nextInt(lengthMax);
            Range.State state = STORED.get(random.nextInt(STORED.size()));
            String holder = state == Range.State.ACQUIRED ? "member-" + random.nextInt(3) : "";
            long due =
                    !holder.isEmpty()
                            ? random.nextInt(3)
                            : state == Range.State.WAITING ? random.nextLong() >>> 22 : 0;
            int deliveries = 1 + random.nextInt(25);
            int lost = random.nextInt(deliveries);
            Losses losses = new Losses(lost, random.nextInt(lost + 1));
            ranges.add(new Range(start, end, state, deliveries, 0, holder, due, losses));
        }
        ShareTotals totals = new ShareTotals(random.nextInt(1 << 30), 1, 2, 3, random.nextInt(9));
        Map<String, String> holders = new HashMap<>();
        ranges.forEach(one -> holders.put(one.holder(), "User:x".repeat(random.nextInt(3))));
        holders.remove("");
        return new ShareSnapshot(
                end + random.nextInt(3),
                random.nextInt(99),
                ranges,
                totals,
                0,
                0,
                false,
                holders,
                new ShareSnapshot.Skipped(random.nextInt(3), random.nextInt(2) == 0));
    }

    @Test
    void readsWhatItWrote() {
        for (int seed = 0; seed < Seeds.count(1_000); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            ShareSnapshot snapshot = snapshot(random, random.nextInt(20), 100);
            StateOwner owner = new StateOwner(random.nextLong(), seed, random.nextLong(), seed);
            StoredState read =
                    StateCodec.state(
                            StateCodec.bytes(
                                    new StoredState(owner, SnapshotCodec.bytes(snapshot))));
            assertThat(read.owner()).as("seed %d", seed).isEqualTo(owner);
            assertThat(SnapshotCodec.snapshot(read.snapshot()))
                    .as("seed %d", seed)
                    .isEqualTo(snapshot);
        }
    }

    /** Most of the ranges, so that two results have much in common. */
    private static ShareSnapshot part(ShareSnapshot all, RandomSource random) {
        List<Range> ranges = all.ranges().stream().filter(one -> random.nextInt(8) > 0).toList();
        Map<String, String> holders = new HashMap<>();
        ranges.forEach(one -> holders.put(one.holder(), random.nextInt(20) == 0 ? "" : "User:x"));
        holders.remove("");
        return new ShareSnapshot(
                all.endOffset(), 1, ranges, all.totals(), 0, 0, false, holders, all.skipped());
    }

    @Test
    void aDeltaAndTheStoredBaseGiveTheSnapshotAlsoAfterFailedWrites() {
        for (int seed = 0; seed < Seeds.count(200); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            ShareSnapshot all = snapshot(random, 8 + random.nextInt(20), 100);
            DeltaEncoder encoder = new DeltaEncoder();
            byte[] base = new byte[0];
            for (int i = 0; i < 30; i++) {
                ShareSnapshot next = part(all, random);
                StoredState write = encoder.encode(StateOwner.NONE, next, Map.of());
                boolean arrives = random.nextInt(3) > 0;
                if (arrives) {
                    base = write.pages().getOrDefault(StoredState.BASE_PAGE, base);
                    assertThat(SnapshotCodec.snapshot(write.withBase(base).snapshot()))
                            .as("seed %d", seed)
                            .isEqualTo(next);
                }
                if (arrives && random.nextInt(3) > 0) {
                    encoder.onStored();
                }
            }
            StoredState drained =
                    encoder.encode(StateOwner.NONE, ShareSnapshot.startingAt(9, 1), Map.of());
            assertThat(drained.pages().getOrDefault(StoredState.BASE_PAGE, base)).isEmpty();
        }
    }

    private static byte[] deltaWithBase(RandomSource random) {
        ShareSnapshot all = snapshot(random, 12, 100);
        DeltaEncoder encoder = new DeltaEncoder();
        var _ = encoder.encode(StateOwner.NONE, part(all, random), Map.of());
        StoredState write = encoder.encode(StateOwner.NONE, part(all, random), Map.of());
        return write.withBase(write.pages().getOrDefault(StoredState.BASE_PAGE, new byte[0]))
                .snapshot();
    }

    @Test
    void changedBytesAreRejectedOrSatisfyTheInvariants() {
        int rejected = 0;
        for (int seed = 0; seed < Seeds.count(10_000); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            byte[] bytes =
                    seed % 3 == 0
                            ? deltaWithBase(random)
                            : SnapshotCodec.bytes(snapshot(random, random.nextInt(6), 100));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            byte[] changed =
                    seed % 4 == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
            try {
                ShareStatus status =
                        new ShareQueue(SnapshotCodec.snapshot(changed), random).status();
                assertThat(status.startOffset())
                        .as("seed %d", seed)
                        .isBetween(0L, status.endOffset());
            } catch (RejectedException e) {
                assertThat(e.code()).as("seed %d", seed).isEqualTo(ErrorCode.STORAGE_FAULT);
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }

    @Test
    void theLargestSnapshotIsBelowOneMebibyte() {
        ShareSnapshot largest = snapshot(RandomSource.seeded(1), ShareQueue.UNFINISHED_MAX, 1);
        assertThat(SnapshotCodec.bytes(largest).length).isLessThan(1 << 20);
    }

    @Test
    void theStoredFormatStaysReadable() {
        String stored = "080a10031a05020301042a22020805";
        ShareSnapshot snapshot =
                new ShareSnapshot(
                        10,
                        3,
                        List.of(new Range(2, 5, Range.State.WAITING, 4, 0, "", 42)),
                        new ShareTotals(5, 0, 0, 0, 0));
        assertThat(SnapshotCodec.snapshot(HexFormat.of().parseHex(stored))).isEqualTo(snapshot);
        assertThat(SnapshotCodec.bytes(ShareSnapshot.startingAt(0, 0))).isNotEmpty();
    }
}
