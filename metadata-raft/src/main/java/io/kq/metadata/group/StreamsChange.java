package io.kq.metadata.group;

import static java.util.Objects.requireNonNull;

import io.kq.metadata.assignor.TargetAssignment;
import io.kq.metadata.streams.MemberTasks;
import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.TaskAssignor;
import io.kq.metadata.streams.TaskHandOver;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.TopicLayout;
import io.kq.metadata.streams.Topology;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/**
 * The end of a {@link GroupChange} in a streams group. It assigns and hands over tasks, and derives
 * the members' partitions from their active ones, so that commits and lag follow the rules of any
 * consumer group (rule 21). Pure.
 */
final class StreamsChange {
    private final ConsumerGroup before;
    private final SortedMap<String, GroupMember> members;
    private final TopicIndex topics;
    private final Map<UUID, Integer> partitionCounts;
    private final TopicLayout layout;
    private final StreamsState state;
    private final Map<String, Set<String>> inputs;

    StreamsChange(
            ConsumerGroup before,
            StreamsState requested,
            SortedMap<String, GroupMember> members,
            TopicIndex topics,
            Map<UUID, Integer> partitionCounts) {
        this.before = before;
        this.members = members;
        this.topics = topics;
        this.partitionCounts = partitionCounts;
        this.layout = TopicLayout.of(requested.topology(), topics::partitionCount);
        this.state =
                members.isEmpty()
                        ? StreamsState.of(requested.topology())
                        : requested.withProblem(layout.problem());
        this.inputs = requested.topology().inputsBySubtopology();
    }

    /** Why the group needs a new target even if its members and input topics are the same. */
    Optional<String> reason() {
        boolean wasReady = before.topicProblem().isEmpty();
        if (wasReady != state.problem().isEmpty()) {
            return Optional.of(wasReady ? "its topics are not ready" : "its topics are ready");
        }
        int standbys = standbyReplicas(members.values());
        return standbys == before.standbyReplicas()
                ? Optional.empty()
                : Optional.of("it has " + standbys + " standby replicas now");
    }

    static int standbyReplicas(Collection<GroupMember> members) {
        return members.stream()
                .flatMap(member -> member.info().streams().stream())
                .mapToInt(StreamsProfile::standbyReplicas)
                .max()
                .orElse(0);
    }

    /** The group with a new target. */
    ConsumerGroup assigned(int epoch, String reason) {
        List<Task> tasks = new ArrayList<>();
        Set<Task> stateful = new TreeSet<>();
        for (Topology.Subtopology subtopology : state.topology().subtopologies()) {
            for (int partition = 0; partition < layout.taskCount(subtopology.id()); partition++) {
                Task task = new Task(subtopology.id(), partition);
                tasks.add(task);
                if (!subtopology.changelogs().isEmpty()) {
                    stateful.add(task);
                }
            }
        }
        List<TaskAssignor.Member> candidates =
                members.values().stream()
                        .map(one ->
                                new TaskAssignor.Member(
                                        one.id(), processOf(one.id()), one.tasks().target()))
                        .toList();
        Map<String, Tasks> target =
                TaskAssignor.assign(candidates, tasks, stateful, standbyReplicas(members.values()));
        return handedOver(epoch, reason, member -> requireNonNull(target.get(member.id())));
    }

    /** The group with those tasks of its target that still exist. */
    ConsumerGroup kept(int epoch, String reason) {
        return handedOver(epoch, reason, member -> member.tasks().target().filter(this::exists));
    }

    private boolean exists(Task task) {
        return task.partition() < layout.taskCount(task.subtopology());
    }

    private String processOf(String memberId) {
        return requireNonNull(members.get(memberId)).info().streams().orElseThrow().processId();
    }

    private ConsumerGroup handedOver(
            int epoch, String reason, Function<GroupMember, Tasks> targetOf) {
        Map<String, MemberTasks> current = new TreeMap<>();
        members.forEach(
                (id, member) -> current.put(id, member.tasks().withTarget(targetOf.apply(member))));
        Map<String, MemberTasks> next = TaskHandOver.proceed(current, this::processOf);

        SortedMap<String, GroupMember> moved = new TreeMap<>();
        Map<String, Set<TopicIdPartition>> target = new HashMap<>();
        members.forEach((id, member) -> {
            MemberTasks tasks = requireNonNull(next.get(id));
            moved.put(id, withTasks(member, tasks, epoch));
            target.put(id, partitions(tasks.target()));
        });
        return new ConsumerGroup(
                before.id(),
                epoch,
                reason,
                partitionCounts,
                moved,
                new TargetAssignment(target),
                Optional.of(state));
    }

    private GroupMember withTasks(GroupMember member, MemberTasks tasks, int groupEpoch) {
        int epoch = tasks.revoking().isEmpty() ? groupEpoch : member.epoch();
        return member.with(
                epoch,
                sinceEpochs(tasks.assigned(), member, epoch),
                sinceEpochs(tasks.revoking(), member, epoch),
                tasks);
    }

    private Map<TopicIdPartition, Integer> sinceEpochs(Tasks tasks, GroupMember member, int epoch) {
        Map<TopicIdPartition, Integer> since = new HashMap<>();
        for (TopicIdPartition partition : partitions(tasks)) {
            Integer earlier = member.ownedSince(partition);
            since.put(partition, earlier == null ? epoch : earlier);
        }
        return since;
    }

    /** The input topics of one subtopology need not have equal partition counts. */
    private Set<TopicIdPartition> partitions(Tasks tasks) {
        Set<TopicIdPartition> partitions = new TreeSet<>();
        for (Task task : tasks.active()) {
            for (String name : requireNonNull(inputs.get(task.subtopology()))) {
                TopicIndex.Topic topic = topics.byName().get(name);
                if (topic != null && task.partition() < topic.partitionCount()) {
                    partitions.add(new TopicIdPartition(topic.id(), task.partition()));
                }
            }
        }
        return partitions;
    }
}
