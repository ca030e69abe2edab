package io.kq.metadata.controller;

import io.kq.metadata.decision.ElectionResult;
import io.kq.metadata.decision.LogSurvey;
import io.kq.metadata.decision.UncleanElectionPolicy;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.protocol.TopicIdPartition;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts unclean elections for topics with {@code unclean.leader.election.enable} (replication rule
 * 25). It waits one broker session timeout first: when brokers restart together, an out-of-sync
 * replica is often up a moment before one that has every record. It holds soft state for one
 * controller term, and is used only on the controller's event loop.
 */
final class UncleanElector {

    private static final Logger LOG = LoggerFactory.getLogger(UncleanElector.class);

    private static final int PARTITIONS_PER_SURVEY_MAX = 1_000;

    private final ControllerWritePath writePath;
    private final LogSurveys surveys;
    private final UncleanElectionPolicy policy;
    private final long delayNanos;

    private final DisplacedScan scan = new DisplacedScan();

    /** When each outage was first seen, or when its replicas were last asked for their logs. */
    private final FirstSeen<Outage> waitingSince = new FirstSeen<>();

    private boolean electing;

    /**
     * A period in which a partition has no leader. The leader epoch distinguishes two outages, even
     * if no check saw the leader between them.
     */
    private record Outage(TopicIdPartition partition, int leaderEpoch) {}

    UncleanElector(ControllerWritePath writePath, LogSurveys surveys, ControllerConfig config) {
        this.writePath = writePath;
        this.surveys = surveys;
        this.policy = new UncleanElectionPolicy(config.uncleanElectionDefault());
        this.delayNanos = config.brokerSession().toNanos();
    }

    /** Notes which partitions need an unclean election, and starts those that are due. */
    void check(MetadataImage image, long nowNanos) {
        List<Outage> due = nextDue(image, nowNanos);
        if (!electing && !due.isEmpty()) {
            electing = true;
            // Restart their wait, so that partitions for which no leader is found do not starve the
            // others.
            due.forEach(outage -> waitingSince.restart(outage, nowNanos));
            surveys.make(due.stream().map(Outage::partition).toList(), image, this::elect);
        }
        if (!scan.isMidPass()) {
            waitingSince.endPass();
        }
    }

    /** The outages of the scan's next step that have waited long enough, the oldest first. */
    private List<Outage> nextDue(MetadataImage image, long nowNanos) {
        Map<Outage, Long> waitedNanos = new LinkedHashMap<>();
        for (PartitionRef ref : scan.step(image, one -> isOutage(one, image), Integer.MAX_VALUE)) {
            Outage outage = new Outage(ref.id(), ref.state().leaderEpoch());
            waitedNanos.put(outage, nowNanos - waitingSince.note(outage, nowNanos));
        }
        return waitedNanos.entrySet().stream()
                .filter(entry -> entry.getValue() >= delayNanos)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(PARTITIONS_PER_SURVEY_MAX)
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isOutage(PartitionRef ref, MetadataImage image) {
        return UncleanElectionPolicy.hasOnlyUncleanCandidates(ref.state(), image)
                && policy.isEnabled(ref.topic(), image);
    }

    private void elect(List<LogSurvey> surveyed) {
        writePath.enqueue(
                PendingOperation.internal(
                        (image, turn) -> policy.elect(surveyed, image),
                        new Outcome<>(this::onElected, rejection -> electing = false)));
    }

    private void onElected(List<ElectionResult> results) {
        electing = false;
        for (ElectionResult result : results) {
            LOG.warn(
                    "Elected an unclean leader because unclean.leader.election.enable is true;"
                            + " acknowledged records may be lost partition={} leader={}"
                            + " logEndOffset={} formerIsrAndElr={}",
                    result.partition(),
                    result.leader(),
                    result.logEndOffset(),
                    result.hadAll());
        }
    }
}
