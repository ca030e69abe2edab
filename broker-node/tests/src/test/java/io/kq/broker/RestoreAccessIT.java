package io.kq.broker;

import static io.kq.broker.GuardedNode.ROOT;
import static io.kq.broker.GuardedNode.allows;
import static io.kq.protocol.acl.AclOperation.ALL;
import static io.kq.protocol.acl.AclOperation.ALTER;
import static io.kq.protocol.acl.ResourceType.CLUSTER;
import static io.kq.protocol.acl.ResourceType.CLUSTER_NAME;
import static io.kq.protocol.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.v1.CopyTopicRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.RestoreTopicRequest;
import io.kq.v1.TopicCopyServiceGrpc;
import io.kq.v1.TopicServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rights on a name do not reach its former topics, and a restore opens them to nobody. */
@Tag("slow")
class RestoreAccessIT {
    @TempDir Path directory;

    @Test
    void everyKindOfRestoreNeedsAlterOnTheCluster() throws IOException {
        try (GuardedNode node = withDeletedEvents("allow.everyone.if.no.acl.found=false")) {
            node.add(List.of(allows("b", ALL, TOPIC, "events"), allows("b", ALL, TOPIC, "old")));

            for (String newName : List.of("", "old")) {
                assertThatThrownBy(() -> restore(node, "b", newName))
                        .hasMessageContainingAll("PERMISSION_DENIED", "cluster");
                assertThatThrownBy(() -> copy(node, "b", newName))
                        .hasMessageContainingAll("PERMISSION_DENIED", "cluster");
            }

            node.add(List.of(allows("b", ALTER, CLUSTER, CLUSTER_NAME)));
            restore(node, "b", "old");
        }
    }

    @Test
    void aNameWithoutAclsDoesNotOpenTheRecordsToEveryone() throws IOException {
        try (GuardedNode node =
                withDeletedEvents(
                        "allow.everyone.if.no.acl.found=true",
                        "authorization.restore.restricted=false")) {
            node.add(
                    List.of(
                            allows("a", ALL, TOPIC, "events"),
                            allows("admin", ALL, CLUSTER, CLUSTER_NAME)));

            assertThatThrownBy(() -> restore(node, ROOT, "old"))
                    .hasMessageContaining("Every client could read");
            assertThatThrownBy(() -> copy(node, ROOT, "old"))
                    .hasMessageContaining("Every client could read");

            node.add(List.of(allows("a", ALL, TOPIC, "old")));
            restore(node, "a", "old");
        }
    }

    private GuardedNode withDeletedEvents(String... settings) throws IOException {
        String store = Files.createDirectory(directory.resolve("store")).toUri().toString();
        GuardedNode node =
                new GuardedNode(
                        directory,
                        Stream.concat(Stream.of("remote.storage.url=" + store), Stream.of(settings))
                                .toArray(String[]::new));
        var topics = TopicServiceGrpc.newBlockingStub(node.as(ROOT));
        var unusedCreation =
                topics.createTopic(
                        CreateTopicRequest.newBuilder()
                                .setName("events")
                                .putConfigs("remote.storage.enable", "true")
                                .build());
        var unusedDeletion =
                topics.deleteTopic(DeleteTopicRequest.newBuilder().setName("events").build());
        return node;
    }

    private static void restore(GuardedNode node, String user, String newName) {
        var request = RestoreTopicRequest.newBuilder().setName("events").setNewName(newName);
        assertThat(TopicServiceGrpc.newBlockingStub(node.as(user)).restoreTopic(request.build()))
                .matches(response -> !response.getTopicId().isEmpty());
    }

    private static void copy(GuardedNode node, String user, String newName) {
        var request = CopyTopicRequest.newBuilder().setName("events").setNewName(newName);
        var _ = TopicCopyServiceGrpc.newBlockingStub(node.as(user)).copyTopic(request.build());
    }
}
