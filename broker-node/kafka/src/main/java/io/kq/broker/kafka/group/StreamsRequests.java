package io.kq.broker.kafka.group;

import io.kq.broker.request.group.GroupLimits;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.heartbeat.StreamsHeartbeat;
import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.Topology;
import io.kq.metadata.streams.TopologyRules;
import io.kq.protocol.SortedCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses a StreamsGroupHeartbeat request. Task offsets are ignored, because only the assignment of
 * warm-up tasks needs them. Pure.
 */
final class StreamsRequests {
    private static final int UNCHANGED = -1;
    private static final int GROUPS_PER_TOPIC_MAX = 8;

    private StreamsRequests() {}

    static StreamsHeartbeat parse(
            StreamsGroupHeartbeatRequestData body, MemberHeartbeat.Client client) {
        MemberHeartbeat member =
                new MemberHeartbeat(
                        body.groupId(),
                        body.memberId(),
                        body.memberEpoch(),
                        Fields.orEmpty(body.instanceId()),
                        client,
                        new MemberHeartbeat.Changes(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                body.rebalanceTimeoutMs() == UNCHANGED
                                        ? OptionalInt.empty()
                                        : OptionalInt.of(body.rebalanceTimeoutMs())),
                        Optional.empty());
        return new StreamsHeartbeat(
                member.withoutUnusedFields(),
                Optional.ofNullable(body.topology())
                        .map(one -> new StreamsHeartbeat.Joining(topology(one), profile(body))),
                owned(body),
                body.endpointInformationEpoch(),
                body.shutdownApplication());
    }

    private static StreamsProfile profile(StreamsGroupHeartbeatRequestData body) {
        return new StreamsProfile(
                Fields.orEmpty(body.processId()),
                Optional.ofNullable(body.userEndpoint())
                        .map(one -> new StreamsProfile.Endpoint(one.host(), one.port())),
                Fields.orEmpty(body.rackId()),
                pairs(body.clientTags()),
                0);
    }

    private static Optional<Tasks> owned(StreamsGroupHeartbeatRequestData body) {
        long present =
                Stream.of(body.activeTasks(), body.standbyTasks(), body.warmupTasks())
                        .filter(Objects::nonNull)
                        .count();
        if (present == 0) {
            return Optional.empty();
        }
        if (present < 3) {
            throw GroupLimits.invalid(
                    "tasks", "active, standby and warm-up tasks must be sent together");
        }
        List<Task> standby = tasks(body.standbyTasks());
        standby.addAll(tasks(body.warmupTasks()));
        return Optional.of(Tasks.running(tasks(body.activeTasks()), standby));
    }

    private static List<Task> tasks(List<TaskIds> ids) {
        List<Task> tasks = new ArrayList<>();
        for (TaskIds one : ids) {
            // Checked first, because every task is compared by it.
            GroupLimits.text("tasks", one.subtopologyId(), TopologyRules.SUBTOPOLOGY_ID_CHARS_MAX);
            for (int partition : one.partitions()) {
                if (partition < 0) {
                    throw GroupLimits.invalid("tasks", "a task's partition must not be negative");
                }
                tasks.add(new Task(one.subtopologyId(), partition));
            }
        }
        return tasks;
    }

    private static Topology topology(StreamsGroupHeartbeatRequestData.Topology topology) {
        return new Topology(
                topology.epoch(),
                topology.subtopologies().stream().map(StreamsRequests::subtopology).toList());
    }

    private static Topology.Subtopology subtopology(
            StreamsGroupHeartbeatRequestData.Subtopology subtopology) {
        if (!subtopology.sourceTopicRegex().isEmpty()) {
            throw TopologyRules.invalid(
                    "Source topic patterns need group.protocol=classic, as in Kafka.");
        }
        requireFewGroups(subtopology);
        return new Topology.Subtopology(
                subtopology.subtopologyId(),
                SortedCopy.setOf(subtopology.sourceTopics()),
                SortedCopy.setOf(subtopology.repartitionSinkTopics()),
                subtopology.repartitionSourceTopics().stream().map(StreamsRequests::topic).toList(),
                subtopology.stateChangelogTopics().stream().map(StreamsRequests::topic).toList(),
                subtopology.copartitionGroups().stream()
                        .map(group -> copartitioned(group, subtopology))
                        .toList());
    }

    /** Indexes are short, so otherwise a small request could repeat long names in many groups. */
    private static void requireFewGroups(StreamsGroupHeartbeatRequestData.Subtopology subtopology) {
        long inputs =
                (long) subtopology.sourceTopics().size()
                        + subtopology.repartitionSourceTopics().size();
        long indexes =
                subtopology.copartitionGroups().stream()
                        .mapToLong(group ->
                                (long) group.sourceTopics().size()
                                        + group.repartitionSourceTopics().size())
                        .sum();
        if (indexes > GROUPS_PER_TOPIC_MAX * inputs) {
            throw TopologyRules.invalid(
                    "Its topics are in more than "
                            + GROUPS_PER_TOPIC_MAX
                            + " copartition groups each.");
        }
    }

    /** The group names its topics by their positions in the subtopology's lists. */
    private static Set<String> copartitioned(
            CopartitionGroup group, StreamsGroupHeartbeatRequestData.Subtopology subtopology) {
        Set<String> names = new TreeSet<>();
        group.sourceTopics().forEach(index -> names.add(at(subtopology.sourceTopics(), index)));
        group.repartitionSourceTopics()
                .forEach(index ->
                        names.add(at(subtopology.repartitionSourceTopics(), index).name()));
        return names;
    }

    private static <T> T at(List<T> topics, int index) {
        if (index < 0 || index >= topics.size()) {
            throw TopologyRules.invalid("A copartition group has the unknown index " + index + ".");
        }
        return topics.get(index);
    }

    /** Kafka Streams sends -1 for the default replication factor, and the protocol specifies 0. */
    private static Topology.InternalTopic topic(TopicInfo topic) {
        return new Topology.InternalTopic(
                topic.name(),
                topic.partitions(),
                Math.max(0, topic.replicationFactor()),
                pairs(topic.topicConfigs()));
    }

    private static Map<String, String> pairs(@Nullable List<KeyValue> pairs) {
        Map<String, String> map = new TreeMap<>();
        if (pairs != null) {
            pairs.forEach(pair -> map.put(pair.key(), pair.value()));
        }
        return map;
    }
}
