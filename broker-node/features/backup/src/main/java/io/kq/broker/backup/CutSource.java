package io.kq.broker.backup;

import io.kq.metadata.completion.CutStep;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.schema.RegistryRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The running cluster, as the cut of a restore point reads it. One thread; blocking. Any method may
 * throw a {@link io.kq.protocol.RejectedException}.
 */
public interface CutSource {

    /**
     * The key of a record.
     *
     * @param text one character for each byte; empty if there is no key
     * @param isReadable false if the record is too large to fetch
     */
    record RecordKey(String text, boolean isReadable) {}

    /** The newest. */
    MetadataImage image();

    /** Sends a step to all transaction coordinators, and returns the union of their results. */
    Set<String> coordinate(CutStep step) throws InterruptedException;

    /** All consumer groups and share groups. */
    List<Group> groups() throws InterruptedException;

    /** Those of these consumer groups that exist. */
    List<Group> consumerGroups(Set<String> ids) throws InterruptedException;

    /** Leaves out the partitions whose leaders do not respond. */
    Map<TopicIdPartition, Long> logStarts(List<TopicIdPartition> partitions)
            throws InterruptedException;

    /** The same for the high watermarks. */
    Map<TopicIdPartition, Long> logEnds(List<TopicIdPartition> partitions)
            throws InterruptedException;

    /**
     * The key of the first record from an offset on, committed by its transaction or not.
     *
     * @return empty if there is no record before {@code endOffset}
     */
    Optional<RecordKey> firstKey(TopicIdPartition partition, long offset, long endOffset)
            throws InterruptedException;

    /** The schema registry's current records. */
    List<RegistryRecord> schemas() throws InterruptedException;
}
