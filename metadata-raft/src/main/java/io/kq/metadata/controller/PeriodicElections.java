package io.kq.metadata.controller;

import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.ElectionDecisions;
import io.kq.metadata.decision.ElectionDecisions.Compared;
import io.kq.metadata.decision.LogSurvey;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the periodic leader elections, those that no fencing or unfencing of a broker triggers. It
 * holds soft state for one term, and is used only on the controller's event loop.
 *
 * <p>Where all candidates for a partition have restarted uncleanly, any of them may have lost
 * committed records, so it asks them for the state of their logs (a <i>survey</i>) and elects the
 * most complete one (replication rule 24). It starts unclean elections where a topic allows them
 * (rule 25), and moves leadership back to preferred leaders to restore the balance (rule 26).
 */
final class PeriodicElections {

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicElections.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Limits the preferred elections per check, so that not all clients are redirected at once. */
    private static final int PREFERRED_ELECTIONS_PER_CHECK_MAX = 200;

    /** The most partitions in one log survey. The rest wait for the next. */
    private static final int PARTITIONS_PER_SURVEY_MAX = 1_000;

    private final ControllerWritePath writePath;
    private final Consumer<MetadataRecord> comparisonObserver;

    /** Asks the running brokers for the state of their logs. */
    private final LogSurveys surveys;

    private final UncleanElector unclean;
    private final ComparisonLog comparisonLog = new ComparisonLog();
    private final long preferredDelayNanos;

    private final DisplacedScan comparisonScan = new DisplacedScan();
    private final DisplacedScan preferredScan = new DisplacedScan();

    /** When each partition first became eligible for a preferred leader election. */
    private final FirstSeen<TopicIdPartition> preferredEligibleSince = new FirstSeen<>();

    private long lastCheckNanos;
    private boolean surveying;
    private boolean restoring;

    PeriodicElections(
            ControllerWritePath writePath,
            ControllerPorts ports,
            ControllerConfig config,
            Consumer<MetadataRecord> comparisonObserver) {
        this.comparisonObserver = comparisonObserver;
        this.writePath = writePath;
        this.surveys = new LogSurveys(ports, config.commitStall());
        this.unclean = new UncleanElector(writePath, surveys, config);
        this.preferredDelayNanos = config.preferredLeaderPause().toNanos();
        this.lastCheckNanos = ports.clock().nanoTime() - CHECK_INTERVAL.toNanos();
    }

    void tick(long nowNanos) {
        if (nowNanos - lastCheckNanos >= CHECK_INTERVAL.toNanos()) {
            checkLeaders(nowNanos);
        }
    }

    /** Runs the next check at the next tick instead of after the full interval. */
    void checkSoon() {
        lastCheckNanos -= CHECK_INTERVAL.toNanos();
    }

    private void checkLeaders(long nowNanos) {
        lastCheckNanos = nowNanos;
        MetadataImage image = writePath.image();
        startLogComparison(image);
        unclean.check(image, nowNanos);
        restorePreferred(image, nowNanos);
        if (preferredScan.isMidPass()) {
            checkSoon();
        }
    }

    private static boolean isReadyForComparison(PartitionImage partition, MetadataImage image) {
        return ElectionDecisions.waitsForUnclean(partition)
                && partition.unclean().stream().allMatch(image::isUp);
    }

    private static boolean needsPreferredElection(PartitionImage partition, MetadataImage image) {
        return partition.hasLeader()
                && !partition.isReassigning()
                && ElectionDecisions.preferred(partition, image).isPresent();
    }

    private void startLogComparison(MetadataImage image) {
        if (surveying) {
            return;
        }
        List<PartitionRef> waiting =
                comparisonScan.step(
                        image,
                        ref -> isReadyForComparison(ref.state(), image),
                        PARTITIONS_PER_SURVEY_MAX);
        if (!waiting.isEmpty()) {
            surveying = true;
            surveys.make(waiting.stream().map(PartitionRef::id).toList(), image, this::onSurveyed);
        }
    }

    /**
     * Prepares an operator's unclean election by asking the brokers for their logs: of the named
     * partitions, or of all leaderless ones if it names none.
     */
    void survey(ElectLeaders operation, Consumer<ElectLeaders> callback) {
        MetadataImage image = writePath.image();
        List<TopicIdPartition> leaderless = new ArrayList<>();
        if (operation.partitions().isEmpty()) {
            image.displacedPartitions()
                    .filter(ref -> !ref.state().hasLeader())
                    .forEach(ref -> leaderless.add(ref.id()));
        } else {
            for (TopicPartition id : operation.partitions()) {
                image.topic(id.topic())
                        .map(topic -> new TopicIdPartition(topic.id(), id.partition()))
                        .ifPresent(leaderless::add);
            }
        }
        surveys.make(leaderless, image, results -> callback.accept(operation.with(results)));
    }

    private void onSurveyed(List<LogSurvey> found) {
        writePath.enqueue(
                PendingOperation.internal(
                        (image, turn) -> compare(found, image),
                        new Outcome<>(this::onCompared, error -> surveying = false)));
    }

    private Decision<List<Compared>> compare(List<LogSurvey> found, MetadataImage image) {
        Decision<List<Compared>> decision = ElectionDecisions.electByComparison(found, image);
        decision.records().forEach(comparisonObserver);
        return decision;
    }

    private void onCompared(List<Compared> partitions) {
        surveying = false;
        surveys.requestDeletions(partitions, writePath.image());
        if (comparisonLog.log(partitions, lastCheckNanos)) {
            checkSoon();
        }
    }

    private void restorePreferred(MetadataImage image, long nowNanos) {
        List<TopicIdPartition> due = new ArrayList<>();
        for (PartitionRef ref :
                preferredScan.step(
                        image,
                        one -> needsPreferredElection(one.state(), image),
                        Integer.MAX_VALUE)) {
            long since = preferredEligibleSince.note(ref.id(), nowNanos);
            if (nowNanos - since >= preferredDelayNanos
                    && due.size() < PREFERRED_ELECTIONS_PER_CHECK_MAX) {
                due.add(ref.id());
            }
        }
        if (!preferredScan.isMidPass()) {
            preferredEligibleSince.endPass();
        }
        if (due.isEmpty() || restoring) {
            return;
        }
        restoring = true;
        writePath.enqueue(
                PendingOperation.internal(
                        (latest, turn) -> ElectionDecisions.restorePreferred(due, latest),
                        new Outcome<>(this::onPreferredElected, error -> restoring = false)));
    }

    private void onPreferredElected(int count) {
        restoring = false;
        if (count > 0) {
            LOG.info("Moved leadership back to preferred leaders partitions={}", count);
        }
    }
}
