package io.kq.broker.kafka.group;

import io.kq.broker.request.group.ListedGroup;
import io.kq.broker.request.group.NamedPartition;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.metadata.classic.MemberIdentity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts fields whose form differs between Kafka's messages and the request layer. */
public final class Fields {

    /** The name under which the offsets of the empty group id are stored, and listed. */
    private static final String EMPTY_GROUP = "(empty)";

    private Fields() {}

    /**
     * The group that has a client's offsets. Kafka accepts the empty id for offsets, which was the
     * default of its Java consumer up to 2.1.
     */
    static String groupOfOffsets(String groupId) {
        return groupId.isEmpty() ? EMPTY_GROUP : groupId;
    }

    /** The request layer has no null strings. */
    public static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    public static MemberIdentity member(@Nullable String memberId, @Nullable String instanceId) {
        return new MemberIdentity(orEmpty(memberId), orEmpty(instanceId));
    }

    public static UUID fromKafka(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    static Uuid toKafka(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Partition numbers by topic, both in the order given. */
    public static Map<String, List<Integer>> byTopic(List<NamedPartition> partitions) {
        Map<String, List<Integer>> byTopic = new LinkedHashMap<>();
        for (NamedPartition partition : partitions) {
            byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                    .add(partition.partition());
        }
        return byTopic;
    }

    /** Kafka calls a group that only stores offsets a classic one, whoever created it. */
    static String groupType(ListedGroup group) {
        return group.protocolType().isEmpty() ? ListedGroup.CLASSIC : group.type();
    }
}
