package io.kq.broker.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.admin.ControllerRequest;
import io.kq.broker.request.admin.ScriptedNode.Call;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import io.kq.kafka.shaded.common.message.CreatePartitionsResponseData;
import io.kq.kafka.shaded.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.image.TopicImage;
import io.kq.runtime.Eventually;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The partitions of a dry run count towards no capacity, so the handler must bound their cost. */
class CreatePartitionsHandlerTest {

    private final ScriptedApis apis = new ScriptedApis();

    /** Creates topics of one partition, and asks what growing them would do. */
    private CreatePartitionsRequestData dryRun(int topicCount, int partitionCount) {
        CreatePartitionsRequestData request =
                new CreatePartitionsRequestData().setValidateOnly(true);
        for (int i = 0; i < topicCount; i++) {
            apis.node.metadata.topic("t" + i, Map.of(), 0);
            request.topics()
                    .add(
                            new CreatePartitionsTopic()
                                    .setName("t" + i)
                                    .setCount(partitionCount)
                                    .setAssignments(null));
        }
        return request;
    }

    private static String topicOf(Call call) {
        return ((ControllerRequest.NewPartitions) call.request()).operation().name();
    }

    private static TopicImage respond(Call call) {
        TopicImage plan =
                new TopicImage(new UUID(0, 1), topicOf(call), List.of(), Map.of(), false, 0);
        call.response().complete(plan);
        return plan;
    }

    @Test
    void doesNotKeepPlansWhileOtherTopicsAreInProgress() {
        List<WeakReference<TopicImage>> plans = new CopyOnWriteArrayList<>();
        CompletableFuture<Call> last = new CompletableFuture<>();
        apis.node.responder(call -> {
            if (topicOf(call).equals("t149")) {
                last.complete(call);
            } else {
                plans.add(new WeakReference<>(respond(call)));
            }
        });
        CreatePartitionsRequestData request = dryRun(150, 2);
        var reply = apis.driver(TestPolicy.ROOT, request).start(request, 3);
        Eventually.eventually("the last topic is in progress", last::isDone);
        apis.node.calls.clear();

        Eventually.eventually(
                "the finished plans are collected",
                () -> {
                    System.gc();
                    return plans.stream().allMatch(plan -> plan.refersTo(null));
                });

        assertThat(plans).hasSize(149);
        assertThat(reply).isNotDone();
        respond(last.join());
        Eventually.eventually("the reply", reply::isDone);
    }

    @Test
    void plansABoundedNumberOfPartitions() {
        apis.node.responder(CreatePartitionsHandlerTest::respond);

        List<CreatePartitionsTopicResult> results =
                apis.call(dryRun(500, 5_001), CreatePartitionsResponseData.class).results();

        assertThat(apis.node.calls.size()).isEqualTo(20);
        assertThat(results.subList(0, 20))
                .allMatch(result -> result.errorCode() == Errors.NONE.code());
        assertThat(results.subList(20, 500))
                .allSatisfy(result -> {
                    assertThat(result.errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
                    assertThat(result.errorMessage()).contains("100000 new partitions");
                });
    }

    @Test
    void anInvalidCountDoesNotUseUpTheLimit() {
        apis.node.responder(CreatePartitionsHandlerTest::respond);
        CreatePartitionsRequestData request = dryRun(21, 5_001);
        request.topics().find("t0").setCount(Integer.MAX_VALUE);

        apis.call(request, CreatePartitionsResponseData.class);

        assertThat(apis.node.calls.size()).isEqualTo(21);
    }
}
