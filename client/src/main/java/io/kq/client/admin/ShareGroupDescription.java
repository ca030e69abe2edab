package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * A share group.
 *
 * @param partitions by topic and partition
 */
public record ShareGroupDescription(
        GroupListing listing,
        int epoch,
        List<GroupDescription.Member> members,
        List<Partition> partitions,
        Optional<String> deadLetterTopic) {

    public ShareGroupDescription {
        members = List.copyOf(members);
        partitions = List.copyOf(partitions);
    }

    /**
     * The group's progress in one partition. The totals count since its offsets were last reset.
     *
     * @param startOffset all records before it are finished; -1: the group has not read it yet
     * @param backlog records that are not finished, including those in flight; -1: not known
     * @param inFlight records that are locked to a member
     * @param redeliveries deliveries after a record's first one
     * @param deadLetters records that were written to the dead-letter topic
     * @param archiving records whose dead letter is not written yet
     * @param discarded records that were given up without a dead letter
     * @param error why the leader did not answer; the figures are then unknown
     */
    public record Partition(
            TopicPartition id,
            long startOffset,
            long backlog,
            long inFlight,
            long redeliveries,
            long deadLetters,
            long archiving,
            long discarded,
            Optional<RejectedException> error) {}
}
