package io.kq.broker.request.log;

import io.kq.broker.fetch.PartitionPoll;
import io.kq.broker.fetch.PollLimits;
import io.kq.broker.fetch.ReadAhead;
import io.kq.broker.fetch.SliceRead;
import io.kq.broker.fetch.SliceRequest;
import io.kq.broker.partition.ReadOptions;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.ReadRoute;
import io.kq.broker.partition.ReadRouting;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Serves one Kafka Fetch request: a long poll that returns slices of this node's logs. It
 * authorizes and routes each partition, applies the fetch quota, and never forwards.
 *
 * <p>It is confined to the connection's event loop, where its result also completes.
 */
public final class SliceFetch {

    /**
     * What was fetched.
     *
     * @param reads in the order of the request; the receiver closes their slices
     * @param throttle how long the caller must be throttled
     */
    public record Result(List<SliceRead> reads, Duration throttle) {}

    private final LogResources resources;
    private final RequestContext context;
    private final Object aclVersion;

    /**
     * For each requested partition, its error or its redirect to a follower. A null element stands
     * for the next element of {@link #routed}.
     */
    private final List<@Nullable SliceRead> earlyResults = new ArrayList<>();

    private final List<SliceRequest> routed = new ArrayList<>();
    private final PartitionPoll<List<SliceRead>> poll;

    SliceFetch(
            LogResources resources,
            RequestContext context,
            List<FetchPartition> partitions,
            SliceConsumer consumer,
            PollLimits limits,
            ScheduledExecutorService loop,
            ReadAhead ahead) {
        this.resources = resources;
        this.context = context;
        this.aclVersion = context.aclVersion();
        PartitionRouter router = new PartitionRouter(resources, context, Operation.FETCH);
        for (FetchPartition wanted : partitions) {
            try {
                earlyResults.add(add(route(router, wanted, consumer), wanted, consumer));
            } catch (RejectedException rejection) {
                earlyResults.add(SliceRead.failed(rejection));
            }
        }
        this.poll = resources.reads().pollSlices(routed, effectiveLimits(limits), loop, ahead);
    }

    private ReadRoute route(PartitionRouter router, FetchPartition wanted, SliceConsumer consumer) {
        ReadOptions options = new ReadOptions(consumer.rack(), true, false);
        PartitionRef ref = wanted.partition();
        if (!consumer.acceptsFollower()) {
            return router.routeRead(ref, options);
        }
        ReadRouting routing = resources.registry().readRouting();
        return router.routeRead(
                ref,
                topic ->
                        routing.routeToAnyReplica(
                                topic, ref.partition(), ref.topicId(), options, wanted.offset()));
    }

    /** Adds a partition to the poll and returns null, or returns its redirect to a follower. */
    private @Nullable SliceRead add(
            ReadRoute route, FetchPartition wanted, SliceConsumer consumer) {
        if (!(route instanceof ReadReplica replica)) {
            throw ((RemoteLeader) route).notLeader();
        }
        replica.reads().checkCurrentEpoch(wanted.currentEpoch());
        replica.checkReplicated(wanted.offset());
        OptionalInt preferred =
                resources
                        .registry()
                        .readRouting()
                        .preferredReplica(
                                replica, consumer.rack(), consumer.listener(), wanted.offset());
        if (preferred.isPresent()) {
            return SliceRead.redirected(
                    wanted.offset(), replica.reads().committedWatermarks(), preferred.getAsInt());
        }
        routed.add(
                new SliceRequest(
                        replica,
                        wanted.offset(),
                        wanted.bytesMax(),
                        wanted.lastEpoch(),
                        consumer.isolation()));
        return null;
    }

    private PollLimits effectiveLimits(PollLimits requested) {
        // A throttled client gets no records, or it could evade its quota by reconnecting.
        if (!context.charge(Operation.FETCH, 0).isZero()) {
            return PollLimits.NO_RECORDS;
        }
        PollLimits limits = requested.atMost(context.fetchBytesMax());
        return routed.isEmpty() || routed.size() < earlyResults.size()
                ? limits.withoutWait()
                : limits;
    }

    /** Starts to read and to wait. Call it once. */
    public CompletableFuture<Result> start() {
        return poll.start().thenApply(this::finish);
    }

    /** Fails the result with NOT_READY, unless it is complete. */
    public void cancel() {
        poll.cancel();
    }

    @SuppressWarnings("ReferenceEquality")
    private Result finish(List<SliceRead> polled) {
        // The poll may have waited for minutes, during which a permission may have been revoked.
        PartitionRouter recheck =
                context.aclVersion() == aclVersion
                        ? null
                        : new PartitionRouter(resources, context, Operation.FETCH);
        List<SliceRead> reads = new ArrayList<>(earlyResults.size());
        long bytes = 0;
        int next = 0;
        for (SliceRead known : earlyResults) {
            if (known != null) {
                reads.add(known);
                continue;
            }
            String topic = routed.get(next).replica().partition().topic();
            SliceRead read = polled.get(next++);
            read = recheck == null ? read : reauthorized(recheck, topic, read);
            bytes += recordTraffic(topic, read.slice());
            reads.add(read);
        }
        return new Result(reads, context.charge(Operation.FETCH, bytes));
    }

    private static SliceRead reauthorized(PartitionRouter router, String topic, SliceRead read) {
        try {
            router.authorize(topic);
            return read;
        } catch (RejectedException denial) {
            read.slice().close();
            return SliceRead.failed(denial);
        }
    }

    private int recordTraffic(String topic, LogSlice slice) {
        int bytes = slice.sizeBytes();
        if (bytes > 0) {
            long records = slice.nextOffset() - slice.baseOffset();
            resources.traffic().all().fetched(records, bytes);
            resources.traffic().topic(topic).fetched(records, bytes);
        }
        return bytes;
    }
}
