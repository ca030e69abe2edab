package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.Eventually;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.ConfigChange;
import io.kq.v1.ConfigResource;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.DescribeConfigsRequest;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.HealthFinding;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The settings whose defaults apply to new clusters only, on a running node of a new cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoreSettingsIT {

    private static final int PARTITIONS = 20;

    private static final ConfigResource BROKER =
            ConfigResource.newBuilder()
                    .setType(ConfigResourceType.CONFIG_RESOURCE_TYPE_BROKER)
                    .setName("0")
                    .build();

    private InJvmNode node;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = InJvmNode.start(directory, "coordination.shards=1");
    }

    @AfterAll
    void stop() {
        node.close();
        assertThat(node.faults()).isEmpty();
    }

    @Test
    void evictionIsOnUntilItIsSwitchedOff() {
        assertThat(valueOf("offsets.eviction.enable")).isEqualTo("true");

        set(ConfigChange.newBuilder().setName("offsets.eviction.enable").setValue("false"));

        assertThat(valueOf("offsets.eviction.enable")).isEqualTo("false");
    }

    @Test
    void aFullSharedHeapRejectsNewOffsetsAndIsReportedUntilItIsRaised() {
        var _ =
                TopicServiceGrpc.newBlockingStub(node.channel())
                        .createTopic(
                                CreateTopicRequest.newBuilder()
                                        .setName("t")
                                        .setPartitionCount(PARTITIONS)
                                        .build());
        Eventually.eventually("the shard has a leader", () -> findings().isEmpty());
        set(ConfigChange.newBuilder().setName("max.store.bytes").setValue("1MiB"));

        assertThatThrownBy(
                        () -> {
                            for (int group = 0; group < 1_000; group++) {
                                commit("g" + group);
                            }
                        })
                .hasMessageContaining("have reached their limit");
        commit("g0");
        assertThat(findings()).containsExactly("store_full");

        set(ConfigChange.newBuilder().setName("max.store.bytes"));
        commit("new");
        assertThat(findings()).isEmpty();
    }

    private void commit(String group) {
        CommitOffsetsRequest.Builder request = CommitOffsetsRequest.newBuilder().setGroup(group);
        for (int i = 0; i < PARTITIONS; i++) {
            request.addOffsets(
                    GroupOffset.newBuilder()
                            .setTopic("t")
                            .setPartition(i)
                            .setMetadata("x".repeat(4_000)));
        }
        var _ = GroupServiceGrpc.newBlockingStub(node.channel()).commitOffsets(request.build());
    }

    private List<String> findings() {
        return ClusterServiceGrpc.newBlockingStub(node.channel())
                .getHealth(GetHealthRequest.getDefaultInstance())
                .getFindingsList()
                .stream()
                .map(HealthFinding::getCode)
                .filter(code -> code.startsWith("store") || code.startsWith("shard"))
                .toList();
    }

    private void set(ConfigChange.Builder change) {
        var _ =
                ConfigServiceGrpc.newBlockingStub(node.channel())
                        .alterConfigs(
                                AlterConfigsRequest.newBuilder()
                                        .setResource(BROKER)
                                        .addChanges(change)
                                        .build());
    }

    private String valueOf(String setting) {
        return ConfigServiceGrpc.newBlockingStub(node.channel())
                .describeConfigs(
                        DescribeConfigsRequest.newBuilder()
                                .setResource(BROKER)
                                .addNames(setting)
                                .build())
                .getEntries(0)
                .getValue();
    }
}
