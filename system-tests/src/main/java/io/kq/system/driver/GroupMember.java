package io.kq.system.driver;

import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.system.driver.Clients.Delivered;
import io.kq.system.history.Event;
import io.kq.system.history.Event.Share;
import io.kq.system.history.HistoryWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A member of the group: writes down what it is given, and then commits it, also what it has to let
 * go. One thread.
 */
final class GroupMember implements Clients.Listener, AutoCloseable {

    private static final Duration WAIT = Duration.ofMillis(100);
    private static final Duration COMMIT_EVERY = Duration.ofMillis(200);

    private final String name;

    private final HistoryWriter history;
    private final Progress progress;
    private final AtomicLong commits;
    private final Clients.Member consumer;
    private final ReadLog log;
    private final long commitEveryNanos;

    /** Partitions of which something was read that is not committed yet. */
    private final Set<Integer> news = new HashSet<>();

    /**
     * @param name also told to the coordinator, which names it in its descriptions
     * @param commits numbers those of all members
     */
    GroupMember(
            String name,
            Plan plan,
            Clients clients,
            HistoryWriter history,
            Progress progress,
            AtomicLong commits) {
        this.name = name;

        this.history = history;
        this.progress = progress;
        this.commits = commits;
        commitEveryNanos = plan.profile().paced(COMMIT_EVERY).toNanos();
        log = new ReadLog(name, history);
        consumer = clients.member(plan, plan.group(), name);
    }

    /** Reads and commits until it is told to stop, or is refused. */
    void read(BooleanSupplier stopped) {
        Clock clock = Clock.system();
        long committedNanos = clock.nanoTime();
        consumer.subscribe(this);
        while (!stopped.getAsBoolean()) {
            List<Delivered> records = consumer.poll(WAIT);
            log.read(records);
            records.forEach(record -> news.add(record.partition()));
            if (clock.nanoTime() - committedNanos >= commitEveryNanos) {
                committedNanos = clock.nanoTime();
                commit(Set.copyOf(news));
            }
        }
    }

    /** One by one, so that each has an answer of its own. */
    private void commit(Set<Integer> partitions) {
        for (int partition : partitions) {
            if (news.remove(partition)) {
                commit(partition, log.nexts().getOrDefault(partition, 0L));
            }
        }
    }

    private void commit(int partition, long offset) {
        long number = commits.incrementAndGet();
        history.write(t -> new Event.CommitAsked(t, number, name, partition, offset));

        var _ =
                consumer.commit(partition, offset)
                        .whenComplete((done, failure) -> told(number, partition, failure));
    }

    private void told(long number, int partition, @Nullable Throwable failure) {
        RejectedException refusal = failure instanceof RejectedException e ? e : null;
        boolean definite = failure == null || (refusal != null && refusal.definite());
        String code =
                failure == null ? "OK" : refusal == null ? "" + failure : refusal.code().name();
        history.write(t -> new Event.CommitTold(t, number, partition, code, definite));
        if (failure == null) {
            progress.committed(partition);
        }
    }

    @Override
    public void onAssigned(Set<Integer> partitions) {
        share(Share.ASSIGNED, partitions);
        partitions.forEach(each -> log.stand(each, consumer.position(each)));
    }

    @Override
    public void onRevoked(Set<Integer> partitions) {
        commit(partitions);
        share(Share.REVOKED, partitions);
    }

    @Override
    public void onLost(Set<Integer> partitions) {
        news.removeAll(partitions);
        share(Share.LOST, partitions);
    }

    private void share(Share share, Set<Integer> partitions) {
        List<Integer> numbers = partitions.stream().sorted().toList();
        history.write(t -> new Event.ShareTold(t, name, share, numbers));
    }

    /** Commits the rest and leaves. */
    @Override
    public void close() {
        commit(Set.copyOf(news));
        share(Share.LEFT, consumer.assignment());
        consumer.close();
    }
}
