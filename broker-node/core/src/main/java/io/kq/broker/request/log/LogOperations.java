package io.kq.broker.request.log;

import io.kq.broker.fetch.FetchSink;
import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.fetch.PollLimits;
import io.kq.broker.fetch.ReadAhead;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.LogTraffic;
import io.kq.broker.request.Operation;
import io.kq.broker.request.Permit;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.stream.CreditedSession;
import io.kq.broker.stream.CreditedSource;
import io.kq.broker.stream.GuardedSource;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Processors;
import io.kq.runtime.ThreadSource;
import io.kq.runtime.Threads;
import io.kq.runtime.heap.MemoryPlan;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * The entry point for produce, fetch and the other requests to this node's partitions. All
 * listeners share one instance, which owns the validation and read threads and creates the objects
 * that serve a single connection, stream or request.
 *
 * <p>Any thread may call it, and no method blocks.
 */
public final class LogOperations implements AutoCloseable {

    /** The capacity of each validation queue. A connection has at most one batch in a queue. */
    private static final int VALIDATIONS_WAITING_MAX = 10_000;

    private final MemoryPlan memory;
    private final LogResources resources;
    private final Producers producers;
    private final Markers markers;

    /**
     * Delays a transaction's first batch in a partition until the coordinator has confirmed it
     * (KIP-890).
     */
    private final TransactionGate gate;

    private final RejectedSequences rejectedSequences = new RejectedSequences();
    private final ExecutorService validators;
    private final ExecutorService costlyValidators;

    /** Serves the partitions of {@code registry}, which the caller must close first. */
    public LogOperations(
            PartitionRegistry registry,
            MetadataSource metadata,
            ProducerIds producerIds,
            TransactionEnlister enlister,
            MemoryPlan memory,
            Clock clock) {
        this.memory = memory;
        int threads = Math.max(2, Processors.usable() / 2);
        this.validators = Threads.refusing("kq-validate", threads, VALIDATIONS_WAITING_MAX);
        this.costlyValidators =
                Threads.refusing("kq-validate-costly", threads / 2, VALIDATIONS_WAITING_MAX);
        this.resources =
                new LogResources(
                        registry,
                        metadata,
                        new PartitionReads(registry, ThreadSource.SYSTEM, memory),
                        new LogTraffic(),
                        clock,
                        new SchemaGate(metadata, validators, costlyValidators));
        this.markers = new Markers(resources);
        this.producers = new Producers(resources, producerIds, markers);
        this.gate = new TransactionGate(enlister, this::appender, memory);
    }

    public MemoryPlan memory() {
        return memory;
    }

    public Clock clock() {
        return resources.clock();
    }

    /**
     * Limits the size of a request in which each partition costs a read, a search or a deletion.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static void requireFewPartitions(int count) {
        if (count > PartitionReads.SUBSCRIPTIONS_MAX) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            count
                                    + " partitions in one request; the maximum is "
                                    + PartitionReads.SUBSCRIPTIONS_MAX)
                    .with("limit", Integer.toString(PartitionReads.SUBSCRIPTIONS_MAX));
        }
    }

    /**
     * Rejects a client's request that would change the records of an internal topic.
     *
     * @throws RejectedException INVALID_TOPIC_NAME
     */
    public static void requireExternal(TopicImage topic) {
        SchemaGate.protect(topic);
    }

    /**
     * Converts the error that ends a subscription of {@link #openStream} into what the caller may
     * see.
     */
    public static RejectedException presented(RequestContext context, RejectedException rejection) {
        return PartitionRouter.presented(context, rejection);
    }

    /**
     * Sets the schema registry against which the records of topics with schema rules are validated.
     */
    public void validateWith(Supplier<RecordSchemas> registry) {
        resources.gate().use(registry);
    }

    /** Creates the route from one produce stream to one partition. */
    public ProduceRoute produceRoute(RequestContext context, TopicPartition partition) {
        return new ProduceRoute(resources, context, partition);
    }

