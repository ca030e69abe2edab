package io.kq.broker.request.log;

import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.fetch.LocalRead;
import io.kq.broker.fetch.PartitionRead;
import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.ReadRoute;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The local partitions of a unary gRPC fetch, a long poll that copies records to the heap. Add the
 * partitions on one thread, then call {@link #start}.
 */
public final class RecordPoll {

    /**
     * The minimum wait of a fetch from remote storage. A client that does not wait for new records
     * still expects the existing ones.
     */
    private static final Duration DOWNLOAD_WAIT = Duration.ofSeconds(2);

    private final LogResources resources;
    private final RequestContext context;
    private final PartitionRouter router;
    private final Object aclVersion;
    private final List<LocalRead> reads = new ArrayList<>();

    RecordPoll(LogResources resources, RequestContext context) {
        this.resources = resources;
        this.context = context;
        this.router = new PartitionRouter(resources, context, Operation.FETCH);
        this.aclVersion = context.aclVersion();
    }

    /**
     * Adds a partition if this node serves it, and otherwise returns its leader.
     *
     * @throws RejectedException the caller is denied, or there is no such partition or leader
     */
    public Optional<RemoteLeader> add(FetchTarget target) {
        ReadRoute route =
                router.routeRead(
                        new PartitionRef(target.topic(), target.topicId(), target.partition()),
                        topic -> resources.reads().route(target));
        if (route instanceof ReadReplica replica) {
            reads.add(new LocalRead(target, replica));
            return Optional.empty();
        }
        return Optional.of((RemoteLeader) route);
    }

    /** Whether no partition was added. */
    public boolean isEmpty() {
        return reads.isEmpty();
    }

    /** Whether a partition has records or an error. */
    public boolean hasRecordsOrError() {
        return reads.stream().anyMatch(LocalRead::hasRecordsOrError);
    }

    /** Waits and reads, as {@link PartitionReads#poll}. */
    public CompletableFuture<List<PartitionRead>> start(long bytesMax, Duration waitMax) {
        boolean downloads = reads.stream().anyMatch(LocalRead::isRemote);
        Duration wait = downloads && waitMax.compareTo(DOWNLOAD_WAIT) < 0 ? DOWNLOAD_WAIT : waitMax;
        return resources.reads().poll(reads, bytesMax, wait);
    }

    /** The denial of a topic whose permission was revoked while the poll waited. Any thread. */
    @SuppressWarnings("ReferenceEquality")
    public Optional<RejectedException> revoked(String topic) {
        return context.aclVersion() == aclVersion
                ? Optional.empty()
                : context.check(Operation.FETCH, Resource.topic(topic));
    }
}
