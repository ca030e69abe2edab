package io.kq.metadata.controller;

import io.kq.metadata.decision.ElectionDecisions.Compared;
import io.kq.metadata.decision.LogComparison.DeleteFirst;
import io.kq.metadata.decision.LogComparison.Elect;
import io.kq.metadata.decision.LogComparison.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the results of elections by log comparison, which the controller holds when all candidates
 * for a partition have restarted uncleanly. It logs each elected leader, and periodically warns
 * about the partitions that stay offline. Used only on the controller's event loop.
 */
final class ComparisonLog {

    private static final Logger LOG = LoggerFactory.getLogger(ComparisonLog.class);

    /** Nodes that start together need a moment to open their logs; that is not worth a warning. */
    private static final Duration FIRST_WARNING = Duration.ofSeconds(5);

    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private boolean waiting;
    private long nextWarningNanos;

    /** Logs the results, and returns whether any of the partitions got a leader. */
    boolean log(List<Compared> partitions, long nowNanos) {
        List<Compared> offline = new ArrayList<>();
        for (Compared partition : partitions) {
            if (partition.verdict() instanceof Elect elect) {
                logElection(partition, elect);
            } else {
                offline.add(partition);
            }
        }
        if (!waiting) {
            nextWarningNanos = nowNanos + FIRST_WARNING.toNanos();
        }
        waiting = !offline.isEmpty();
        if (waiting && nowNanos - nextWarningNanos >= 0) {
            nextWarningNanos = nowNanos + WARNING_INTERVAL.toNanos();
            LOG.warn("{}", warning(offline));
        }
        return offline.size() < partitions.size();
    }

    private static void logElection(Compared partition, Elect elect) {
        (elect.losesRecords() ? LOG.atWarn() : LOG.atInfo())
                .log(
                        "Elected the most complete log after unclean restarts{} partition={}-{}"
                                + " leader={} lastEpoch={} logEndOffset={}",
                        elect.losesRecords() ? "; committed records may have been lost" : "",
                        partition.topic(),
                        partition.id().partition(),
                        elect.leader().brokerId(),
                        elect.leader().log().lastEpoch(),
                        elect.leader().log().endOffset());
    }

    /**
     * Builds the warning. It names only one partition, because the others may be offline for
     * different, temporary reasons.
     */
    static String warning(List<Compared> offline) {
        Compared first = offline.get(0);
        return String.format(
                Locale.ROOT,
                "Keeping %d partition(s) offline after unclean restarts, including %s-%d: %s, or"
                    + " accept data loss in this partition with: kq leaders --elect --election-type"
                    + " unclean --topic %2$s --partition %3$d%s",
                offline.size(),
                first.topic(),
                first.id().partition(),
                cause(first),
                offline.size() > 1
                        ? " (list the others with: kq topics --describe --unavailable-partitions)"
                        : "");
    }

    private static String cause(Compared partition) {
        if (partition.verdict() instanceof Wait wait) {
            return "brokers "
                    + wait.missing()
                    + " may have committed records that the others lack. Start them";
        }
        if (partition.verdict() instanceof DeleteFirst pending) {
            return "broker "
                    + pending.leader().brokerId()
                    + " has not yet deleted the records before offset "
                    + pending.startOffset()
                    + ", as another replica has. Check its disk";
        }
        return "no readable log is known to have all committed records. Restore the newest copy of"
                + " the data";
    }
}
