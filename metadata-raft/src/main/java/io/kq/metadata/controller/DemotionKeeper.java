package io.kq.metadata.controller;

import io.kq.metadata.decision.BrokerDecisions;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.placement.Demotion;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Demotes the brokers that report a slow disk, which moves leaderships and ISR memberships away
 * from them, and reinstates those that recover. It lives for one controller term. The demotion is
 * applied again each second, because the broker may have received new partitions. It may also have
 * stayed in an ISR that would have been too small without it, and can leave once another replica
 * has rejoined. Used only on the controller's event loop.
 */
final class DemotionKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(DemotionKeeper.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final ControllerWritePath writePath;
    private final BrokerDecisions decisions;

    /** The latest disk condition that each broker has reported. */
    private final DiskReports reports;

    private long checkedNanos;

    /** The number of queued operations. The next check waits until they have finished. */
    private int pending;

    DemotionKeeper(
            ControllerWritePath writePath,
            BrokerDecisions decisions,
            DiskReports reports,
            long nowNanos) {
        this.writePath = writePath;
        this.decisions = decisions;
        this.reports = reports;
        this.checkedNanos = nowNanos;
    }

    void tick(long nowNanos) {
        if (pending > 0 || nowNanos - checkedNanos < INTERVAL.toNanos()) {
            return;
        }
        checkedNanos = nowNanos;
        for (DiskReport report : reports.current()) {
            int id = report.nodeId();
            long epoch = report.brokerEpoch();
            if (report.condition() == DiskReport.Condition.SLOW) {
                enqueue(
                        "Demoted broker={} cause=slow disk",
                        id,
                        (image, turn) -> decisions.demote(id, epoch, image));
            } else if (report.condition() == DiskReport.Condition.HEALTHY
                    && Demotion.isDemoted(id, writePath.image())) {
                enqueue(
                        "Reinstated broker={}",
                        id,
                        (image, turn) -> decisions.reinstate(id, epoch, image));
            }
        }
    }

    private void enqueue(String message, int brokerId, Decision.Decider<Boolean> decider) {
        boolean before = Demotion.isDemoted(brokerId, writePath.image());
        pending++;
        writePath.enqueue(
                PendingOperation.internal(
                        decider,
                        new Outcome<>(
                                demoted -> {
                                    pending--;
                                    if (demoted != before) {
                                        LOG.info(message, brokerId);
                                    }
                                },
                                refusal -> pending--)));
    }
}
