package io.kq.metadata.shard;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.streams.StreamsSize;
import io.kq.protocol.acl.AclClient;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that a group takes on each voter, apart from its committed offsets. Pure. */
public final class GroupSize {

    private static final int GROUP_BYTES = 400;
    private static final int MEMBER_BYTES = 800;

    /** A partition is held twice: by its owner and in the target assignment. */
    private static final int PARTITION_BYTES = 160;

    /** A string or topic id with its place in a collection. */
    private static final int ELEMENT_BYTES = 80;

    private static final Group.Visitor<Long> MEMBERSHIP =
            new Group.Visitor<>() {
                @Override
                public Long onConsumer(ConsumerGroup group) {
                    return of(group);
                }

                @Override
                public Long onClassic(ClassicGroup group) {
                    return of(group);
                }

                @Override
                public Long onShare(ShareGroup group) {
                    return of(group);
                }
            };

    private GroupSize() {}

    /** The change of a group's heap size. A null image means that the group does not exist. */
    @SuppressWarnings("ReferenceEquality")
    static long growth(@Nullable GroupImage before, @Nullable GroupImage after) {
        if (before != null
                && after != null
                && before.group() == after.group()
                && before.topics() == after.topics()) {
            // An offset commit, which must not cost an iteration over all members.
            return 0;
        }
        return (after == null ? 0 : of(after)) - (before == null ? 0 : of(before));
    }

    private static long of(GroupImage image) {
        Group group = image.group();
        long bytes = (long) GROUP_BYTES + group.id().length() + group.reason().length();
        bytes += of(image.topics().names()) + of(image.topics().patterns());
        bytes += of(image.topics().restrictedPatterns());
        bytes += (long) ELEMENT_BYTES * image.topics().partitionCounts().size();
        return bytes + group.accept(MEMBERSHIP);
    }

    /** The heap that a classic group's members and assignments take. */
    public static long of(ClassicGroup group) {
        long bytes = 0;
        for (ClassicMember member : group.members().values()) {
            bytes += MEMBER_BYTES;
            bytes += of(List.of(member.id(), member.instanceId(), member.clientId()));
            bytes += protocols(member.protocols());
        }
        for (OpaqueBytes assignment : group.assignments().values()) {
            bytes += (long) ELEMENT_BYTES + assignment.size();
        }
        return bytes;
    }

    /** The heap that a consumer group's members and assignments take. */
    public static long of(ConsumerGroup group) {
        long bytes = (long) ELEMENT_BYTES * group.partitionCounts().size();
        bytes += group.streams().map(StreamsSize::heap).orElse(0L);
        for (GroupMember member : group.members().values()) {
            MemberInfo info = member.info();
            bytes += MEMBER_BYTES + of(info.subscription().topicNames());
            bytes += protocols(info.classicProtocols());
            bytes += info.streams().map(one -> StreamsSize.heap(one, member.tasks())).orElse(0L);
            bytes += of(info.aclClient().map(AclClient::tokenGroupNames).orElse(List.of()));
            bytes +=
                    of(
                            info.aclClient()
                                    .map(client ->
                                            List.of(client.principal().name(), client.address()))
                                    .orElse(List.of()));
            bytes +=
                    of(
                            List.of(
                                    info.instanceId(),
                                    info.clientId(),
                                    info.subscription().topicPattern()));
            bytes += (long) PARTITION_BYTES * (member.assigned().size() + member.revoking().size());
        }
        return bytes;
    }

    /** The heap that a share group's members, topics and start offsets take. */
    public static long of(ShareGroup group) {
        long bytes = of(group.topics().keySet()) + (long) ELEMENT_BYTES * group.topics().size();
        for (ShareStart start : group.starts().values()) {
            bytes += PARTITION_BYTES + 2L * Long.BYTES * start.finished().rangeCount();
        }
        for (ShareGroupMember member : group.members().values()) {
            ShareGroupMember.Profile profile = member.profile();
            bytes += MEMBER_BYTES + of(profile.topicNames());
            bytes += of(List.of(member.id(), profile.rackId(), profile.clientId()));
            bytes += (long) PARTITION_BYTES * member.assigned().size();
        }
        return bytes;
    }

    private static long of(Collection<String> texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += ELEMENT_BYTES + text.length();
        }
        return bytes;
    }

    private static long protocols(List<ClassicMember.Protocol> protocols) {
        long bytes = 0;
        for (ClassicMember.Protocol protocol : protocols) {
            bytes += 2L * ELEMENT_BYTES + protocol.name().length() + protocol.metadata().size();
        }
        return bytes;
    }
}
