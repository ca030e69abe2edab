package io.kq.metadata.controller;

import io.kq.metadata.decision.ElectionResult;
import io.kq.metadata.decision.LogSurvey;
import io.kq.metadata.decision.UncleanElectionPolicy;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts unclean elections for topics with {@code unclean.leader.election.enable} (rule 25). It
 * waits one broker session timeout first: when brokers restart together, an out-of-sync replica is
 * often up a moment before one that has every record. Soft state of one controller term. Loop
 * thread only.
 */
final class UncleanElector {

    private static final Logger LOG = LoggerFactory.getLogger(UncleanElector.class);

    private static final int PARTITIONS_PER_SURVEY_MAX = 1_000;

    private final ControllerTenure tenure;
    private final LogSurveys surveys;
    private final UncleanElectionPolicy policy;
    private final long delayNanos;

    /** When each outage was first seen or last surveyed, the oldest first. */
    private final Map<Outage, Long> waitingSince = new LinkedHashMap<>();

    private boolean electing;

    /** The epoch tells one outage from the next, even if no check saw the leader between them. */
    private record Outage(TopicIdPartition partition, int leaderEpoch) {}

    UncleanElector(ControllerTenure tenure, LogSurveys surveys, ControllerConfig config) {
        this.tenure = tenure;
        this.surveys = surveys;
        this.policy = new UncleanElectionPolicy(config.uncleanElectionDefault());
        this.delayNanos = config.brokerSession().toNanos();
    }

    /** Notes which partitions need an unclean election, and starts those that are due. */
    void check(MetadataImage image, long nowNanos) {
        Set<Outage> outages = outages(image);
        waitingSince.keySet().retainAll(outages);
        outages.forEach(outage -> waitingSince.putIfAbsent(outage, nowNanos));
        List<Outage> due =
                waitingSince.entrySet().stream()
                        .filter(entry -> nowNanos - entry.getValue() >= delayNanos)
                        .limit(PARTITIONS_PER_SURVEY_MAX)
                        .map(Map.Entry::getKey)
                        .toList();
        if (electing || due.isEmpty()) {
            return;
        }
        electing = true;
        for (Outage outage : due) {
            // To the end of the queue, so that undecidable partitions do not starve the others.
            waitingSince.remove(outage);
            waitingSince.put(outage, nowNanos);
        }
        surveys.make(due.stream().map(Outage::partition).toList(), image, this::elect);
    }

    private Set<Outage> outages(MetadataImage image) {
        return image.displacedPartitions()
                .filter(ref -> UncleanElectionPolicy.hasOnlyUncleanCandidates(ref.state(), image))
                .filter(ref -> policy.isEnabled(ref.topic(), image))
                .map(ref -> new Outage(ref.id(), ref.state().leaderEpoch()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private void elect(List<LogSurvey> surveyed) {
        tenure.enqueue(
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
