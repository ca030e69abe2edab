package io.kq.metadata.balance;

import io.kq.metadata.record.PartitionMove;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks moves against the latest reports, since disks fill while a plan is carried out. Pure. */
public final class DiskGuard {

    private DiskGuard() {}

    /** The candidates whose targets have room for them and for all copies in progress. */
    public static List<PartitionMove> admit(
            List<PartitionMove> candidates,
            List<PartitionMove> inProgress,
            ClusterUsage usage,
            BalanceConfig config) {
        Map<Integer, Long> room = new HashMap<>();
        usage.brokers()
                .forEach((id, broker) -> room.put(id, broker.roomBytes(config.diskPercentMax())));
        inProgress.forEach(move -> reserve(move, room));
        List<PartitionMove> admitted = new ArrayList<>();
        for (PartitionMove move : candidates) {
            if (move.targets().stream()
                    .allMatch(id -> room.getOrDefault(id, -1L) >= move.partitionBytes())) {
                reserve(move, room);
                admitted.add(move);
            }
        }
        return admitted;
    }

    /** Whether a target of the move has reported a nearly full disk. */
    public static boolean endangers(PartitionMove move, ClusterUsage usage, BalanceConfig config) {
        return move.targets().stream()
                .flatMap(id -> Stream.ofNullable(usage.brokers().get(id)))
                .anyMatch(broker -> broker.roomBytes(config.diskPercentCritical()) < 0);
    }

    private static void reserve(PartitionMove move, Map<Integer, Long> room) {
        move.targets()
                .forEach(id ->
                        room.computeIfPresent(id, (key, bytes) -> bytes - move.partitionBytes()));
    }
}
