package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.request.log.OpenTransaction;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a restored cluster learns that an open transaction was committed. */
class CommitSearchTest {
    private final HandMadeMetadata metadata = new HandMadeMetadata();

    @BeforeEach
    void createTopic() {
        metadata.broker(1, 2001, 1);
        metadata.broker(2, 2002, 1);
        metadata.topic("t", Map.of(), 1, 2);
    }

    private static TransactionMarker commit(long producerId, int epoch, int number) {
        return new TransactionMarker(producerId, (short) epoch, true, number);
    }

    private CompletableFuture<Set<TransactionMarker>> search(CommitSearch.Nodes nodes) {
        return new CommitSearch(nodes).run(metadata.image(), Set.of(1L, 2L));
    }

    @Test
    void everyLeaderIsAsked() {
        assertThat(search((node, partitions, ids) -> completedFuture(Set.of(commit(node, 1, 1)))))
                .isCompletedWithValue(Set.of(commit(1, 1, 1), commit(2, 1, 1)));
    }

    @Test
    void anUnavailablePartitionFailsTheSearch() {
        RejectedException down = new RejectedException(ErrorCode.UNREACHABLE, "down");
        assertThat(
                        search((node, partitions, ids) ->
                                node == 1 ? completedFuture(Set.of()) : failedFuture(down)))
                .isCompletedExceptionally();

        metadata.lead("t", 1, PartitionImage.NO_LEADER, List.of(2));
        assertThat(search((node, partitions, ids) -> completedFuture(Set.of())))
                .isCompletedExceptionally();
    }

    @Test
    void onlyAMarkerWithTheNextEpochAndANewNumberCommits() {
        OpenTransaction open =
                new OpenTransaction(new TopicIdPartition(new UUID(1, 1), 0), 7, (short) 5, 3, 0);

        assertThat(List.of(commit(7, 6, 4), commit(7, 6, 9))).allMatch(open::isCommittedBy);
        assertThat(
                        List.of(
                                commit(8, 6, 4),
                                commit(7, 5, 4),
                                commit(7, 7, 4),
                                commit(7, 6, 3),
                                new TransactionMarker(7, (short) 6, false, 4)))
                .noneMatch(open::isCommittedBy);
    }
}
