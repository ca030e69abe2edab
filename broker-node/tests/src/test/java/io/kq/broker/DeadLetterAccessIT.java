package io.kq.broker;

import static io.kq.protocol.acl.AclOperation.ALTER_CONFIGS;
import static io.kq.protocol.acl.AclOperation.READ;
import static io.kq.protocol.acl.AclOperation.WRITE;
import static io.kq.protocol.acl.ResourceType.GROUP;
import static io.kq.protocol.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.kq.protocol.DeadLetterHeaders;
import io.kq.protocol.acl.AclBinding;
import io.kq.runtime.Eventually;
import io.kq.v1.AcknowledgeRequest;
import io.kq.v1.AcknowledgeType;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.AlterShareOffsetsRequest;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.ListDeadLettersRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ReceiveRequest;
import io.kq.v1.Record;
import io.kq.v1.RedriveDeadLettersRequest;
import io.kq.v1.ShareGroupServiceGrpc;
import io.kq.v1.ShareGroupServiceGrpc.ShareGroupServiceBlockingStub;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node reads and writes dead letters with the caller's permissions, not with its own. */
@Tag("slow")
class DeadLetterAccessIT {

    private static final RedriveDeadLettersRequest REDRIVE =
            RedriveDeadLettersRequest.newBuilder().setGroup("workers").build();
    private static final ListDeadLettersRequest LIST =
            ListDeadLettersRequest.newBuilder().setGroup("workers").build();

    private static List<AclBinding> rights(String user) {
        return List.of(
                GuardedNode.allows(user, READ, GROUP, "workers"),
                GuardedNode.allows(user, READ, GROUP, "workers.redrive"),
                GuardedNode.allows(user, READ, TOPIC, "dlq.jobs"),
                GuardedNode.allows(user, READ, TOPIC, "jobs"),
                GuardedNode.allows(user, WRITE, TOPIC, "jobs"));
    }

    @Test
    void aRedriveNeedsEveryPermissionOfItsParts(@TempDir Path directory) {
        try (GuardedNode node = new GuardedNode(directory)) {
            addDeadLetter(node);
            for (int missing = 0; missing < rights("any").size(); missing++) {
                String user = "without" + missing;
                List<AclBinding> others = new ArrayList<>(rights(user));
                others.remove(missing);
                node.add(others);
                assertThatThrownBy(() -> stub(node, user).redriveDeadLetters(REDRIVE))
                        .as(user)
                        .hasMessageMatching("(?s).*(PERMISSION_DENIED|may not).*");
            }
            var hidden = stub(node, "without3").listDeadLetters(LIST).getDeadLetters(0);
            assertThat(hidden.hasOriginal()).isFalse();
            assertThat(hidden.getError().getReason()).isEqualTo("PERMISSION_DENIED");

            node.add(rights("operator"));
            var operator = stub(node, "operator");
            assertThat(operator.listDeadLetters(LIST).getDeadLetters(0).getOriginal().getValue())
                    .isEqualTo(ByteString.copyFromUtf8("job"));
            assertThat(operator.redriveDeadLetters(REDRIVE).getSentCount()).isOne();
            assertThat(operator.redriveDeadLetters(REDRIVE).getSentCount()).isZero();
        }
    }

    @Test
    void aForgedLetterReachesNoOtherTopic(@TempDir Path directory) {
        try (GuardedNode node = new GuardedNode(directory)) {
            addDeadLetter(node);
            node.createTopic("payments");
            produce(
                    node.as(GuardedNode.ROOT),
                    "dlq.jobs",
                    letterOf("payments").setValue(ByteString.copyFromUtf8("forged")));
            var root = stub(node, GuardedNode.ROOT);
            var one = REDRIVE.toBuilder().setMaxRecords(1).setSkipFailed(true).build();

            assertThat(root.redriveDeadLetters(one).getSentCount()).isOne();
            assertThat(root.redriveDeadLetters(one).getSkippedList())
                    .singleElement()
                    .asString()
                    .contains("does not consume");
        }
    }

    @Test
    void namingADeadLetterTopicNeedsWriteOnItAndReadOnWhatIsCopied(@TempDir Path directory) {
        try (GuardedNode node = new GuardedNode(directory)) {
            node.add(List.of(GuardedNode.allows("worker", ALTER_CONFIGS, GROUP, "workers")));
            assertThatThrownBy(() -> nameTopic(node.as("worker"), "dlq.jobs"))
                    .hasMessageContainingAll("PERMISSION_DENIED", "dlq.jobs");

            node.add(List.of(GuardedNode.allows("worker", WRITE, TOPIC, "dlq.jobs")));
            nameTopic(node.as("worker"), "dlq.jobs");

            addDeadLetter(node);
            node.add(List.of(GuardedNode.allows("worker", WRITE, TOPIC, "dlq.mine")));
            assertThatThrownBy(() -> nameTopic(node.as("worker"), "dlq.mine"))
                    .hasMessageContaining("PERMISSION_DENIED")
                    .hasMessageNotContaining("jobs");
            node.add(List.of(GuardedNode.allows("worker", READ, TOPIC, "jobs")));
            nameTopic(node.as("worker"), "dlq.mine");
        }
    }

