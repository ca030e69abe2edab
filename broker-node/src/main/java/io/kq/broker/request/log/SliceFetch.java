package io.kq.broker.request.log;

import io.kq.broker.fetch.PollLimits;
import io.kq.broker.fetch.ReadAhead;
import io.kq.broker.fetch.SlicePoll;
import io.kq.broker.fetch.SliceRead;
import io.kq.broker.fetch.SliceRequest;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * A long poll that returns slices of the logs that this node leads, and never forwards. It belongs
 * to the event loop that it was started on, and completes there.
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

    /** For each partition, why it was not routed; null: it is the next of {@link #routed}. */
    private final List<@Nullable RejectedException> rejections = new ArrayList<>();

    private final List<SliceRequest> routed = new ArrayList<>();
    private final SlicePoll poll;

    SliceFetch(
            LogResources resources,
            RequestContext context,
            List<FetchPartition> partitions,
            Isolation isolation,
            PollLimits limits,
            ScheduledExecutorService loop,
            ReadAhead ahead) {
        this.resources = resources;
        this.context = context;
        this.aclVersion = context.aclVersion();
        PartitionRouter router = new PartitionRouter(resources, context, Operation.FETCH);
        for (FetchPartition wanted : partitions) {
            try {
                PartitionLeader leader = router.leader(wanted.partition(), wanted.currentEpoch());
                routed.add(
                        new SliceRequest(
                                leader,
                                wanted.offset(),
                                wanted.bytesMax(),
                                wanted.lastEpoch(),
                                isolation));
                rejections.add(null);
            } catch (RejectedException rejection) {
                rejections.add(rejection);
            }
        }
        this.poll = resources.reads().pollSlices(routed, effective(limits), loop, ahead);
    }

    private PollLimits effective(PollLimits asked) {
        // Otherwise a consumer could escape its throttle by reconnecting.
        if (!context.charge(Operation.FETCH, 0).isZero()) {
            return PollLimits.NO_RECORDS;
        }
        return routed.isEmpty() || routed.size() < rejections.size() ? asked.withoutWait() : asked;
    }

    /** Starts to read and to wait. Call it once. */
    public CompletableFuture<Result> start() {
        return poll.start().thenApply(this::finish);
    }

    /** Fails the result with NOT_READY, unless it is complete. */
    public void cancel() {
        poll.cancel();
    }

    private Result finish(List<SliceRead> polled) {
        // The poll may have waited for minutes, and a permission may be gone.
        PartitionRouter recheck =
                context.aclVersion() == aclVersion
                        ? null
                        : new PartitionRouter(resources, context, Operation.FETCH);
        List<SliceRead> reads = new ArrayList<>(rejections.size());
        long bytes = 0;
        int next = 0;
        for (RejectedException rejection : rejections) {
            if (rejection != null) {
                reads.add(SliceRead.failed(rejection));
                continue;
            }
            String topic = routed.get(next).leader().partition().topic();
            SliceRead read = polled.get(next++);
            read = recheck == null ? read : reauthorized(recheck, topic, read);
            bytes += count(topic, read.slice());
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

    private int count(String topic, LogSlice slice) {
        int bytes = slice.sizeBytes();
        if (bytes > 0) {
            long records = slice.nextOffset() - slice.baseOffset();
            resources.traffic().all().fetched(records, bytes);
            resources.traffic().topic(topic).fetched(records, bytes);
        }
        return bytes;
    }
}
