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
     * Returns the local size, remote size and upload lag of each partition, sorted by partition.
     * The list is empty if the topic is not tiered. Fails with TOPIC_NOT_FOUND.
     */
    default CompletableFuture<List<TierDescription>> describeTiers(String topic) {
        return unsupported();
    }

    /**
     * Returns the given tier offset of each partition, even if its topic is not tiered. Nodes
     * before 0.3.0 reject the call with INVALID_ARGUMENT.
     */
    default CompletableFuture<Map<TopicPartition, Long>> listTierOffsets(
            Set<TopicPartition> partitions, TierOffset offset) {
        return unsupported();
    }

    /**
     * Lists the holds that keep a topic's records from retention or compaction, sorted by
     * partition. Needs kq 0.6.0. Fails with TOPIC_NOT_FOUND.
     */
    default CompletableFuture<List<HoldDescription>> describeHolds(String topic) {
        return unsupported();
    }

    /** Lists, restores and purges deleted topics. */
    default DeletedTopics deletedTopics() {
        throw new RejectedException(ErrorCode.UNSUPPORTED, "This KqAdmin has no tiered storage.");
    }

    /** Lists the restore points, newest first. There are none without the continuous backup. */
    default CompletableFuture<List<RestorePoint>> listRestorePoints() {
        return unsupported();
    }

    /**
     * Permanently erases a topic's records before its log start offsets from all restore points.
     * Needs kq 0.5.0. Fails with TOPIC_NOT_FOUND, or with FAILED_PRECONDITION if there is no
     * continuous backup or a restore could still bring back other records of that topic name.
     */
    default CompletableFuture<Void> purgeDeletedRecords(String topic) {
        return purgeDeletedRecords(topic, /* force= */ false).thenAccept(remaining -> {});
    }

    /**
     * Like {@link #purgeDeletedRecords(String)}, and returns a sentence for each place where
     * records remain. Nodes before 0.6.0 return none.
     *
     * @param force whether to purge even if a restore could still bring records back: from a
     *     deleted topic or copy of that name, or the earlier values of a compacted topic's keys
     */
    default CompletableFuture<List<String>> purgeDeletedRecords(String topic, boolean force) {
        return unsupported();
    }

    /**
     * Returns a sentence for each place where records of a topic name remain after a purge: deleted
     * topics of that name, topics that were restored from it, and the bucket's old versions. Needs
     * kq 0.6.0.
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
