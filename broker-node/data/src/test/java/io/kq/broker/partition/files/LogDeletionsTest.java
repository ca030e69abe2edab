package io.kq.broker.partition.files;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.MemoryLogStore;
import io.kq.log.LogConfig;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LogDeletionsTest {
    private final MemoryLogStore store = new MemoryLogStore();
    private final LogDeletions deletions = new LogDeletions(store, Runnable::run);

    private TopicIdPartition log(int partition) {
        TopicIdPartition id = new TopicIdPartition(new UUID(1, 2), partition);
        store.open(id, "t", LogConfig.defaults());
        return id;
    }

    @Test
    void deletesALogOnlyAfterItsFileWorkEvenIfThatFails() {
        TopicIdPartition id = log(0);
        CompletableFuture<Void> work = new CompletableFuture<>();
        deletions.delete(id, work);
        CompletableFuture<?> end = deletions.end(id);
        assertThat(end).isNotDone();
        assertThat(store.partitions()).containsOnly(id);

        work.completeExceptionally(new IllegalStateException("cannot cut"));

        assertThat(end).isCompleted();
        assertThat(store.partitions()).isEmpty();
    }

    @Test
    void failedBatchBlocksNeitherItsWaitersNorTheNextBatch() {
        TopicIdPartition stuck = log(0);
        CompletableFuture<Void> work = new CompletableFuture<>();
        deletions.delete(stuck, work);
        CompletableFuture<?> end = deletions.end(stuck);
        store.beforeDeleting(() -> {
            throw new RejectedException(ErrorCode.STORAGE_FAULT, "cannot rename");
        });
        work.complete(null);

        store.beforeDeleting(() -> {});
        deletions.delete(log(1), completedFuture(null));

        assertThat(end).isCompleted();
        assertThat(store.partitions()).containsOnly(stuck);
    }
}
