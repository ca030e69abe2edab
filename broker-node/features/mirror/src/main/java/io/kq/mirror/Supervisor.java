package io.kq.mirror;

import io.kq.broker.admin.MirrorMetrics;
import io.kq.mirror.control.MirrorControl;
import io.kq.mirror.fetch.Copies;
import io.kq.mirror.fetch.LinkFetcher;
import io.kq.mirror.fetch.LocalBroker;
import io.kq.mirror.fetch.SchemaWatch;
import io.kq.mirror.schemas.SchemaLoop;
import io.kq.mirror.work.Cancellation;
import io.kq.mirror.work.Tasks;
import io.kq.mirror.work.Worker;
import io.kq.protocol.mirror.MirrorLink;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Keeps a fetcher for each active mirror, and on the active controller a sync for each mirror. */
final class Supervisor implements Worker.Loop {

    private static final Duration TICK = Duration.ofMillis(200);
    private static final int TICKS_PER_SAMPLE = 5;

    private final LocalBroker localBroker;
    private final Copies copies;
    private final SchemaWatch.Cluster schemas;
    private final Tasks comparisons;
    private final MirrorControl control;
    private final Map<MirrorLink, Worker> fetchers = new HashMap<>();
    private final Map<MirrorLink, Worker> syncs = new HashMap<>();
    private final Map<MirrorLink, Worker> schemaSyncs = new HashMap<>();
    private volatile List<MirrorMetrics.Sample> samples = List.of();
    private long tickCount;

    Supervisor(
            LocalBroker localBroker,
            Copies copies,
            SchemaWatch.Cluster schemas,
            Tasks comparisons,
            MirrorControl control) {
        this.localBroker = localBroker;
        this.copies = copies;
        this.schemas = schemas;
        this.comparisons = comparisons;
        this.control = control;
    }

    /** Any thread. */
    List<MirrorMetrics.Sample> samples() {
        return samples;
    }

    @Override
    public Duration step() {
        Collection<MirrorLink> links = localBroker.image().mirrors().links().values();
        keep(
                fetchers,
                "route",
                links.stream().filter(link -> link.state() == MirrorLink.State.ACTIVE).toList(),
                (link, cancellation) ->
                        new LinkFetcher(localBroker, link, copies, schemas, cancellation));
        boolean controls = control.isActive();
        keep(syncs, "sync", controls ? links : List.of(), control::syncLoop);
        keep(
                schemaSyncs,
                "schemas",
                controls ? links.stream().filter(SchemaLoop::isNeeded).toList() : List.of(),
                control::schemaLoop);
        if (controls) {
            control.tidy();
        } else {
            control.resign();
        }
        comparisons.expire();
        if (tickCount++ % TICKS_PER_SAMPLE == 0) {
            samples = copies.sample();
        }
        return TICK;
    }

    /** A mirror that has changed gets a new worker. */
    private static void keep(
            Map<MirrorLink, Worker> workers,
            String role,
            Collection<MirrorLink> wanted,
            BiFunction<MirrorLink, Cancellation, Worker.Loop> loop) {
        workers.forEach((link, worker) -> {
            if (!wanted.contains(link)) {
                worker.cancel();
            }
        });
        workers.keySet().retainAll(wanted);
        for (MirrorLink link : wanted) {
            if (!workers.containsKey(link)) {
                Cancellation cancellation = new Cancellation();
                workers.put(
                        link,
                        Worker.start(
                                link.name() + "-" + role,
                                cancellation,
                                loop.apply(link, cancellation)));
            }
        }
    }

    @Override
    public void end() {
        control.close();
        comparisons.close();
        List<Worker> all =
                Stream.of(fetchers, syncs, schemaSyncs)
                        .flatMap(workers -> workers.values().stream())
                        .toList();
        all.forEach(Worker::cancel);
        all.forEach(Worker::close);
    }
}
