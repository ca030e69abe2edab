package io.kq.broker.health;

import io.kq.metadata.coordinator.GroupActivity;
import io.kq.metadata.image.BrokerImage;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Findings about clients that make no progress although the nodes work. They are warnings only soon
 * after a fault of the cluster, so that no application can keep it unhealthy. Times are passed in,
 * and count from any fixed moment. Any thread.
 */
final class ClientFindings {
    /**
     * For backoffs, reconnects and a rebalance. A member with a default session that does not
     * return counts as silent before this has passed.
     */
    private static final Duration RESUMPTION = Duration.ofSeconds(20);

    /** Longer than the default session of a member that a fault has left behind. */
    private static final Duration AFTERMATH = Duration.ofMinutes(1);

    private final HungBrokers hungBrokers = new HungBrokers();

    private Duration sampled = Duration.ZERO;
    private Optional<Duration> outageSince = Optional.empty();

    /** The sum of the outages that clients have had no time to recover from, and their end. */
    private Duration earlierOutages = Duration.ZERO;

    private Duration outageEnded = Duration.ZERO;
    private GroupActivity groups = GroupActivity.NONE;
    private Duration aftermathUntil = Duration.ZERO;
    private Duration resumingUntil = Duration.ZERO;
    private Duration stalledUntil = Duration.ZERO;
    private int stalledCount;

    /**
     * Whether groups had members when the last outage began, or since. They may have expired in it,
     * or moved to a coordinator that started too late to know of it.
     */
    private boolean hadMembers;

    /** The cluster has been down since before this node started, while groups had members. */
    synchronized void restartedAfterOutage(Duration since) {
        outageSince = Optional.of(since);
        hadMembers = true;
    }

    /** This node has become the coordinator of a shard. */
    synchronized void tookOver(Duration now) {
        aftermathUntil = now.plus(AFTERMATH);
    }

    /** For the clients that waited on a hung broker, its return ends an outage. */
    synchronized void sampleBrokers(Duration now, Collection<BrokerImage> brokers) {
        if (hungBrokers.sample(now, brokers)) {
            resumingUntil = now.plus(RESUMPTION);
            aftermathUntil = now.plus(AFTERMATH);
        }
    }

    /**
     * Takes a sample.
     *
     * @param outage whether a Raft group has no leader, or a partition cannot be written
     * @param coordinated the groups of this node
     */
    synchronized void sample(Duration now, boolean outage, GroupActivity coordinated) {
        sampled = now;
        groups = coordinated;
        if (outageSince.isPresent()) {
            Duration length = outageLength(now);
            // A restart ends in two steps: first the quorum returns, and then the partitions do.
            if (length.compareTo(WorkAge.OVERDUE) >= 0 || isBefore(resumingUntil)) {
                resumingUntil = now.plus(RESUMPTION);
            }
            if (!outage) {
                aftermathUntil = now.plus(AFTERMATH);
                earlierOutages = length;
                outageEnded = now;
            }
        } else if (!isBefore(outageEnded.plus(RESUMPTION))) {
            earlierOutages = Duration.ZERO;
            if (!outage && !isBefore(resumingUntil) && !hungBrokers.isAnySuspected()) {
                hadMembers = false;
            }
        }
        hadMembers |= groups.occupied() > 0;
        if (groups.stalled() > 0 && isBefore(aftermathUntil)) {
            stalledUntil = now.plus(RESUMPTION);
            stalledCount = groups.stalled();
        }
        outageSince = outage ? Optional.of(outageSince.orElse(now)) : Optional.empty();
    }

    /** Zero if the last sample found no outage. */
    private Duration outageLength(Duration now) {
        return outageSince
                .map(since -> earlierOutages.plus(now.minus(since)))
                .orElse(Duration.ZERO);
    }

    private boolean isBefore(Duration end) {
        return sampled.compareTo(end) < 0;
    }

    /**
     * Names no group, because everybody who may check health sees the findings.
     *
     * @param mayWarn false in an upgraded cluster, whose scripts do not expect these warnings
     * @param outage whether one lasts now. It has findings of its own.
     */
    synchronized List<Finding> of(
            Duration now, int nodeId, boolean mayWarn, BooleanSupplier outage) {
        List<Finding> findings = new ArrayList<>();
        if (mayWarn && groups.occupied() > 0 && isBefore(stalledUntil)) {
            findings.add(
                    waiting(
                            FindingKind.GROUP_STALLED,
                            stalledCount,
                            "on coordinator " + nodeId + " after a failover or an outage."));
        } else if (groups.stalled() > 0) {
            findings.add(
                    waiting(
                            FindingKind.GROUP_WAITING,
                            groups.stalled(),
                            "on coordinator " + nodeId + "."));
        }
        if (groups.notReady() > 0) {
            findings.add(notReady(groups.notReady(), nodeId));
        }
        boolean resuming =
                isBefore(resumingUntil) || outageLength(now).compareTo(WorkAge.OVERDUE) >= 0;
        if (mayWarn && hadMembers && resuming && !outage.getAsBoolean()) {
            findings.add(
                    Finding.of(
                            FindingKind.CLIENTS_RESUMING,
                            1,
                            "Consumers may not have resumed after an outage that node "
                                    + nodeId
                                    + " saw.",
                            "Clients back off, reconnect and rebalance before they continue.",
                            "wait " + RESUMPTION.toSeconds() + " s"));
        }
        return findings;
    }

    private static Finding notReady(int count, int nodeId) {
        return Finding.of(
                FindingKind.STREAMS_NOT_READY,
                count,
                Phrases.count(count, "streams group", "has", "have")
                        + " members but no tasks on coordinator "
                        + nodeId
                        + ".",
                "The application processes nothing until its topics exist with the right partition"
                        + " counts.",
                "kq groups --describe --all-groups --state");
    }

    private static Finding waiting(FindingKind kind, int count, String where) {
        return Finding.of(
                kind,
                count,
                Phrases.count(count, "consumer group", "has", "have")
                        + " waited for a silent or slow member "
                        + where,
                "Its partitions are not consumed until it responds, or its session or rebalance"
                        + " timeout expires.",
                "kq groups --describe --all-groups");
    }
}
