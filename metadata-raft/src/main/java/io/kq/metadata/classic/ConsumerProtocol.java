package io.kq.metadata.classic;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.protocol.TopicName;
import io.kq.protocol.TopicPartition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The subscriptions and assignments that Kafka's consumers exchange through a classic group. Each
 * starts with a version, and later versions only append fields. The bytes come from clients, so a
 * malformed payload yields an empty result. Pure.
 */
public final class ConsumerProtocol {

    private static final int FIRST_VERSION_WITH_OWNED_PARTITIONS = 1;
    private static final int NULL_LENGTH = -1;

    private ConsumerProtocol() {}

    /**
     * A member's protocol metadata.
     *
     * @param owned what a cooperative member keeps consuming during the rebalance
     */
    public record MemberSubscription(Set<String> topics, Set<TopicPartition> owned) {
        public MemberSubscription {
            topics = copy(topics);
            owned = copy(owned);
        }
    }

    /**
     * A member's assignment.
     *
     * @param hasUserBytes the assignor sends the member more than partitions, as Streams does
     */
    public record MemberAssignment(Set<TopicPartition> partitions, boolean hasUserBytes) {
        public MemberAssignment {
            partitions = copy(partitions);
        }
    }

    /** Empty if {@code payload} is malformed. */
    public static Optional<MemberSubscription> parseSubscription(OpaqueBytes payload) {
        return parse(
                payload,
                bytes -> {
                    int version = nonNegative(bytes.getShort());
                    Set<String> topics = new HashSet<>();
                    for (int left = length(bytes, bytes.getInt()); left > 0; left--) {
                        topics.add(topic(bytes));
                    }
                    if (version < FIRST_VERSION_WITH_OWNED_PARTITIONS) {
                        return new MemberSubscription(topics, Set.of());
                    }
                    skipUserBytes(bytes);
                    return new MemberSubscription(topics, partitions(bytes));
                });
    }

    /** Empty if {@code payload} is malformed. No bytes are an assignment without partitions. */
    public static Optional<MemberAssignment> parseAssignment(OpaqueBytes payload) {
        if (payload.isEmpty()) {
            return Optional.of(new MemberAssignment(Set.of(), false));
        }
        return parse(
                payload,
                bytes -> {
                    nonNegative(bytes.getShort());
                    return new MemberAssignment(partitions(bytes), skipUserBytes(bytes) > 0);
                });
    }

    /** A subscription in version 0, which every client reads. */
    public static OpaqueBytes subscription(Collection<String> topics) {
        List<byte[]> names = topics.stream().sorted().map(topic -> topic.getBytes(UTF_8)).toList();
        int size =
                Short.BYTES
                        + 2 * Integer.BYTES
                        + names.stream().mapToInt(name -> Short.BYTES + name.length).sum();
        ByteBuffer bytes = ByteBuffer.allocate(size).putShort((short) 0).putInt(names.size());
        names.forEach(name -> bytes.putShort((short) name.length).put(name));
        return OpaqueBytes.of(bytes.putInt(NULL_LENGTH).array());
    }

    /** An assignment in version 0, which every client reads. */
    public static OpaqueBytes assignment(Collection<TopicPartition> partitions) {
        SortedMap<String, SortedSet<Integer>> byTopic = new TreeMap<>();
        for (TopicPartition one : partitions) {
            byTopic.computeIfAbsent(one.topic(), topic -> new TreeSet<>()).add(one.partition());
        }
        int size = Short.BYTES + 2 * Integer.BYTES;
        for (Map.Entry<String, SortedSet<Integer>> topic : byTopic.entrySet()) {
            size += Short.BYTES + topic.getKey().getBytes(UTF_8).length;
            size += Integer.BYTES * (1 + topic.getValue().size());
        }
        ByteBuffer bytes = ByteBuffer.allocate(size).putShort((short) 0).putInt(byTopic.size());
        byTopic.forEach((topic, numbers) -> {
            byte[] name = topic.getBytes(UTF_8);
            bytes.putShort((short) name.length).put(name).putInt(numbers.size());
            numbers.forEach(bytes::putInt);
        });
        return OpaqueBytes.of(bytes.putInt(NULL_LENGTH).array());
    }

    /** The topics under any of the member's protocols; empty if a subscription is malformed. */
    public static Optional<Set<String>> topics(ClassicMember member) {
        Set<String> all = new HashSet<>();
        for (ClassicMember.Protocol protocol : member.protocols()) {
            Optional<MemberSubscription> subscription = parseSubscription(protocol.metadata());
            if (subscription.isEmpty()) {
                return Optional.empty();
            }
            all.addAll(subscription.get().topics());
        }
        return Optional.of(all);
    }

    /** The topics of all members; empty if they are not consumers, or one's are malformed. */
    public static Optional<Set<String>> topics(ClassicGroup group) {
        if (!group.isEmpty()
                && !group.status().protocolType().equals(ClassicGroup.CONSUMER_PROTOCOL_TYPE)) {
            return Optional.empty();
        }
        Set<String> all = new HashSet<>();
        for (ClassicMember member : group.members().values()) {
            Optional<Set<String>> topics = topics(member);
            if (topics.isEmpty()) {
                return Optional.empty();
            }
            all.addAll(topics.get());
        }
        return Optional.of(all);
    }

    /** {@link Set#copyOf} takes quadratic time for equal hash codes, which a client can choose. */
    private static <T extends Comparable<T>> Set<T> copy(Set<T> elements) {
        return Collections.unmodifiableSet(new HashSet<>(elements));
    }

    private static <T> Optional<T> parse(OpaqueBytes payload, Function<ByteBuffer, T> body) {
        try {
            return Optional.of(body.apply(payload.asBuffer()));
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Set<TopicPartition> partitions(ByteBuffer bytes) {
        Set<TopicPartition> partitions = new HashSet<>();
        for (int topics = length(bytes, bytes.getInt()); topics > 0; topics--) {
            String topic = topic(bytes);
            for (int left = length(bytes, bytes.getInt()); left > 0; left--) {
                partitions.add(new TopicPartition(topic, nonNegative(bytes.getInt())));
            }
        }
        return partitions;
    }

    private static int skipUserBytes(ByteBuffer bytes) {
        int declared = bytes.getInt();
        int length = declared == NULL_LENGTH ? 0 : length(bytes, declared);
        bytes.position(bytes.position() + length);
        return length;
    }

    private static String topic(ByteBuffer bytes) {
        byte[] name = new byte[length(bytes, bytes.getShort())];
        bytes.get(name);
        String topic = new String(name, UTF_8);
        if (TopicName.problem(topic).isPresent()) {
            throw new IllegalArgumentException("not a topic name");
        }
        return topic;
    }

    /** Each element takes a byte at least, so a false length cannot cause a large allocation. */
    private static int length(ByteBuffer bytes, int length) {
        if (length > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        return nonNegative(length);
    }

    private static int nonNegative(int value) {
        if (value < 0) {
            throw new IllegalArgumentException("negative: " + value);
        }
        return value;
    }
}