    @Test
    void aTopicThatTheGroupGainsLaterIsCopiedOnlyIfTheSameUserMayReadIt(@TempDir Path directory) {
        try (GuardedNode node =
                new GuardedNode(
                        directory, "errors.deadletterqueue.auto.create.topics.enable=true")) {
            node.add(
                    List.of(
                            GuardedNode.allows("worker", ALTER_CONFIGS, GROUP, "workers"),
                            GuardedNode.allows("worker", WRITE, TOPIC, "dlq.jobs"),
                            GuardedNode.allows("worker", READ, TOPIC, "shared")));
            node.add(rights("reader"));
            nameTopic(node.as("worker"), "dlq.jobs");

            rejectOneJob(node, "secret");
            rejectOneJob(node, "shared");

            // This user can read neither source, and so sees only copies.
            var reader = stub(node, "reader");
            Eventually.eventually(
                    "both letters", () -> reader.listDeadLetters(LIST).getDeadLettersCount() == 2);
            assertThat(reader.listDeadLetters(LIST).getDeadLettersList())
                    .map(letter -> letter.getOriginal().getValue().toStringUtf8())
                    .containsExactlyInAnyOrder("", "shared");

            nameTopic(node.as(GuardedNode.ROOT), "dlq.jobs");
            rejectOneJob(node, "third");
            Eventually.eventually(
                    "a copy for the new author",
                    () ->
                            reader.listDeadLetters(LIST).getDeadLettersList().stream()
                                    .anyMatch(letter ->
                                            letter.getOriginal()
                                                    .getValue()
                                                    .toStringUtf8()
                                                    .equals("third")));
        }
    }

    private static void rejectOneJob(GuardedNode node, String topic) {
        var root = stub(node, GuardedNode.ROOT);
        node.createTopic(topic);
        produce(
                node.as(GuardedNode.ROOT),
                topic,
                Record.newBuilder().setValue(ByteString.copyFromUtf8(topic)));
        var start = AlterShareOffsetsRequest.newBuilder().setGroup("workers");
        start.addOffsetsBuilder().setTopic(topic);
        Eventually.eventually(
                "the start offset", () -> root.alterShareOffsets(start.build()).isInitialized());
        var receive =
                ReceiveRequest.newBuilder()
                        .setGroup("workers")
                        .setMemberId("m")
                        .addTopics(topic)
                        .setMaxRecords(1)
                        .setMaxWaitMs(500)
                        .build();
        Eventually.eventually("the job", () -> root.receive(receive).getDeliveriesCount() == 1);
        var reject =
                AcknowledgeRequest.newBuilder()
                        .setGroup("workers")
                        .setMemberId("m")
                        .setTopic(topic);
        reject.addAcknowledgementsBuilder().setType(AcknowledgeType.ACKNOWLEDGE_TYPE_REJECT);
        var _ = root.acknowledge(reject.build());
    }

    private static ShareGroupServiceBlockingStub stub(GuardedNode node, String user) {
        return ShareGroupServiceGrpc.newBlockingStub(node.as(user));
    }

    private static void addDeadLetter(GuardedNode node) {
        Channel root = node.as(GuardedNode.ROOT);
        node.createTopic("jobs");
        node.createTopic("dlq.jobs");
        produce(root, "jobs", Record.newBuilder().setValue(ByteString.copyFromUtf8("job")));
        produce(root, "dlq.jobs", letterOf("jobs"));
        nameTopic(root, "dlq.jobs");
        AlterShareOffsetsRequest.Builder creation =
                AlterShareOffsetsRequest.newBuilder().setGroup("workers");
        creation.addOffsetsBuilder().setTopic("jobs");
        var stub = stub(node, GuardedNode.ROOT);
        Eventually.eventually(
                "the group and its dead letter",
                () -> {
                    var unusedResponse = stub.alterShareOffsets(creation.build());
                    return stub.listDeadLetters(LIST).getDeadLettersCount() == 1;
                });
    }

    private static void produce(Channel root, String topic, Record.Builder record) {
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        request.addBatchesBuilder().setTopic(topic).getPlainBuilder().addRecords(record);
        Eventually.eventually(
                "a record in " + topic,
                () ->
                        !LogServiceGrpc.newBlockingStub(root)
                                .produceOnce(request.build())
                                .getResults(0)
                                .hasError());
    }

    private static Record.Builder letterOf(String source) {
        Record.Builder letter = Record.newBuilder();
        Map.of(
                        DeadLetterHeaders.GROUP, "workers",
                        DeadLetterHeaders.TOPIC, source,
                        DeadLetterHeaders.PARTITION, "0",
                        DeadLetterHeaders.OFFSET, "0")
                .forEach((key, value) ->
                        letter.addHeadersBuilder()
                                .setKey(key)
                                .setValue(ByteString.copyFromUtf8(value)));
        return letter;
    }

    private static void nameTopic(Channel user, String topic) {
        AlterConfigsRequest.Builder configs = AlterConfigsRequest.newBuilder();
        configs.getResourceBuilder()
                .setType(ConfigResourceType.CONFIG_RESOURCE_TYPE_GROUP)
                .setName("workers");
        configs.addChangesBuilder().setName("errors.deadletterqueue.topic.name").setValue(topic);
        var _ = ConfigServiceGrpc.newBlockingStub(user).alterConfigs(configs.build());
    }
}
