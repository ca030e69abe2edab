package io.kq.broker.request.group;

import io.kq.metadata.heartbeat.PollingMembers;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.RandomSource;

/** The entry point: all group operations of a node, shared by its listeners. */
public record GroupRequests(
        Coordinators coordinators,
        GroupPartitions partitions,
        GroupMembership membership,
        ClassicMembership classic,
        GroupOffsets offsets,
        GroupAdmin admin,
        GroupLists lists,
        ShareGroupRequests share,
        StreamsGroups streams) {

    /** Builds the operations over a node's coordinators. */
    public static GroupRequests of(
            Coordinators coordinators,
            LogStarts logStarts,
            EventLoop timers,
            GroupSettings settings,
            StreamsTopics.Creator topicCreator,
            RandomSource random,
            Clock clock) {
        GroupPartitions partitions = new GroupPartitions(coordinators::image);
        NegativeOffsets negatives = new NegativeOffsets(partitions, logStarts, timers);
        MemberIds memberIds = new MemberIds(random);
        PollingMembers polling = new PollingMembers(id -> partitions.topicName(id).isPresent());
        return new GroupRequests(
                coordinators,
                partitions,
                new GroupMembership(
                        coordinators,
                        partitions,
                        negatives,
                        memberIds,
                        settings,
                        polling,
                        new JoinWarnings("consumer", clock)),
                new ClassicMembership(coordinators, memberIds, settings, clock),
                new GroupOffsets(coordinators, partitions, negatives, polling),
                new GroupAdmin(coordinators, partitions, negatives),
                new GroupLists(coordinators),
                ShareGroupRequests.of(coordinators, partitions, memberIds, settings, clock),
                new StreamsGroups(
                        coordinators,
                        partitions,
                        settings,
                        polling,
                        new StreamsTopics(topicCreator, clock)));
    }
}
