package io.kq.broker.request.group;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.TopicLayout;
import io.kq.metadata.streams.TopicProblem;
import io.kq.metadata.streams.Topology;
import io.kq.metadata.streams.Topology.InternalTopic;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * The part of a {@link DescribedGroup} that only a streams group has.
 *
 * @param status the name of a {@link TopicProblem.Kind}; empty if the group's topics have no
 *     problem
 * @param shutdownRequester the member that asked all instances to stop; empty if none has
 */
public record DescribedStreams(
        String status,
        String statusDetail,
        String shutdownRequester,
        int topologyEpoch,
        List<Subtopology> subtopologies,
        List<Member> members) {
    /** A subtopology, with the topics that it reads or keeps its state in. */
    public record Subtopology(
            String id,
            int taskCount,
            List<String> sourceTopics,
            List<String> repartitionTopics,
            List<String> changelogTopics) {}

    /**
     * One stream thread.
     *
     * @param endpoint as HOST:PORT; empty if it has none
     * @param running its current tasks, including those that it must revoke
     */
    public record Member(
            String id, String processId, String endpoint, Tasks running, Tasks target) {}

    static Optional<DescribedStreams> of(Group group, ToIntFunction<String> partitionCounts) {
        return group instanceof ConsumerGroup consumer
                ? consumer.streams().map(state -> of(consumer, state, partitionCounts))
                : Optional.empty();
    }

    private static DescribedStreams of(
            ConsumerGroup group, StreamsState state, ToIntFunction<String> partitionCounts) {
        Topology topology = state.topology();
        TopicLayout layout = TopicLayout.of(topology, partitionCounts);
        Optional<TopicProblem> problem = state.explainedProblem();
        return new DescribedStreams(
                problem.map(one -> one.kind().name()).orElse(""),
                problem.map(TopicProblem::detail).orElse(""),
                state.shutdownRequester(),
                topology.epoch(),
                topology.subtopologies().stream().map(one -> subtopology(one, layout)).toList(),
                group.members().values().stream().map(DescribedStreams::member).toList());
    }

    private static Subtopology subtopology(Topology.Subtopology subtopology, TopicLayout layout) {
        return new Subtopology(
                subtopology.id(),
                layout.taskCount(subtopology.id()),
                List.copyOf(subtopology.sourceTopics()),
                subtopology.repartitionSources().stream().map(InternalTopic::name).toList(),
                subtopology.changelogs().stream().map(InternalTopic::name).toList());
    }

    private static Member member(GroupMember member) {
        StreamsProfile profile = member.info().streams().orElseThrow();
        return new Member(
                member.id(),
                profile.processId(),
                profile.endpoint().map(Object::toString).orElse(""),
                member.tasks().owned(),
                member.tasks().target());
    }

    /**
     * Returns the description with only the visible topics. If any topic is hidden, the status
     * detail is dropped, because it may name that topic.
     */
    DescribedStreams showing(Predicate<String> visible) {
        List<Subtopology> shown =
                subtopologies.stream()
                        .map(one ->
                                new Subtopology(
                                        one.id(),
                                        one.taskCount(),
                                        one.sourceTopics().stream().filter(visible).toList(),
                                        one.repartitionTopics().stream().filter(visible).toList(),
                                        one.changelogTopics().stream().filter(visible).toList()))
                        .toList();
        String detail = shown.equals(subtopologies) ? statusDetail : "";
        return new DescribedStreams(
                status, detail, shutdownRequester, topologyEpoch, shown, members);
    }
}
