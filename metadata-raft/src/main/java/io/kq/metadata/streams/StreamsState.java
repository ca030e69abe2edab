package io.kq.metadata.streams;

import java.util.Optional;

/**
 * What makes a consumer group a streams group. Immutable.
 *
 * @param problem present while the group has members but no tasks
 * @param creationError why the missing internal topics could not be created; otherwise empty
 * @param shutdownRequester the member that asked all instances to stop; otherwise empty
 */
public record StreamsState(
        Topology topology,
        Optional<TopicProblem> problem,
        String creationError,
        String shutdownRequester) {
    /** The state of a group without members. */
    public static StreamsState of(Topology topology) {
        return new StreamsState(topology, Optional.empty(), "", "");
    }

    public boolean lacksInternalTopics() {
        return lacksInternalTopics(problem);
    }

    private static boolean lacksInternalTopics(Optional<TopicProblem> problem) {
        return problem.filter(one -> one.kind() == TopicProblem.Kind.MISSING_INTERNAL_TOPICS)
                .isPresent();
    }

    /** The problem as members and operators see it. */
    public Optional<TopicProblem> explainedProblem() {
        return creationError.isEmpty()
                ? problem
                : problem.map(
                        one -> new TopicProblem(one.kind(), one.detail() + " " + creationError));
    }

    public StreamsState withProblem(Optional<TopicProblem> next) {
        return new StreamsState(
                topology, next, lacksInternalTopics(next) ? creationError : "", shutdownRequester);
    }

    public StreamsState withCreationError(String error) {
        return lacksInternalTopics()
                ? new StreamsState(topology, problem, error, shutdownRequester)
                : this;
    }

    /** The first request stands. */
    public StreamsState withShutdownRequest(String memberId) {
        return shutdownRequester.isEmpty()
                ? new StreamsState(topology, problem, creationError, memberId)
                : this;
    }
}
