package io.kq.broker.request.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.TestPolicy;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.MetadataOperation.ResumeBroker;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the operations send to a controller that is ahead of this node, or that rejects items. */
class AdminOperationsTest {

    private final ScriptedNode node = new ScriptedNode();
    private final TestPolicy policy = new TestPolicy(node.clock());
    private final RequestContext root = policy.context(TestPolicy.ROOT);

    @Test
    void deletionByIdHasTheControllerCheckTheId() {
        UUID id = node.metadata.topic("t", Map.of(), 0);

        assertThat(node.admin.topics().delete(root, new UUID(1, 1), id)).isNotDone();

        assertThat(((ControllerRequest.TopicDeletion) node.calls.get(0).request()).operation())
                .isEqualTo(new DeleteTopic("t", Optional.of(id), false));
    }

    @Test
    void aPageOfReassignmentsVisitsOnlyTheTopicsFromItsStartToItsEnd() {
        for (String topic : List.of("a", "b", "c", "d")) {
            node.metadata.topic(topic, Map.of(), 0, 0, 0);
            node.metadata.reassign(topic, 0, 0, 1);
            node.metadata.reassign(topic, 2, 0, 1);
        }
        List<String> visited = new ArrayList<>();

        List<PartitionRef> page =
                node.admin
                        .partitions()
                        .reassignments(root, Optional.of(new TopicPartition("b", 1)), visited::add)
                        .limit(2)
                        .toList();

        assertThat(page)
                .map(ref -> ref.topic().name() + "-" + ref.index())
                .containsExactly("b-2", "c-0");
        assertThat(visited).containsExactly("b", "c");
    }

    @Test
    void listEditStartsFromTheControllersValue() {
        UUID id = node.metadata.topic("t", Map.of(), 0);
        List<ConfigEdit> edits =
                List.of(new ConfigEdit("cleanup.policy", ConfigEdit.Kind.APPEND, "compact"));

        assertThat(
                        node.admin
                                .configs()
                                .alter(
                                        root,
                                        id,
                                        new ConfigResource(ConfigResource.Type.TOPIC, "t"),
                                        edits,
                                        false))
                .isNotDone();
        node.calls
                .get(0)
                .response()
                .complete(
                        new TopicImage(
                                id, "t", List.of(), Map.of("cleanup.policy", "compact"), false, 0));

        assertThat(node.calls.get(1).operation())
                .as("this node's stale value is `delete`, which would expire records")
                .isEqualTo(
                        new AlterTopicConfigs(
                                "t", Map.of("cleanup.policy", Optional.of("compact")), false));
    }

    @Test
    void valueOfAnUnknownConfigIsNotAudited() {
        node.responder(call -> call.response().complete(new Applied<>(0, 0)));
        List<ConfigEdit> edits =
                List.of(
                        ConfigEdit.set("logging.level", "debug"),
                        ConfigEdit.set("listener.name.client.ssl.key.password", "hunter2"));
        ConfigResource brokers = new ConfigResource(ConfigResource.Type.BROKER, "");

        assertThat(node.admin.configs().alter(root, new UUID(1, 1), brokers, edits, false))
                .isCompletedExceptionally();

        assertThat(policy.auditLines())
                .singleElement()
                .asString()
                .contains("debug", "ssl.key.password")
                .doesNotContain("hunter2");
    }

    @Test
    void changeCompletesOnlyWhenThisNodeHasIt() {
        long next = node.image().index() + 1;
        node.responder(call -> call.response().complete(new Applied<>(0, next)));

        CompletableFuture<Applied<Integer>> change =
                node.admin.changes().submit(root, new UUID(1, 1), new ResumeBroker(0));
        assertThat(change).isNotDone();
        node.metadata.topic("any", Map.of(), 0);

        assertThat(change).isCompletedWithValue(new Applied<>(0, next));
    }

    @Test
    void invalidReassignmentsFailAloneAndEachValidOneIsAppliedOnce() {
        List<Reassignment> applied = new ArrayList<>();
        node.responder(call -> {
            List<Reassignment> batch = ((AlterReplicas) call.operation()).reassignments();
            if (batch.stream().anyMatch(one -> one.partition().partition() % 7 == 0)) {
                call.response()
                        .completeExceptionally(
                                new RejectedException(
                                        ErrorCode.INVALID_REPLICA_ASSIGNMENT, "invalid"));
            } else {
                applied.addAll(batch);
                call.response().complete(new Applied<>(batch.size(), 0));
            }
        });
        List<Reassignment> all = reassignments(30);

        List<Outcome<TopicPartition>> outcomes =
                node.admin.partitions().reassignEach(root, all, false).join();

        assertThat(IntStream.range(0, 30).filter(i -> outcomes.get(i).error().isPresent()))
                .containsExactly(0, 7, 14, 21, 28);
        assertThat(applied)
                .isEqualTo(
                        all.stream().filter(one -> one.partition().partition() % 7 != 0).toList());
        assertThat(policy.auditLines()).hasSize(1);
    }

    @Test
    void reassignmentWithAnUnknownOutcomeIsNotSplitAndRepeated() {
        node.responder(call ->
                call.response()
                        .completeExceptionally(
                                new RejectedException(ErrorCode.DEADLINE_EXCEEDED, "slow")
                                        .indefinite()));

        List<Outcome<TopicPartition>> outcomes =
                node.admin.partitions().reassignEach(root, reassignments(4), false).join();

        assertThat(node.calls).hasSize(1);
        assertThat(outcomes).hasSize(4).allMatch(outcome -> outcome.error().isPresent());
    }

    private static List<Reassignment> reassignments(int count) {
        return IntStream.range(0, count)
                .mapToObj(
                        i -> new Reassignment(new TopicPartition("t", i), Optional.of(List.of(1))))
                .toList();
    }
}
