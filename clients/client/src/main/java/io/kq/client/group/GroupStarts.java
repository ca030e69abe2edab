package io.kq.client.group;

import io.kq.client.fetch.OffsetLookup;
import io.kq.client.metadata.OffsetQuery;
import io.kq.client.metadata.StallVisitor;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out where partitions begin that their group has not come to yet, while all others are read:
 * the leader of one may be away for long. Any thread.
 */
public final class GroupStarts {

    private final OffsetLookup lookup;
    private final Clock clock;
    private final Runnable onFound;

    /** Asked for, and since when. */
    private final Map<TopicPartition, Long> sinceNanos = new ConcurrentHashMap<>();

    private final Set<TopicPartition> asking = ConcurrentHashMap.newKeySet();
    private final Map<TopicPartition, Long> found = new ConcurrentHashMap<>();
    private final Map<TopicPartition, RejectedException> failures = new ConcurrentHashMap<>();
    private final AtomicBoolean news = new AtomicBoolean();

    /**
     * @param onFound told of each answer, on the client's loop
     */
    public GroupStarts(OffsetLookup lookup, Clock clock, Runnable onFound) {
        this.lookup = lookup;
        this.clock = clock;
        this.onFound = onFound;
    }

    /** What was found out about {@code partition}. */
    public Optional<GroupOffset> offset(TopicPartition partition) {
        return Optional.ofNullable(found.get(partition)).map(GroupOffset::of);
    }

    /** Whether answers have come since this was asked the last time. */
    public boolean takeNews() {
        return news.getAndSet(false);
    }

    /**
     * Asks for what is not being asked for already.
     *
     * @throws RejectedException of {@code question}; nothing is asked then
     */
    public void ask(
            Collection<TopicPartition> partitions, Function<TopicPartition, OffsetQuery> question) {
        List<OffsetQuery> queries = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            if (!asking.contains(partition)) {
                queries.add(question.apply(partition));
            }
        }
        if (queries.isEmpty()) {
            return;
        }
        for (OffsetQuery query : queries) {
            asking.add(query.partition());
            sinceNanos.putIfAbsent(query.partition(), clock.nanoTime());
        }
        var unused =
                lookup.find(queries, this::answered)
                        .whenComplete((done, failure) -> ended(queries, failure));
    }

    private void answered(TopicPartition partition, long offset) {
        if (sinceNanos.containsKey(partition)) {
            found.putIfAbsent(partition, offset); // what the application said counts more
            news.set(true);
            onFound.run();
        }
    }

    /** The application says where {@code partition} begins. */
    public void told(TopicPartition partition, long offset) {
        found.put(partition, offset);
        news.set(true);
    }

    private void ended(List<OffsetQuery> queries, @Nullable Throwable failure) {
        for (OffsetQuery query : queries) {
            TopicPartition partition = query.partition();
            asking.remove(partition);
            if (failure != null
                    && sinceNanos.containsKey(partition)
                    && !found.containsKey(partition)) {
                failures.put(partition, RejectionCodec.fromThrowable(failure));
            }
        }
    }

    /** All others are of no interest any more. */
    public void retain(Set<TopicPartition> partitions) {
        sinceNanos.keySet().retainAll(partitions);
        found.keySet().retainAll(partitions);
        failures.keySet().retainAll(partitions);
    }

    /** These are read now. */
    public void begun(Set<TopicPartition> partitions) {
        sinceNanos.keySet().removeAll(partitions);
        found.keySet().removeAll(partitions);
        failures.keySet().removeAll(partitions);
    }

    /** Those that nobody could tell of, though it is tried on. */
    public void stalls(StallVisitor visitor) {
        long now = clock.nanoTime();
        failures.forEach((partition, why) -> {
            Long since = sinceNanos.get(partition);
            if (since != null) {
                visitor.onStall(partition, why, Duration.ofNanos(now - since));
            }
        });
    }
}
