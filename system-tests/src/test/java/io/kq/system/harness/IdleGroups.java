package io.kq.system.harness;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.group.GroupOffset;
import io.kq.protocol.TopicPartition;
import java.util.HashMap;
import java.util.Map;

/** Groups without members, which put committed offsets into every coordination shard. */
public final class IdleGroups {
    /** Enough for each of the four default shards to have some. */
    private static final int COUNT = 16;

    private IdleGroups() {}

    /** Commits an offset of the workload's topic for each group. */
    public static void commit(ClusterUnderLoad load) {
        for (int i = 0; i < COUNT; i++) {
            String group = "idle-" + i;
            Map<TopicPartition, GroupOffset> offsets =
                    Map.of(partition(load, i), GroupOffset.of(0));
            eventually(
                    group + " commits",
                    TIMEOUT,
                    () -> {
                        load.admin().setGroupOffsets(group, offsets, false).get();
                        return true;
                    });
        }
    }

    /** Each shard still has its offsets, and accepts new commits. */
    public static void assertKept(ClusterUnderLoad load) {
        for (int i = 0; i < COUNT; i++) {
            String group = "idle-" + i;
            Map<TopicPartition, Long> offsets = new HashMap<>();
            eventually(
                    "the coordinator describes " + group,
                    TIMEOUT,
                    () -> {
                        offsets.putAll(load.admin().describeGroup(group).get().committed());
                        return true;
                    });
            assertThat(offsets).as(group).isEqualTo(Map.of(partition(load, i), 0L));
        }
        commit(load);
    }

    private static TopicPartition partition(ClusterUnderLoad load, int group) {
        return new TopicPartition(load.plan().topic(), group % load.plan().partitions());
    }
}
