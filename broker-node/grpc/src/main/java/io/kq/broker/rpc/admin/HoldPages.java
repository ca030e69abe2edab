package io.kq.broker.rpc.admin;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.HoldStatus;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.share.HoldPolicy;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.DescribeHoldsResponse;
import io.kq.v1.PartitionHold;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The response to a DescribeHolds request. */
record HoldPages(PartitionPage page, RequestContext context) {

    /** {@code others}: what the other leaders have responded, or {@link #unreported}. */
    DescribeHoldsResponse response(List<HoldStatus> led, List<DescribeHoldsResponse> others) {
        Stream<PartitionHold> own =
                led.stream()
                        .filter(status -> status.id().topicId().equals(page.topic().id()))
                        .filter(status ->
                                page.first() <= status.id().partition()
                                        && status.id().partition() < page.end())
                        .map(this::toProto);
        return DescribeHoldsResponse.newBuilder()
                .addAllHolds(
                        Stream.concat(
                                        own,
                                        others.stream()
                                                .flatMap(other -> other.getHoldsList().stream()))
                                .sorted(
                                        Comparator.comparingInt(PartitionHold::getPartition)
                                                .thenComparingLong(PartitionHold::getOffset))
                                .toList())
                .setNextPartition(page.next())
                .build();
    }

    /** Stands in for a leader's response. A node of an earlier release has nothing to tell. */
    DescribeHoldsResponse unreported(int leader, Throwable failure) {
        DescribeHoldsResponse.Builder response = DescribeHoldsResponse.newBuilder();
        if (RejectionCodec.fromThrowable(failure).code() != ErrorCode.UNSUPPORTED) {
            IntStream.range(page.first(), page.end())
                    .filter(partition -> page.leader(partition) == leader)
                    .forEach(partition ->
                            response.addHoldsBuilder()
                                    .setPartition(partition)
                                    .setKind("unreported")
                                    .setRelease("kq cluster health"));
        }
        return response.build();
    }

    private PartitionHold toProto(HoldStatus status) {
        Hold hold = status.hold();
        boolean visible =
                switch (hold.kind()) {
                    case SHARE_GROUP -> context.mayDescribe(Resource.group(hold.name()));
                    case MIRROR -> context.mayDescribe(Resource.CLUSTER);
                    default -> true;
                };
        PartitionHold.Builder proto =
                PartitionHold.newBuilder()
                        .setPartition(status.id().partition())
                        .setKind(hold.kind().code())
                        .setName(visible ? hold.name() : "")
                        .setCompaction(status.compaction())
                        .setBytes(status.bytes())
                        .setRelease(visible ? release(hold, status.id().partition()) : "")
                        .setConsequence(visible ? consequence(hold) : "");
        if (hold.offset() != Hold.NO_RECORD) {
            proto.setOffset(hold.offset());
        }
        return proto.build();
    }

    /** A holder that cannot be asked cannot be released either. */
    private String release(Hold hold, int partition) {
        String topic = option("--topic", page.topic().name());
        return switch (hold.kind()) {
            case SHARE_GROUP ->
                    hold.isKnown()
                            ? "kq groups --delete-offsets "
                                    + option("--group", hold.name())
                                    + " "
                                    + topic
                            : "kq cluster health";
            case UNCLAIMED_JOBS -> unclaimedRelease(hold, topic);
            case MIRROR ->
                    "kq mirror "
                            + (page.topic().isReadOnly() ? "describe " : "resume ")
                            + hold.name();
            case BACKUP ->
                    "kq configs --alter " + topic + " --add-config remote.backup.enable=false";
            case REPLICA ->
                    "kq reassign --execute "
                            + topic
                            + " --partition "
                            + partition
                            + " --replicas "
                            + otherReplicas(partition, hold.name());
            case UNCHECKED -> "kq cluster health";
        };
    }

    private String unclaimedRelease(Hold hold, String topicOption) {
        // The mirror would undo a change of a read-only copy's configs.
        if (page.topic().isReadOnly()) {
            return "kq mirror verify " + page.topic().mirror().orElseThrow().mirror();
        }
        // A search that has failed has recorded no jobs that could be released.
        boolean recorded = JobHolders.isHeld(HoldPolicy.storedText(page.topic()));
        return "kq configs --alter "
                + topicOption
                + " --add-config "
                + (recorded || hold.isKnown()
                        ? "share.retention.holders=none"
                        : "share.retention.hold.ms=-1");
    }

    private String otherReplicas(int partition, String brokerId) {
        return page.topic().partitions().get(partition).replicas().stream()
                .map(String::valueOf)
                .filter(id -> !id.equals(brokerId))
                .collect(Collectors.joining(","));
    }

    private String consequence(Hold hold) {
        return switch (hold.kind()) {
            case SHARE_GROUP ->
                    hold.isKnown() ? "The group's unfinished jobs in this topic never run." : "";
            case UNCLAIMED_JOBS ->
                    page.topic().isReadOnly()
                            ? ""
                            : "The topic's unclaimed jobs never run." + resetAdvice();
            case BACKUP ->
                    "Deletes the topic's backup, so it cannot be restored. Otherwise the hold ends"
                            + " with the next restore point.";
            case REPLICA ->
                    "Leaves the partition with one replica fewer, and pins it. Otherwise the hold"
                            + " ends when the replica is in sync.";
            case MIRROR, UNCHECKED -> "";
        };
    }

    /** A worker alone does not end a hold that a restore has recovered from the disks. */
    private String resetAdvice() {
        return JobHolders.parse(HoldPolicy.storedText(page.topic()))
                .filter(JobHolders::isLost)
                .map(holders ->
                        " To run them, reset the share groups '"
                                + String.join("', '", holders.groups())
                                + "' to the earliest offset, except those whose offsets were"
                                + " restored.")
                .orElse("");
    }

    /** Quoted for a shell, because a group id can have any character. */
    private static String option(String name, String value) {
        return value.matches("\\w[\\w.:-]*")
                ? name + " " + value
                : name + "='" + value.replace("'", "'\\''") + "'";
    }
}
