package io.kq.mirror.schemas;

import io.kq.broker.schema.core.RegistryState;
import io.kq.mirror.local.LocalCluster;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.source.SourceFile;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.Report;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.runtime.Clock;
import io.kq.schema.copy.ImportProblem;
import io.kq.schema.copy.RegistryCopy;
import io.kq.schema.copy.RegistryException;
import io.kq.schema.copy.SourceRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Orders the schema syncs of one mirror, which its background thread and commands both run. Any
 * thread.
 */
public final class SchemaSync {
    /** Held while the whole registry is read, which the background then need not do. */
    private final ReentrantLock readLock = new ReentrantLock();

    /** Keeps a write from setting IMPORT mode again after the cutover. */
    private final ReentrantLock writeLock = new ReentrantLock(true);

    private final RequestPacer pacer = new RequestPacer();
    private final RegistryProgress progress = new RegistryProgress();
    private final Set<Integer> awaitedIds = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> failure = Optional.empty();

    /** When the last poll began that left out no schema, except those that can never be copied. */
    private volatile OptionalLong completeNanos = OptionalLong.empty();

    /** Until then, records that only may have an id cause no further whole read. */
    private volatile OptionalLong restUntilNanos = OptionalLong.empty();

    /**
     * How long ago the last complete poll began.
     *
     * @param awaitedId one for which records wait, and for which the next poll therefore looks; 0
     *     if they may have none
     */
    public Optional<Duration> pollAge(Clock clock, OptionalInt awaitedId) {
        awaitedId.ifPresent(awaitedIds::add);
        return completeNanos.stream()
                .mapToObj(start -> Duration.ofNanos(clock.nanoTime() - start))
                .findAny();
    }

    /** For a command that creates the mirror, and then calls {@link #all}. */
    public void holdingFirstRead(Runnable work) {
        locked(readLock, work);
    }

    /** Reads the whole registry. Empty if there is none, or it is skipped or cannot be read. */
    public Optional<RegistryReading> all(Round round, boolean reverse) {
        List<RegistryReading> read = new ArrayList<>();
        if (hasRegistry(round)) {
            round.part(
                    Part.SCHEMAS, () -> locked(readLock, () -> read.add(readAll(round, reverse))));
        }
        return read.stream().findFirst();
    }

    private RegistryReading readAll(Round round, boolean reverse) {
        Consumer<String> warnings =
                warning -> round.report().warn(warning.replaceFirst("^WARNING: ", ""));
        RegistryPass pass = pass(round.target(), round.source());
        if (round.mode() == Round.Mode.APPLY && round.link().state() == MirrorLink.State.ACTIVE) {
            // Even if the source cannot be read: a failover must skip its ids.
            whileActive(round.target(), () -> new ImportMode(round.target()).enter(reverse));
            RegistryReading reading = pass.copyAll(warnings);
            // An id that no subject shows must not cause a whole read behind the fence.
            pass.copyNewIds(1);
            report(round, progress.problems());
            return reading;
        }
        RegistryReading reading =
                new RegistryReading(
                        pass.local().state(), RegistryCopy.readInBulk(pass.source(), warnings));
        report(round, reading.source().problems());
        if (round.mode() == Round.Mode.PREVIEW && !reverse) {
            report(round, reading.preview());
        }
        return reading;
    }

    /**
     * Copies the ids that are new since {@link #all}, and with {@code withSubjects} the subjects.
     */
    public void catchUp(Round round, boolean withSubjects) {
        if (hasRegistry(round)) {
            round.part(
                    Part.SCHEMAS,
                    () -> {
                        RegistryPass pass = pass(round.target(), round.source());
                        pass.copyNewIds(withSubjects ? RegistryPass.ID_GAP_MAX : 1);
                        if (withSubjects) {
                            pass.copySubjects(false);
                        }
                    });
            report(round, progress.problems());
        }
    }

    /** The highest id after a catch-up; empty if that fails, or needs a whole read first. */
    public OptionalInt highestCopiedId(Round round) {
        if (round.source()
                .file()
                .find(RemoteCluster.REGISTRY_URL)
                .filter(progress::follows)
                .isEmpty()) {
            return OptionalInt.empty();
        }
        Report problems = new Report();
        catchUp(round.reportingTo(problems), true);
        return problems.differences().isEmpty()
                ? OptionalInt.of(round.local().registry().state().highestId())
                : OptionalInt.empty();
    }

    /** Reports what the background has found, without a request. */
    public void reportProblems(Round round) {
        if (hasRegistry(round)) {
            failure.ifPresent(why ->
                    round.report()
                            .differs("The part 'schemas' (see --skip) cannot be copied: " + why));
            report(round, progress.problems());
        }
    }

    /** One step of the background. Returns whether it has succeeded. */
    boolean poll(Target target, RemoteCluster source, boolean sweeps) {
        try {
            long startNanos = target.nanoTime();
            if (source.reload().find(RemoteCluster.REGISTRY_URL).isEmpty()) {
                completeNanos = OptionalLong.of(startNanos);
            } else {
                follow(target, source, sweeps, startNanos);
            }
            failure = Optional.empty();
        } catch (SourceException | RegistryException | RejectedException e) {
            failure = Optional.of(String.valueOf(e.getMessage()));
        }
        return failure.isEmpty();
    }

