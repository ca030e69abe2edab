package io.kq.broker.continuity;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.continuity.core.Verdict;
import io.kq.broker.continuity.core.Verdict.Kind;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator why a voter waits or does not start. On the guard's loop. */
final class StartMessages {

    private static final Logger LOG = LoggerFactory.getLogger(StartMessages.class);

    /** An ordinary start has heard from the other voters by then, and logs nothing. */
    private static final Duration SILENT_AT_FIRST = Duration.ofSeconds(3);

    private static final Duration REPEAT = Duration.ofSeconds(30);

    private final int nodeId;
    private final long beganNanos;
    private @Nullable Verdict logged;
    private long loggedNanos;

    StartMessages(int nodeId, long nowNanos) {
        this.nodeId = nodeId;
        this.beganNanos = nowNanos;
    }

    /** Logs a verdict to wait when it is new, and again from time to time. */
    void waiting(Verdict verdict, long nowNanos) {
        boolean ordinary = verdict.kind() == Kind.AWAIT_VOTERS;
        if ((ordinary && nowNanos - beganNanos < SILENT_AT_FIRST.toNanos())
                || (verdict.equals(logged) && nowNanos - loggedNanos < REPEAT.toNanos())) {
            return;
        }
        logged = verdict;
        loggedNanos = nowNanos;
        if (ordinary) {
            LOG.warn(
                    "Waiting for a majority of the metadata voters to start; if they run, check"
                            + " their addresses in metadata.peers missing={}",
                    verdict.nodeIds());
        } else if (verdict.nodeIds().contains(nodeId)) {
            LOG.error(
                    "VOLUME_ROLLED_BACK: this voter's data directory is older than the other voters"
                        + " have seen it, so it may lack metadata and group offsets that it"
                        + " acknowledged. It does not vote until the others have a quorum without"
                        + " it, and then catches up. Start all other voters. If they are lost for"
                        + " good or were restored too, restart this node once with"
                        + " metadata.allow.rollback=true, which accepts the loss rolledBack={}",
                    verdict.nodeIds());
        } else {
            LOG.warn(
                    "VOLUME_ROLLED_BACK on voters {}: they do not count towards a majority. Start"
                            + " all other voters, or see the log of those nodes",
                    verdict.nodeIds());
        }
    }

    StartRefusedException diverged(Verdict verdict) {
        return StartRefusedException.failed(
                "METADATA_DIVERGED",
                "voters "
                        + verdict.nodeIds()
                        + " ran from an older copy of their volume, so this node and the running"
                        + " voters have different histories: this data directory may hold topics,"
                        + " records and group offsets that they lack. Its data is unchanged",
                "to keep the running cluster, move this node's data directories aside, start it"
                        + " empty and run `kq cluster replace-voter "
                        + nodeId
                        + "`; to keep this node's history instead, stop all nodes, run `kq server"
                        + " backup` here and restore the cluster from that file");
    }
}
