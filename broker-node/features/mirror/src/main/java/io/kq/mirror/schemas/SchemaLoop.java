package io.kq.mirror.schemas;

import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.sync.Target;
import io.kq.mirror.work.Worker;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.time.Duration;

/**
 * Polls the source's registry for new ids, and after a failover reads it once more. It has its own
 * thread, so that neither the schemas nor the ACLs and offsets wait for the others.
 */
public final class SchemaLoop implements Worker.Loop {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Whole reads that keep being repeated take at most a tenth of the registry's time. */
    static final int PAUSE_FACTOR = 9;

    private final Target target;
    private final SchemaSync sync;
    private final RemoteCluster source;
    private long sweptNanos;

    public SchemaLoop(Target target, SchemaSync sync) {
        this.target = target;
        this.sync = sync;
        this.source = target.openSource();
        this.sweptNanos = target.nanoTime();
    }

    public static boolean isNeeded(MirrorLink link) {
        return (link.state() == MirrorLink.State.ACTIVE
                        || link.state() == MirrorLink.State.FAILED_OVER)
                && isNeeded(link.selection());
    }

    static boolean isNeeded(MirrorSelection selection) {
        return !selection.skipped().contains(Part.SCHEMAS);
    }

    @Override
    public Duration step() {
        Duration interval = target.local().syncInterval();
        if (target.image().mirrors().link(target.mirror()).filter(this::isActive).isEmpty()) {
            return copyLate(interval);
        }
        boolean sweeps = target.nanoTime() - sweptNanos >= interval.toNanos();
        if (!sync.poll(target, source, sweeps)) {
            source.close();
            return interval;
        }
        if (sweeps) {
            sweptNanos = target.nanoTime();
        }
        return POLL_INTERVAL;
    }

    private boolean isActive(MirrorLink link) {
        return link.state() == MirrorLink.State.ACTIVE;
    }

    private Duration copyLate(Duration interval) {
        long startNanos = target.nanoTime();
        boolean done = sync.copyLate(target, source);
        source.close();
        Duration spent = Duration.ofNanos(target.nanoTime() - startNanos);
        return done ? interval : interval.plus(spent.multipliedBy(PAUSE_FACTOR));
    }

    @Override
    public void end() {
        source.close();
    }
}
