package io.kq.protocol.tier;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kq.internal.v1.StoredTopicPositions;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The positions of all groups in one topic. They stay encoded, because every node holds them. */
public final class KeptPositions {
    public static final KeptPositions NONE = of(List.of(), false);

    /** None, although groups may have had some. */
    public static final KeptPositions LOST = of(List.of(), true);

    /** They are part of one metadata record. */
    static final int BYTES_MAX = 1 << 20;

    private static final int GROUP_FRAME_BYTES = 8;

    private final byte[] bytes;
    private final int groupCount;
    private final boolean partial;

    private KeptPositions(StoredTopicPositions proto) {
        this.bytes = proto.toByteArray();
        this.groupCount = proto.getGroupsCount();
        this.partial = proto.getPartial();
    }

    /**
     * Keeps as many groups as fit, the smallest first. A queue that does not fit may still keep its
     * start offsets.
     *
     * @param partial whether some positions are missing already
     */
    public static KeptPositions of(List<GroupPositions> groups, boolean partial) {
        StoredTopicPositions.Builder proto = StoredTopicPositions.newBuilder().setPartial(partial);
        int room = BYTES_MAX - GROUP_FRAME_BYTES;
        for (StoredTopicPositions.Group group :
                groups.stream()
                        .filter(one -> !one.isEmpty())
                        .map(KeptPositions::encode)
                        .sorted(
                                Comparator.comparingInt(
                                        StoredTopicPositions.Group::getSerializedSize))
                        .toList()) {
            StoredTopicPositions.Group kept = group;
            if (group.getSerializedSize() > room) {
                proto.setPartial(true);
                kept = withoutFinished(group);
            }
            if (kept.getSerializedSize() <= room) {
                proto.addGroups(kept);
                room -= kept.getSerializedSize() + GROUP_FRAME_BYTES;
            }
        }
        return new KeptPositions(proto.build());
    }

    /** The groups of all parts. */
    public static KeptPositions merged(List<KeptPositions> parts) {
        return of(
                parts.stream().flatMap(part -> part.groups().stream()).toList(),
                parts.stream().anyMatch(KeptPositions::isPartial));
    }

    /**
     * The inverse of {@link #toBytes}.
     *
     * @throws IllegalArgumentException the bytes are something else
     */
    public static KeptPositions parse(byte[] bytes) {
        return new KeptPositions(message(bytes));
    }

    public byte[] toBytes() {
        return bytes.clone();
    }

    public int sizeBytes() {
        return bytes.length;
    }

    public int groupCount() {
        return groupCount;
    }

    /** Whether some positions could not be read, or found no room. */
    public boolean isPartial() {
        return partial;
    }

    /** Decodes them. */
    public List<GroupPositions> groups() {
        return message(bytes).getGroupsList().stream().map(KeptPositions::decode).toList();
    }

    private static StoredTopicPositions message(byte[] bytes) {
        try {
            return StoredTopicPositions.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the positions of a deleted topic are malformed", e);
        }
    }

    private static StoredTopicPositions.Group withoutFinished(StoredTopicPositions.Group group) {
        StoredTopicPositions.Group.Builder smaller = group.toBuilder();
        smaller.getQueuesBuilderList().forEach(StoredTopicPositions.Queue.Builder::clearFinished);
        return smaller.build();
    }

    private static StoredTopicPositions.Group encode(GroupPositions group) {
        var proto = StoredTopicPositions.Group.newBuilder().setGroupId(group.groupId());
        group.offsets()
                .forEach((partition, at) ->
                        proto.addOffsetsBuilder()
                                .setPartition(partition)
                                .setOffset(at.offset())
                                .setLeaderEpoch(at.leaderEpoch())
                                .setMetadata(at.metadata()));
        group.queues()
                .forEach((partition, at) ->
                        proto.addQueuesBuilder()
                                .setPartition(partition)
                                .setStartOffset(at.startOffset())
                                .addAllFinished(at.finished().deltas()));
        return proto.build();
    }

    private static GroupPositions decode(StoredTopicPositions.Group proto) {
        Map<Integer, GroupPositions.Offset> offsets = new HashMap<>();
        for (StoredTopicPositions.Offset at : proto.getOffsetsList()) {
            offsets.put(
                    at.getPartition(),
                    new GroupPositions.Offset(
                            at.getOffset(), at.getLeaderEpoch(), at.getMetadata()));
        }
        Map<Integer, SharePosition> queues = new HashMap<>();
        for (StoredTopicPositions.Queue at : proto.getQueuesList()) {
            queues.put(
                    at.getPartition(),
                    new SharePosition(
                            at.getStartOffset(), OffsetRanges.fromDeltas(at.getFinishedList())));
        }
        return new GroupPositions(proto.getGroupId(), offsets, queues);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeptPositions positions && Arrays.equals(bytes, positions.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "positions of " + groupCount + " groups";
    }
}
