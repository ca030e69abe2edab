package io.kq.client;

import io.kq.client.admin.HoldDescription;
import io.kq.client.admin.RestorePoint;
import io.kq.client.admin.TierDescription;
import io.kq.client.admin.TierOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The part of {@link KqAdmin} for tiered storage. */
public interface TierAdmin {

    /**
     * The local size, remote size and upload lag of each partition, by partition; none if the topic
     * is not tiered. Fails with TOPIC_NOT_FOUND.
     */
    default CompletableFuture<List<TierDescription>> describeTiers(String topic) {
        return unsupported();
    }

    /**
     * One offset for each partition, also of a topic that is not tiered. Nodes before 0.3.0 reject
     * it with INVALID_ARGUMENT.
     */
    default CompletableFuture<Map<TopicPartition, Long>> listTierOffsets(
            Set<TopicPartition> partitions, TierOffset offset) {
        return unsupported();
    }

    /**
     * Who keeps a topic's records beyond their retention or compaction, by partition. Needs kq
     * 0.6.0. Fails with TOPIC_NOT_FOUND.
     */
    default CompletableFuture<List<HoldDescription>> describeHolds(String topic) {
        return unsupported();
    }

    /** Lists, restores and purges deleted topics. */
    default DeletedTopics deletedTopics() {
        throw new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no tiered storage.");
    }

    /** Newest first; none without the continuous backup. */
    default CompletableFuture<List<RestorePoint>> listRestorePoints() {
        return unsupported();
    }

    /**
     * Erases a topic's records before its log start offsets from all restore points, for good.
     * Needs kq 0.5.0. Fails with TOPIC_NOT_FOUND, or FAILED_PRECONDITION without the continuous
     * backup, or if restores could still bring other records of that name back.
     */
    default CompletableFuture<Void> purgeDeletedRecords(String topic) {
        return purgeDeletedRecords(topic, /* force= */ false).thenAccept(remaining -> {});
    }

    /**
     * The same, with a sentence for each place where records stay. Nodes before 0.6.0 name none.
     *
     * @param force whether to purge although restores can still bring records back: from a deleted
     *     topic or copy of that name, or the earlier values of a compacted topic's keys
     */
    default CompletableFuture<List<String>> purgeDeletedRecords(String topic, boolean force) {
        return unsupported();
    }

    /**
     * A sentence for each place where records of a topic name stay after a purge: deleted topics of
     * that name, topics that were restored from it, and the bucket's old versions. Needs kq 0.6.0.
     */
    default CompletableFuture<List<String>> listRemainingCopies(String topic) {
        return unsupported();
    }

    private static <T> CompletableFuture<T> unsupported() {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin has no tiered storage."));
    }
}
