package io.kq.mirror.fetch;

import static java.util.Objects.requireNonNull;

import io.kq.mirror.fetch.PartitionCopy.Fetch;
import io.kq.mirror.source.Fetched;
import io.kq.mirror.source.Source;
import io.kq.mirror.source.SourceCluster.Route;
import io.kq.mirror.source.SourceConnection;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.work.Worker;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.HeapLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Fetches from one broker of the source, so that a slow one delays only its own partitions. */
final class BrokerFetcher implements Worker.Loop {

    private static final int FETCH_BYTES_MAX = 8 << 20;
    private static final Duration LONG_POLL = Duration.ofMillis(250);

    /** While a partition waits for its followers or the rate limit. */
    private static final Duration SHORT_POLL = Duration.ofMillis(10);

    private final Source source;
    private final BacklogRate rate;
    private final SchemaWatch schemas;
    private final Clock clock;
    private final int fetchBytes;
    private volatile Map<PartitionCopy, Route> assigned;

    /** Those that were served last come last, so that a full response starves none. */
    private final Set<PartitionCopy> order = new LinkedHashSet<>();

    /** Those of a response that was too large. Each is fetched alone once, to find the cause. */
    private final Set<PartitionCopy> suspects = new HashSet<>();

    BrokerFetcher(
            LocalBroker localBroker,
            Source source,
            BacklogRate rate,
            SchemaWatch schemas,
            Map<PartitionCopy, Route> assigned) {
        this.source = source;
        this.rate = rate;
        this.schemas = schemas;
        this.clock = localBroker.clock();
        this.fetchBytes = rate.limit(fetchBytesMax(localBroker));
        this.assigned = assigned;
    }

    static int fetchBytesMax(LocalBroker localBroker) {
        return Math.min(FETCH_BYTES_MAX, localBroker.memory().count(HeapLimit.MIRROR_FETCH_BYTES));
    }

    /** Any thread. */
    void assign(Map<PartitionCopy, Route> partitions) {
        assigned = partitions;
    }

    @Override
    public Duration step() {
        Map<PartitionCopy, Route> routes = assigned;
        order.retainAll(routes.keySet());
        order.addAll(routes.keySet());
        suspects.retainAll(routes.keySet());
        try {
            return fetchAll(source.connection(), routes);
        } catch (SourceException e) {
            assigned.keySet().forEach(copy -> copy.retry(e.getMessage()));
            source.close();
            return LONG_POLL.multipliedBy(2);
        }
    }

    private Duration fetchAll(SourceConnection connection, Map<PartitionCopy, Route> routes) {
        List<Fetch> fetches = new ArrayList<>();
        Duration wait = LONG_POLL;
        CopiedSchemas copied = schemas.current();
        for (PartitionCopy copy : List.copyOf(order)) {
            if (copy.awaitsFollowers() || (!rate.allows(clock.nanoTime()) && copy.hasBacklog())) {
                wait = SHORT_POLL;
                continue;
            }
            Optional<Fetch> fetch =
                    copy.begin(connection, requireNonNull(routes.get(copy)), copied);
            if (fetch.isPresent() && (suspects.remove(copy) || fetch.get().committedOnly())) {
                fetch(connection, List.of(fetch.get()), Duration.ZERO);
                wait = SHORT_POLL;
            } else {
                fetch.ifPresent(fetches::add);
            }
        }
        if (fetches.isEmpty()) {
            return wait;
        }
        fetch(connection, fetches, wait);
        return Duration.ZERO;
    }

    private void fetch(SourceConnection connection, List<Fetch> fetches, Duration wait) {
        long askedNanos = clock.nanoTime();
        try {
            Map<TopicPartition, Fetched> response =
                    connection.fetch(
                            fetches.stream().map(Fetch::position).toList(),
                            limits(connection, fetches, wait));
            noteStalls(fetches, response);
            List<Fetch> outOfRange = new ArrayList<>();
            for (Fetch fetch : fetches) {
                Fetched fetched = response.get(fetch.position().partition());
                if (fetched != null && fetched.isOutOfRange()) {
                    outOfRange.add(fetch);
                } else if (fetched != null) {
                    deliver(fetch, fetched, askedNanos);
                }
            }
            locate(connection, outOfRange);
        } catch (SourceException e) {
            if (!connection.lackedMemory()) {
                throw e;
            }
            fetches.forEach(fetch -> suspects.add(fetch.copy()));
            // Several keep their offsets: a retry would fetch the batch before the large one.
            if (fetches.size() == 1) {
                reject(fetches.get(0), connection.exceededLimit(), e.getMessage());
            }
        } finally {
            connection.release();
        }
    }

    private SourceConnection.Limits limits(
            SourceConnection connection, List<Fetch> fetches, Duration idleWait) {
        Duration wait =
                fetches.stream().anyMatch(Fetch::behind) ? connection.backlogWait() : idleWait;
        return new SourceConnection.Limits(
                (int) wait.toMillis(), fetchBytes, fetchBytes / 2, fetches.get(0).committedOnly());
    }

    /**
     * A broker owes a batch only to the first partition that has one. The others wait their turn.
     */
    private void noteStalls(List<Fetch> fetches, Map<TopicPartition, Fetched> response) {
        List<PartitionCopy> starved = new ArrayList<>();
        boolean anyServed = false;
        boolean backlogServed = false;
        for (Fetch fetch : fetches) {
            Fetched fetched = response.get(fetch.position().partition());
            if (fetched != null && !fetched.withholds(fetch.position().offset())) {
                fetch.copy().onServed();
                anyServed |= fetched.records().hasRemaining();
                backlogServed |= fetched.records().hasRemaining() && fetch.behind();
            } else if (backlogServed) {
                fetch.copy().onServed();
            } else if (!anyServed) {
                starved.add(fetch.copy());
            }
        }
        starved.forEach(PartitionCopy::onStarved);
        // Kafka may read only a request's first remote partition, which must not block the others.
        if (!starved.isEmpty() && !response.isEmpty()) {
            moveLast(starved.get(0));
        }
    }

    private void moveLast(PartitionCopy copy) {
        order.remove(copy);
        order.add(copy);
    }

    private static void reject(Fetch fetch, boolean exceedsLimit, String why) {
        if (exceedsLimit) {
            fetch.copy()
                    .stop(
                            "The source's batch at offset "
                                    + fetch.position().offset()
                                    + " is above the limit of "
                                    + MessageLimits.BATCH_BYTES_MAX
                                    + " bytes.");
        }
        fetch.copy().onFailed(fetch, why);
    }

    private void deliver(Fetch fetch, Fetched fetched, long askedNanos) {
        PartitionCopy copy = fetch.copy();
        if (fetched.records().hasRemaining()) {
            moveLast(copy);
            if (copy.hasBacklog()) {
                rate.spend(fetched.records().remaining(), askedNanos);
            }
        }
        copy.onFetched(fetch, fetched);
    }

    /** The error does not say on which side of the log the offset is. */
    private static void locate(SourceConnection connection, List<Fetch> outOfRange) {
        Map<TopicPartition, Route> routes = new HashMap<>();
        outOfRange.forEach(
                fetch -> routes.put(fetch.position().partition(), fetch.position().route()));
        Map<TopicPartition, Long> starts = connection.startOffsets(routes);
        for (Fetch fetch : outOfRange) {
            Long start = starts.get(fetch.position().partition());
            if (start == null) {
                fetch.copy().onFailed(fetch, "The source does not tell its log start offset.");
            } else {
                fetch.copy().onOutOfRange(fetch, start);
            }
        }
    }

    @Override
    public void end() {
        source.close();
    }
}
