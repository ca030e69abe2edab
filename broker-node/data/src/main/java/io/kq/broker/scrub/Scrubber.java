package io.kq.broker.scrub;

import io.kq.broker.scrub.ScrubProgress.Place;
import io.kq.log.LogScan;
import io.kq.log.io.UncachedReader;
import io.kq.log.recovery.Damage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.EventLoop.Cancellable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reads every replica of a broker again and again, one at a time and at a limited rate. It
 * quarantines a damaged replica, which the partition registry then fetches again. A replica that
 * its partition cannot spare is reported instead, and checked again until it can be repaired.
 *
 * <p>{@link #report} and {@link #configure} are for any thread. The rest runs on the loop.
 */
public final class Scrubber {

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);

    /** One replica to check: in the pass, or again from its known damage on. */
    private record Task(Place from, boolean inPass) {}

    private final ScrubbedReplicas replicas;
    private final Path directory;
    private final EventLoop loop;
    private final Clock clock;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final AtomicLong bytesRead = new AtomicLong();
    private final AtomicLong damagedCount = new AtomicLong();

    private volatile ScrubSettings settings;
    private volatile ScrubProgress progress;

    /** Of the first task, once that has begun. */
    private @Nullable LogScan scan;

    private @Nullable UncachedReader reader;
    private Cancellable timer = () -> {};

    /** Whether the pass has failed at its current replica. */
    private boolean retrying;

    private long savedNanos;
    private long recheckedNanos;

    /**
     * Starts, and runs until the loop is closed. Blocking.
     *
     * @param directory where the progress is saved
     */
    public Scrubber(
            ScrubbedReplicas replicas,
            ScrubSettings settings,
            Path directory,
            EventLoop loop,
            Clock clock) {
        this.replicas = replicas;
        this.settings = settings;
        this.directory = directory;
        this.loop = loop;
        this.clock = clock;
        this.progress = load(directory, clock.epochMillis());
        this.savedNanos = clock.nanoTime();
        this.recheckedNanos = savedNanos;
        loop.submit(() -> runAfter(settings.retryDelay()));
    }

    private static ScrubProgress load(Path directory, long nowMillis) {
        ScrubProgress first = new ScrubProgress(nowMillis, Optional.of(Place.FIRST), List.of());
        try {
            return ScrubProgress.read(directory).orElse(first);
        } catch (IOException e) {
            LOG.warn(
                    "Failed to read the scrubber's progress, starting a new pass reason={}",
                    e.getMessage());
            return first;
        }
    }

    /** Changed settings apply at once. */
    public void configure(ScrubSettings changed) {
        loop.submit(() -> {
            if (!changed.equals(settings)) {
                settings = changed;
                runAfter(Duration.ZERO);
            }
        });
    }

    public ScrubReport report() {
        Duration age = passAge();
        return new ScrubReport(
                age,
                settings.isOverdue(age),
                bytesRead.get(),
                damagedCount.get(),
                progress.unrepaired().size());
    }

    /** If the clock was set back, the pass counts as old rather than as never due. */
    private Duration passAge() {
        return Duration.ofMillis(clock.epochMillis() - progress.passEndMillis()).abs();
    }

    private void runAfter(Duration delay) {
        timer.cancel();
        if (settings.isEnabled()) {
            timer = loop.schedule(delay, () -> runAfter(run()));
        }
    }

    /** Does one step, and returns how long to pause. */
    private Duration run() {
        if (scan == null) {
            plan();
        }
        Task task = tasks.peek();
        if (task == null) {
            return settings.retryDelay();
        }
        if (reader == null) {
            reader = new UncachedReader(settings.directReads());
        }
        UncachedReader disk = reader;
        try {
            step(task, disk);
        } catch (IOException e) {
            LOG.warn(
                    "Failed to check a replica, retrying partition={} reason={}",
                    task.from().partition(),
                    e.toString());
            return onFailure(task);
        } catch (RuntimeException bug) {
            // A broker works without its scrubber, so a bug in it does not stop the node.
            Bugs.report("Failed to check a replica partition=" + task.from().partition(), bug);
            return onFailure(task);
        }
        if (hasElapsed(SAVE_INTERVAL, savedNanos)) {
            save();
        }
        return settings.pauseAfter(disk.bytesRead() - bytesRead.getAndSet(disk.bytesRead()));
    }

    /**
     * A file can vanish under the scan, so it tries once more. After that the replica counts as
     * unrepaired, which reports and rechecks it, and the pass continues.
     */
    private Duration onFailure(Task task) {
        scan = null;
        if (task.inPass() && !retrying) {
            retrying = true;
            return settings.retryDelay();
        }
        progress = progress.withUnrepaired(task.from());
        save();
        finish(task);
        return Duration.ZERO;
    }

    private void plan() {
        if (tasks.isEmpty()
                && (progress.cursor().isPresent()
                        || passAge().compareTo(settings.interval()) >= 0)) {
            planPass(progress.cursor().orElse(Place.FIRST));
        }
        if (hasElapsed(settings.retryDelay(), recheckedNanos)
                && tasks.stream().allMatch(Task::inPass)) {
            recheckedNanos = clock.nanoTime();
            progress.unrepaired().forEach(damage -> tasks.addFirst(new Task(damage, false)));
        }
    }

    private void planPass(Place cursor) {
        replicas.stored().get().stream()
                .filter(id -> ScrubProgress.ORDER.compare(id, cursor.partition()) >= 0)
                .sorted(ScrubProgress.ORDER)
                .map(id -> id.equals(cursor.partition()) ? cursor : new Place(id, 0))
                .forEach(from -> tasks.add(new Task(from, true)));
        if (tasks.isEmpty()) {
            endPass();
        }
    }

    private void step(Task task, UncachedReader disk) throws IOException {
        TopicIdPartition id = task.from().partition();
        LogScan current =
                scan != null
                        ? scan
                        : replicas.logs()
                                .apply(id)
                                .map(log -> log.scan(task.from().offset()))
                                .orElse(null);
        scan = current;
        if (current == null || current.isDone()) {
            if (!task.inPass()) {
                // Retention or a reassignment has removed the damage, or a read has quarantined it.
                progress = progress.withoutUnrepaired(id);
                save();
            }
            finish(task);
            return;
        }
        Optional<Damage> damage = current.step(disk);
        if (task.inPass()) {
            progress = progress.at(new Place(id, current.offset()));
        }
        if (damage.isPresent()) {
            onDamage(id, current, damage.get());
            finish(task);
        }
    }

    private void onDamage(TopicIdPartition id, LogScan stopped, Damage damage) {
        boolean isNew = !progress.isUnrepaired(id);
        if (isNew) {
            damagedCount.incrementAndGet();
        }
        if (replicas.isExpendable(id)) {
            stopped.quarantine(damage);
            progress = progress.withoutUnrepaired(id);
        } else {
            LOG.atLevel(isNew ? Level.ERROR : Level.WARN)
                    .log(
                            "Failed to repair a replica, because too few others are in sync"
                                    + " partition={} offset={} problem=\"{}\"",
                            id,
                            stopped.offset(),
                            damage.text());
            progress = progress.withUnrepaired(new Place(id, stopped.offset()));
        }
        save();
    }

    private void finish(Task task) {
        scan = null;
        tasks.removeFirst();
        if (!task.inPass()) {
            recheckedNanos = clock.nanoTime();
            return;
        }
        retrying = false;
        if (tasks.stream().noneMatch(Task::inPass)) {
            endPass();
        }
    }

    private void endPass() {
        progress = progress.passEnded(clock.epochMillis());
        save();
        LOG.info("Checked all replicas unrepaired={}", progress.unrepaired().size());
    }

    private boolean hasElapsed(Duration duration, long sinceNanos) {
        return clock.nanoTime() - sinceNanos >= duration.toNanos();
    }

    private void save() {
        savedNanos = clock.nanoTime();
        try {
            progress.write(directory);
        } catch (IOException e) {
            LOG.warn("Failed to save the scrubber's progress reason={}", e.toString());
        }
    }
}