    private void follow(Target target, RemoteCluster source, boolean sweeps, long startNanos) {
        RegistryPass pass = pass(target, source);
        if (progress.follows(pass.url())) {
            Set<Integer> awaited = new HashSet<>(awaitedIds);
            awaitedIds.removeAll(awaited);
            boolean crossesGaps = sweeps || !awaited.isEmpty();
            boolean complete =
                    pass.copyNewIds(crossesGaps ? RegistryPass.ID_GAP_MAX : 1)
                            || readAllFor(awaited, pass, target);
            if (sweeps) {
                pass.copySubjects(true);
            }
            if (complete && !progress.hasUnreadSubjects()) {
                completeNanos = OptionalLong.of(startNanos);
            }
        } else if (readLock.tryLock()) {
            try {
                var _ = source.cluster().requireSourceOf(target.link());
                whileActive(target, () -> new ImportMode(target).enter(false));
                pass.copyAll(warning -> {});
            } finally {
                readLock.unlock();
            }
        }
    }

    /**
     * If the registry does not tell its highest id, only a whole read rules out an id behind a gap.
     * Returns whether it has made one.
     */
    private boolean readAllFor(Set<Integer> awaited, RegistryPass pass, Target target) {
        long startNanos = target.nanoTime();
        boolean rested = startNanos - restUntilNanos.orElse(startNanos) >= 0;
        RegistryState local = pass.local().state();
        if (awaited.stream().noneMatch(id -> id == 0 ? rested : local.definition(id).isEmpty())) {
            return false;
        }
        pass.copyAll(warning -> {});
        long now = target.nanoTime();
        restUntilNanos = OptionalLong.of(now + (now - startNanos) * SchemaLoop.PAUSE_FACTOR);
        return true;
    }

    /** One step of the background after a failover. Returns whether nothing is left to do. */
    boolean copyLate(Target target, RemoteCluster source) {
        LateSchemas late = new LateSchemas(target);
        if (!late.areExpected()) {
            return true;
        }
        try {
            failure = readLate(target, source);
            if (failure.isEmpty()) {
                late.stopExpecting();
            }
        } catch (SourceException | RegistryException | RejectedException e) {
            failure = Optional.of(String.valueOf(e.getMessage()));
        }
        return failure.isEmpty();
    }

    /** Returns why schemas may still be missing. */
    private Optional<String> readLate(Target target, RemoteCluster source) {
        if (source.reload().find(RemoteCluster.REGISTRY_URL).isEmpty()) {
            return Optional.of(source.file() + " has no " + RemoteCluster.REGISTRY_URL + ".");
        }
        RegistryPass pass = pass(target, source);
        // A registry can outlive its brokers, but only they tell whose it is.
        if (!progress.follows(pass.url())) {
            var _ = source.cluster().requireSourceOf(target.link());
        }
        return new LateSchemas(target)
                .copyFrom(RegistryCopy.readInBulk(pass.source(), warning -> {})).stream()
                        .findFirst()
                        .map(ImportProblem::toString);
    }

    /** For the operator; empty unless a failover may have left schemas on the source. */
    public Optional<String> lateNotice(Target target) {
        if (!new LateSchemas(target).areExpected()) {
            return Optional.empty();
        }
        return Optional.of(
                "The source's newest schemas may be missing. The mirror copies them when the"
                        + " registry responds, unless you run 'kq mirror resume "
                        + target.mirror()
                        + "'."
                        + failure.map(why -> " The last attempt failed: " + why).orElse(""));
    }

    /** Lets the registry assign ids again. The mirror must no longer be active. */
    public void release(Target target) {
        locked(writeLock, new ImportMode(target)::leave);
    }

    private RegistryPass pass(Target target, RemoteCluster source) {
        String url = source.file().find(RemoteCluster.REGISTRY_URL).orElseThrow();
        LocalCluster local = target.local();
        return new RegistryPass(
                url,
                new SourceRegistry(
                        url, pacer.paced(source.registry(), local.clock(), local::pause)),
                local.registry(),
                progress,
                reading -> write(target, reading));
    }

    private List<ImportProblem> write(Target target, RegistryReading reading) {
        List<ImportProblem> problems = new ArrayList<>();
        whileActive(
                target,
                () -> {
                    new ImportMode(target).enter(false);
                    problems.addAll(new SchemaImport(target, reading).run());
                });
        return problems;
    }

    private void whileActive(Target target, Runnable write) {
        locked(
                writeLock,
                () -> {
                    SchemaImport.requireActive(target);
                    write.run();
                });
    }

    private static boolean hasRegistry(Round round) {
        if (round.skips(Part.SCHEMAS)) {
            return false;
        }
        SourceFile file = round.source().file();
        boolean named = file.find(RemoteCluster.REGISTRY_URL).isPresent();
        if (!named && RegistryLog.TOPICS.stream().anyMatch(round.cluster().topics()::containsKey)) {
            round.report()
                    .differs(
                            "The source has a schema registry, but "
                                    + file
                                    + " has no "
                                    + RemoteCluster.REGISTRY_URL
                                    + ". Add it, or skip the schemas.");
        }
        return named;
    }

    private static void report(Round round, List<ImportProblem> problems) {
        problems.forEach(problem ->
                round.report()
                        .differs(
                                Deviation.SCHEMAS,
                                problem.subject(),
                                "A schema cannot be copied: " + problem));
    }

    private static void locked(ReentrantLock lock, Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }
}
