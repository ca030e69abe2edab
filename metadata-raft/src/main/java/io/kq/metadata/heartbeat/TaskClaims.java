package io.kq.metadata.heartbeat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.metadata.group.GroupMember;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.Topology;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Presents claims on tasks to {@link Reconciliation} as partitions, of one imaginary topic for each
 * subtopology and kind of claim. A streams member reports tasks, which outlive the ids of their
 * topics, so its real partitions cannot tell when a revocation is complete. Never stored. Pure.
 */
final class TaskClaims {
    private static final String OPEN = "open ";
    private static final String ACTIVE = "active ";

    private TaskClaims() {}

    /** The member as its heartbeats see it. A consumer is unchanged. */
    static GroupMember view(GroupMember member) {
        if (member.info().streams().isEmpty()) {
            return member;
        }
        return GroupMember.of(
                member.id(),
                member.info(),
                member.epoch(),
                member.version(),
                owned(member.tasks().assigned(), member.epoch()),
                owned(member.tasks().revoking(), member.epoch()));
    }

    private static Map<TopicIdPartition, Integer> owned(Tasks tasks, int epoch) {
        Map<TopicIdPartition, Integer> owned = new HashMap<>();
        encode(tasks).forEach(claim -> owned.put(claim, epoch));
        return owned;
    }

    static Set<TopicIdPartition> encode(Tasks tasks) {
        Set<TopicIdPartition> claims = new HashSet<>();
        encode(OPEN, tasks.open(), claims);
        encode(ACTIVE, tasks.active(), claims);
        return claims;
    }

    private static void encode(String kind, Set<Task> tasks, Set<TopicIdPartition> claims) {
        Tasks.bySubtopology(tasks)
                .forEach((subtopology, partitions) -> {
                    UUID id = id(kind, subtopology);
                    partitions.forEach(one -> claims.add(new TopicIdPartition(id, one)));
                });
    }

    static Tasks decode(Set<TopicIdPartition> claims, Topology topology) {
        return new Tasks(decode(OPEN, claims, topology), decode(ACTIVE, claims, topology));
    }

    private static Set<Task> decode(String kind, Set<TopicIdPartition> claims, Topology topology) {
        Map<UUID, String> subtopologies = new HashMap<>();
        topology.subtopologies().forEach(one -> subtopologies.put(id(kind, one.id()), one.id()));
        Set<Task> tasks = new TreeSet<>();
        for (TopicIdPartition claim : claims) {
            String subtopology = subtopologies.get(claim.topicId());
            if (subtopology != null) {
                tasks.add(new Task(subtopology, claim.partition()));
            }
        }
        return tasks;
    }

    private static UUID id(String kind, String subtopology) {
        return UUID.nameUUIDFromBytes((kind + subtopology).getBytes(UTF_8));
    }
}
