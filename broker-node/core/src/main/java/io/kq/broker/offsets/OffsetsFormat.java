package io.kq.broker.offsets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.metadata.classic.ConsumerProtocol;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.protocol.TopicPartition;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/**
 * The keys and values of Kafka's OffsetCommit and GroupMetadata records. The versions are the
 * oldest that hold what tools show, because they skip the versions that they do not know: Burrow
 * 1.2.1 reads groups up to version 1. Pure.
 */
final class OffsetsFormat {

    /** A group whose record would be larger is written without its members. */
    static final int GROUP_BYTES_MAX = 4 << 20;

    private static final int OFFSET_KEY = 1;
    private static final int GROUP_KEY = 2;
    private static final int OFFSET_VALUE = 3;
    private static final int GROUP_VALUE = 1;
    private static final int GROUP_VALUE_WITH_INSTANCES = 3;

    private OffsetsFormat() {}

    private record Generation(
            String protocolType, String protocol, String leader, List<Member> members) {}

    private record Member(
            String id,
            String instanceId,
            String clientId,
            String host,
            Timeouts timeouts,
            OpaqueBytes subscription,
            OpaqueBytes assignment) {}

    static byte[] offsetKey(String group, String topic, int partition) {
        return new Writer(OFFSET_KEY).string(group).string(topic).int32(partition).toArray();
    }

    static byte[] offsetValue(CommittedOffset offset) {
        return new Writer(OFFSET_VALUE)
                .int64(offset.offset())
                .int32(offset.leaderEpoch())
                .string(offset.metadata())
                .int64(offset.atMillis())
                .toArray();
    }

    static byte[] groupKey(String group) {
        return new Writer(GROUP_KEY).string(group).toArray();
    }

    /**
     * The group's members and assignments. A group of any protocol is written as a classic one,
     * which is the only kind that lag monitors read.
     *
     * @return empty during a rebalance, for a group that has never had a member, and for a share
     *     group
     */
    static Optional<byte[]> groupValue(
            GroupImage image, Function<UUID, Optional<String>> topicNames) {
        Optional<Generation> settled =
                image.group()
                        .accept(
                                new Group.Visitor<Optional<Generation>>() {
                                    @Override
                                    public Optional<Generation> onConsumer(ConsumerGroup group) {
                                        return generation(group, topicNames);
                                    }

                                    @Override
                                    public Optional<Generation> onClassic(ClassicGroup group) {
                                        return generation(group);
                                    }

                                    @Override
                                    public Optional<Generation> onShare(ShareGroup group) {
                                        return Optional.empty();
                                    }
                                });
        return settled.filter(generation -> image.group().epoch() > 0)
                .map(generation -> {
                    byte[] whole = groupValue(image, generation, generation.members());
                    return whole.length <= GROUP_BYTES_MAX
                            ? whole
                            : groupValue(image, generation, List.of());
                });
    }

    private static Optional<Generation> generation(ClassicGroup group) {
        ClassicGroup.Status status = group.status();
        if (status.state() != ClassicGroup.State.STABLE
                && status.state() != ClassicGroup.State.EMPTY) {
            return Optional.empty();
        }
        List<Member> members =
                group.members().values().stream()
                        .map(member ->
                                new Member(
                                        member.id(),
                                        member.instanceId(),
                                        member.clientId(),
                                        member.clientHost(),
                                        member.timeouts(),
                                        member.metadata(status.protocolName()),
                                        group.assignments()
                                                .getOrDefault(member.id(), OpaqueBytes.EMPTY)))
                        .toList();
        return Optional.of(
                new Generation(
                        status.protocolType(), status.protocolName(), status.leaderId(), members));
    }

    private static Optional<Generation> generation(
            ConsumerGroup group, Function<UUID, Optional<String>> topicNames) {
        if (!group.isEmpty() && group.state() != ConsumerGroup.State.STABLE) {
            return Optional.empty();
        }
        List<Member> members =
                group.members().values().stream()
                        .map(member -> member(member, topicNames))
                        .toList();
        return Optional.of(
                new Generation(
                        ClassicGroup.CONSUMER_PROTOCOL_TYPE,
                        group.isEmpty() ? "" : group.assignor(),
                        "",
                        members));
    }

    private static Member member(GroupMember member, Function<UUID, Optional<String>> topicNames) {
        MemberInfo info = member.info();
        List<TopicPartition> assigned =
                member.assigned().keySet().stream()
                        .flatMap(one ->
                                topicNames
                                        .apply(one.topicId())
                                        .map(topic -> new TopicPartition(topic, one.partition()))
                                        .stream())
                        .toList();
        Set<String> topics = new TreeSet<>(info.subscription().topicNames());
        assigned.forEach(partition -> topics.add(partition.topic()));
        return new Member(
                member.id(),
                info.instanceId(),
                info.clientId(),
                info.clientHost(),
                info.timeouts(),
                ConsumerProtocol.subscription(topics),
                ConsumerProtocol.assignment(assigned));
    }

    private static byte[] groupValue(
            GroupImage image, Generation generation, List<Member> members) {
        boolean hasInstances = members.stream().anyMatch(member -> !member.instanceId().isEmpty());
        Writer value =
                new Writer(hasInstances ? GROUP_VALUE_WITH_INSTANCES : GROUP_VALUE)
                        .string(generation.protocolType())
                        .int32(image.group().epoch())
                        .nullIfEmpty(generation.protocol())
                        .nullIfEmpty(generation.leader());
        if (hasInstances) {
            value.int64(image.changedAtMillis());
        }
        value.int32(members.size());
        for (Member member : members) {
            value.string(member.id());
            if (hasInstances) {
                value.nullIfEmpty(member.instanceId());
            }
            value.string(member.clientId())
                    .string(member.host())
                    .int32(member.timeouts().rebalanceMillis())
                    .int32(member.timeouts().sessionMillis())
                    .bytes(member.subscription())
                    .bytes(member.assignment());
        }
        return value.toArray();
    }

    /** Writes the primitive types of Kafka's protocol, after a version. */
    private static final class Writer {

        private final ByteArrayOutputStream out = new ByteArrayOutputStream(64);

        Writer(int version) {
            number(version, Short.BYTES);
        }

        private Writer number(long value, int size) {
            for (int shift = Byte.SIZE * (size - 1); shift >= 0; shift -= Byte.SIZE) {
                out.write((int) (value >>> shift));
            }
            return this;
        }

        Writer int32(int value) {
            return number(value, Integer.BYTES);
        }

        Writer int64(long value) {
            return number(value, Long.BYTES);
        }

        /** Only gRPC clients can send a text that exceeds the type; it is truncated. */
        Writer string(String value) {
            byte[] bytes = value.getBytes(UTF_8);
            int length = Math.min(bytes.length, Short.MAX_VALUE);
            number(length, Short.BYTES);
            out.write(bytes, 0, length);
            return this;
        }

        Writer nullIfEmpty(String value) {
            return value.isEmpty() ? number(-1, Short.BYTES) : string(value);
        }

        Writer bytes(OpaqueBytes value) {
            int32(value.size());
            out.writeBytes(value.toArray());
            return this;
        }

        byte[] toArray() {
            return out.toByteArray();
        }
    }
}
