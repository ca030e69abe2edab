package io.kq.broker.request.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.request.TestPolicy;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TopicPolicyTest {

    /** This node may not know yet that the topic was deleted. */
    @Test
    void aRequestThatBreaksARuleNeverReachesTheController() {
        assertThat(answer("old", 4)).contains(ErrorCode.TOPIC_ALREADY_EXISTS);
        assertThat(answer("new", 4)).contains(ErrorCode.POLICY_VIOLATION);
        assertThat(answer("old", 3)).isEmpty();
    }

    private static Optional<ErrorCode> answer(String name, int partitions) {
        PartitionImage partition = new PartitionImage(List.of(0), List.of(0), List.of(), 0, 1, 1);
        TopicCreated old =
                new TopicCreated(
                        new UUID(1, 1), "old", List.of(partition.toState()), Map.of(), false, 0);
        MetadataImage image = ImageRecords.restore(List.of(old), 1, 1);
        return new TopicPolicy(
                        new TestPolicy().context("alice"),
                        settings("topic.policy.max.partitions=3").now(),
                        image)
                .violation(new CreateTopic(name, partitions, 1, List.of(), Map.of(), false, false))
                .map(RejectedException::code);
    }

    private static LiveSettings settings(String... lines) {
        return new LiveSettings(
                ConfigSources.ofNode().resolve(List.of(), Map.of(), List.of(lines)));
    }
}
