package io.kq.benchmark.compare.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgementCommitCallback;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.junit.jupiter.api.Test;

class DeliveriesTest {
    private static final Map<TopicIdPartition, Set<Long>> FIRST =
            Map.of(new TopicIdPartition(Uuid.ZERO_UUID, 0, "t"), Set.of(0L));

    private final Deliveries deliveries = new Deliveries();
    private final List<Exception> failures = new ArrayList<>();
    private final AcknowledgementCommitCallback member = deliveries.newMember(failures::add);

    private boolean pollFirst() {
        return deliveries.polled(List.of(new ConsumerRecord<>("t", 0, 0, null, new byte[0])));
    }

    @Test
    void confirmationThatAClientRepeatsCountsOnce() {
        member.onComplete(FIRST, null);
        member.onComplete(FIRST, null);

        assertThat(deliveries.acceptedCount()).isEqualTo(1);
        assertThat(deliveries.verified(true)).containsEntry("repeated", 1.0);
    }

    @Test
    void deliveryAfterAConfirmedAcceptIsADuplicate() {
        member.onComplete(FIRST, null);
        pollFirst();

        assertThat(deliveries.verified(false)).containsEntry("duplicates", 1.0);
        assertThatThrownBy(() -> deliveries.verified(true)).hasMessageContaining("found 1");
    }

    @Test
    void confirmationToASecondMemberIsADuplicate() {
        member.onComplete(FIRST, null);
        deliveries.newMember(failures::add).onComplete(FIRST, null);

        assertThatThrownBy(() -> deliveries.verified(true)).hasMessageContaining("found 1");
    }

    @Test
    void deliveryAfterAFailedAcceptIsNeitherNewNorADuplicate() {
        assertThat(pollFirst()).isTrue();
        member.onComplete(FIRST, new NotLeaderOrFollowerException());

        assertThat(pollFirst()).isFalse();
        assertThat(failures).hasSize(1);
        assertThat(deliveries.acceptedCount()).isZero();
        assertThat(deliveries.verified(true)).containsEntry("duplicates", 0.0);
    }
}