    /** Creates an appender for one produce stream, which applies {@link ProduceRules#GRPC}. */
    public BatchAppender appender() {
        return new BatchAppender(resources, ProduceRules.GRPC, gate);
    }

    /** A pipeline for the produce requests of the connection that runs on {@code loop}. */
    public ProducePipeline pipeline(ScheduledExecutorService loop) {
        return new ProducePipeline(
                resources,
                rejectedSequences,
                new BatchAppender(resources, ProduceRules.KAFKA, gate),
                loop,
                validators);
    }

    /** Opens a fetch stream. A subscription ends when its permission is revoked. */
    public CreditedSession<FetchTarget> openStream(RequestContext context, FetchSink sink) {
        return resources
                .reads()
                .open(
                        sink,
                        (target, source) -> {
                            if (context.isUnrestricted()) {
                                return open(context, target, source);
                            }
                            Permit permit =
                                    context.permit(Operation.FETCH, Resource.topic(target.topic()));
                            permit.require();
                            return new GuardedSource(
                                    open(context, target, source), permit::require);
                        });
    }

    private CreditedSource open(
            RequestContext context, FetchTarget target, Supplier<CreditedSource> source) {
        PartitionRouter.limitSuggestions(context, resources.metadata().image(), target.topic());
        CreditedSource opened = source.get();
        context.origin().activity().subscribes(target.topic());
        return opened;
    }

    /** Creates a unary fetch, to which the caller adds partitions. */
    public RecordPoll poll(RequestContext context) {
        return new RecordPoll(resources, context);
    }

    /**
     * Authorizes and routes a Kafka Fetch, whose response refers to slices of the logs. Call it on
     * {@code loop}.
     */
    public SliceFetch fetch(
            RequestContext context,
            List<FetchPartition> partitions,
            SliceConsumer consumer,
            PollLimits limits,
            ScheduledExecutorService loop,
            ReadAhead ahead) {
        return new SliceFetch(resources, context, partitions, consumer, limits, loop, ahead);
    }

    /** The read-ahead for the fetches of the connection that runs on {@code loop}. */
    public ReadAhead readAhead(ScheduledExecutorService loop) {
        return resources.reads().readAhead(loop);
    }

    /** Returns direct access to the logs, for callers that authorize and route their own reads. */
    public PartitionReads reads() {
        return resources.reads();
    }

    /** Creates the offset lookups of one request, to which the caller adds partitions. */
    public OffsetLookups offsets(RequestContext context) {
        return new OffsetLookups(resources, context);
    }

    public RecordDeletions deletions() {
        return new RecordDeletions(resources);
    }

    public Producers producers() {
        return producers;
    }

    public LastCommits lastCommits() {
        return new LastCommits(resources);
    }

    public Markers markers() {
        return markers;
    }

    /**
     * Returns the writer of transaction markers for the transaction coordinator. It reaches other
     * nodes' partitions through {@code remote}.
     */
    public MarkerWriter markers(RemoteMarkers remote) {
        return (partition, marker, epochBumped) ->
                markers.write(partition, marker, epochBumped, remote);
    }

    /** The latest metadata image, which is used to route requests. */
    public MetadataImage image() {
        return resources.metadata().image();
    }

    /** Whether this node stores the topic's batches with zstd, whatever producers send. */
    public boolean storesZstd(TopicImage topic) {
        return resources
                .registry()
                .topicSettings()
                .includes(TopicConfig.COMPRESSION_TYPE, topic, "zstd");
    }

    /** What all listeners have produced and fetched since the start. */
    public LogTraffic traffic() {
        return resources.traffic();
    }

    /** The event loop for timers and short deferred work. */
    public EventLoop timers() {
        return resources.registry().timers();
    }

    /** Stops the background threads. Close the listeners first. */
    @Override
    public void close() {
        validators.shutdown();
        costlyValidators.shutdown();
        resources.reads().close();
    }
}
