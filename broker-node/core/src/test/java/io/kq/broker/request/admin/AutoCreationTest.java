package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AutoCreationTest {

    private final ScriptedNode node = new ScriptedNode();
    private final TestPolicy policy = new TestPolicy(node.clock());

    private CompletableFuture<Map<String, RejectedException>> create(String user, String... names) {
        return node.admin.catalog().createMissing(policy.context(user), List.of(names), true);
    }

    private static ErrorCode code(Map<String, RejectedException> errors, String topic) {
        return Objects.requireNonNull(errors.get(topic), "the topic has no error").code();
    }

    private static List<String> requested(ScriptedNode.Call call) {
        return ((ControllerRequest.NewTopics) call.request())
                .byRequestId().values().stream().map(CreateTopic::name).toList();
    }

    /** Has the controller create what the call asks for, led by node 0. */
    private void succeed(ScriptedNode.Call call) {
        List<Outcome<CreationSummary>> outcomes = new ArrayList<>();
        for (String name : requested(call)) {
            outcomes.add(
                    Outcome.of(
                            new CreationSummary(
                                    node.metadata.topic(name, Map.of(), 0),
                                    true,
                                    1,
                                    1,
                                    List.of())));
        }
        call.response().complete(new Applied<>(outcomes, node.image().index()));
    }

    @Test
    void concurrentLookupsShareOneCreationAndOneAuditEntry() {
        CompletableFuture<Map<String, RejectedException>> first = create(TestPolicy.ROOT, "a");
        CompletableFuture<Map<String, RejectedException>> second = create(TestPolicy.ROOT, "a");
        assertThat(second).isNotDone();

        succeed(node.calls.get(0));

        assertThat(node.calls).hasSize(1);
        assertThat(first).isCompletedWithValue(Map.of());
        assertThat(second).isCompletedWithValue(Map.of());
        assertThat(policy.auditLines()).singleElement().asString().contains("topic:a");
    }

    @Test
    void lookupWaitsUntilTheLeaderServesAndOtherBrokersKnowTheTopic() {
        node.starting.add(new TopicPartition("a", 0));
        CompletableFuture<Boolean> other = new CompletableFuture<>();
        node.confirmations.put(ScriptedNode.CONTROLLER, other);
        node.responder(this::succeed);

        CompletableFuture<Map<String, RejectedException>> lookup = create(TestPolicy.ROOT, "a");
        other.complete(true);
        node.pass(Duration.ofMillis(100));
        assertThat(lookup).isNotDone();

        node.starting.clear();
        node.pass(Duration.ofMillis(10));
        assertThat(lookup).isCompletedWithValue(Map.of());
    }

    @Test
    void slowLeaderOrUnreachableBrokerDoesNotFailTheLookup() {
        node.starting.add(new TopicPartition("a", 0));
        node.confirmations.put(
                ScriptedNode.CONTROLLER,
                failedFuture(new RejectedException(ErrorCode.UNREACHABLE, "down")));
        node.responder(this::succeed);

        CompletableFuture<Map<String, RejectedException>> lookup = create(TestPolicy.ROOT, "a");
        node.pass(Duration.ofSeconds(3));

        assertThat(lookup).isCompletedWithValue(Map.of());
    }

    @Test
    void withoutAControllerTheErrorIsRetriableAndTheNextLookupTriesAgain() {
        node.responder(call ->
                call.response()
                        .completeExceptionally(
                                new RejectedException(ErrorCode.QUORUM_LOST, "no majority")));
        CompletableFuture<Map<String, RejectedException>> lookup = create(TestPolicy.ROOT, "a");
        node.pass(Duration.ofSeconds(3));
        assertThat(code(lookup.getNow(Map.of()), "a")).isEqualTo(ErrorCode.NO_LEADER);

        node.responder(this::succeed);
        assertThat(create(TestPolicy.ROOT, "a")).isCompletedWithValue(Map.of());
        assertThat(node.image().topic("a")).isPresent();
    }

    @Test
    void creationNeedsBothDescribeAndCreate() {
        node.responder(this::succeed);
        policy.allow("ann", AclOperation.DESCRIBE, Resource.topic("described"))
                .allow("ann", AclOperation.CREATE, Resource.topic("hidden"))
                .allow("ann", AclOperation.DESCRIBE, Resource.topic("both"))
                .allow("ann", AclOperation.CREATE, Resource.topic("both"));

        Map<String, RejectedException> errors = create("ann", "described", "hidden", "both").join();

        assertThat(errors).containsOnlyKeys("described");
        assertThat(code(errors, "described")).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(node.image().topics()).containsOnlyKeys("both");
    }

    @Test
    void deniedCallerDoesNotJoinAnotherCallersCreation() {
        policy.allow("ann", AclOperation.DESCRIBE, Resource.topic("a"));
        assertThat(create(TestPolicy.ROOT, "a")).isNotDone();

        assertThat(code(create("ann", "a").getNow(Map.of()), "a"))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void existingInvalidAndReservedNamesAreNotSubmitted() {
        node.metadata.topic("there", Map.of(), 0);

        assertThat(create(TestPolicy.ROOT, "there", "no spaces", "", "__transaction_state"))
                .isCompletedWithValue(Map.of());
        assertThat(node.calls).isEmpty();
    }

    @Test
    void autoCreationCanBeDisabledAtRuntime() {
        node.settings.set(Map.of("auto.create.topics.enable", "false"), Map.of());

        assertThat(create(TestPolicy.ROOT, "a")).isCompletedWithValue(Map.of());
        assertThat(node.calls).isEmpty();
    }

    @Test
    void topicsBeyondOneBatchAreLeftToTheNextLookup() {
        String[] names =
                IntStream.rangeClosed(0, TopicCreator.TOPICS_MAX)
                        .mapToObj(i -> "t" + i)
                        .toArray(String[]::new);
        RejectedException full = new RejectedException(ErrorCode.LIMIT_EXCEEDED, "full");
        node.responder(call ->
                call.response()
                        .complete(
                                new Applied<>(
                                        Collections.nCopies(
                                                requested(call).size(), Outcome.failed(full)),
                                        0)));

        Map<String, RejectedException> errors = create(TestPolicy.ROOT, names).join();

        assertThat(requested(node.calls.get(0))).hasSize(TopicCreator.TOPICS_MAX);
        assertThat(errors.get("t0")).isSameAs(full);
        assertThat(code(errors, "t" + TopicCreator.TOPICS_MAX)).isEqualTo(ErrorCode.NO_LEADER);
    }
}
