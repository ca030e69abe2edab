package io.kq.client.admin;

import java.util.List;

/**
 * The topology and tasks of a streams group (KIP-1071). Topics that the caller may not describe are
 * omitted.
 *
 * @param status why the members have no tasks, such as {@code MISSING_SOURCE_TOPICS}; empty if the
 *     group is ready or has no members
 * @param statusDetail a sentence that names the topics; empty unless the caller may describe all
 * @param shutdownRequester the member that has asked all instances to stop; otherwise empty
 */
public record StreamsDescription(
        String status,
        String statusDetail,
        String shutdownRequester,
        int topologyEpoch,
        List<Subtopology> subtopologies,
        List<Member> members) {
    public StreamsDescription {
        subtopologies = List.copyOf(subtopologies);
        members = List.copyOf(members);
    }

    /**
     * A part of the topology that runs as tasks of its own.
     *
     * @param taskCount 0 while the topics are not ready
     * @param repartitionTopics the internal topics that it reads
     */
    public record Subtopology(
            String id,
            int taskCount,
            List<String> sourceTopics,
            List<String> repartitionTopics,
            List<String> changelogTopics) {
        public Subtopology {
            sourceTopics = List.copyOf(sourceTopics);
            repartitionTopics = List.copyOf(repartitionTopics);
            changelogTopics = List.copyOf(changelogTopics);
        }
    }

    /**
     * One stream thread.
     *
     * @param processId the same for all threads of one instance
     * @param endpoint its {@code application.server}; empty if it has none
     * @param running includes the tasks that it has been asked to give up
     * @param target its tasks once the group is stable
     */
    public record Member(
            String memberId, String processId, String endpoint, Tasks running, Tasks target) {}

    /** A member's tasks by role. */
    public record Tasks(List<Task> active, List<Task> standby) {
        public Tasks {
            active = List.copyOf(active);
            standby = List.copyOf(standby);
        }
    }

    /** One partition of every input topic of a subtopology. */
    public record Task(String subtopology, int partition) {
        /** As Kafka Streams names it, such as {@code 0_3}. */
        @Override
        public String toString() {
            return subtopology + "_" + partition;
        }
    }
}
