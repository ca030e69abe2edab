package io.kq.metadata.coordinator;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.shard.ShardImage;
import io.kq.runtime.work.WorkAge;

/**
 * Counts of consumer, classic and streams groups, summed over one or more coordinators.
 *
 * @param occupied the groups that have members
 * @param stalled the groups that wait for a member whose heartbeats or rebalance are overdue
 * @param notReady the streams groups that have long been unable to run because of a problem with
 *     their topics
 */
public record GroupActivity(int occupied, int stalled, int notReady) {
    public static final GroupActivity NONE = new GroupActivity(0, 0);

    public GroupActivity(int occupied, int stalled) {
        this(occupied, stalled, 0);
    }

    /**
     * Counts only the {@link #notReady} groups. It uses the timestamps in the log, which a failover
     * does not reset.
     */
    static GroupActivity ofStreams(ShardImage image, long wallMillis) {
        long count =
                image.groups().values().stream()
                        .filter(known ->
                                known.ifConsumer().flatMap(ConsumerGroup::topicProblem).isPresent())
                        .filter(known -> isOverdue(wallMillis - known.changedAtMillis()))
                        .count();
        return new GroupActivity(0, 0, (int) count);
    }

    public GroupActivity plus(GroupActivity other) {
        return new GroupActivity(
                occupied + other.occupied, stalled + other.stalled, notReady + other.notReady);
    }

    /**
     * Whether a member's heartbeats are overdue. Clients send at least three per session timeout,
     * so the threshold must be above a third of that timeout.
     */
    static boolean isSilent(long unheardMillis, int sessionMillis) {
        return isOverdue(unheardMillis) && unheardMillis >= sessionMillis * 2L / 5;
    }

    static boolean isOverdue(long waitMillis) {
        return waitMillis >= WorkAge.OVERDUE.toMillis();
    }
}
