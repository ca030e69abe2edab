package io.kq.broker.rpc.log;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.kq.broker.request.InflightBudget;
import io.kq.broker.request.LogTraffic;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.ReaderSlots;
import io.kq.protocol.rpc.LogMethods;
import io.kq.protocol.rpc.OutgoingFrame;
import io.kq.protocol.rpc.ProduceFrame;
import io.kq.runtime.Clock;
import io.kq.runtime.Usage;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.work.PendingRequests;
import io.kq.runtime.work.WorkAge;
import io.kq.v1.FetchData;
import io.kq.v1.FetchRequest;
import io.kq.v1.ProduceResponse;
import java.util.Optional;

/**
 * {@code kq.v1.LogService} on this node. The same definition is for the client port and for the
 * node port, where other nodes forward to. Its server should use a direct executor: nothing here
 * blocks. Any thread.
 */
public final class LogService implements BindableService {

    /** Bytes that may wait in the transport before a call counts as not ready. */
    private static final int READY_BYTES = 1 << 20;

    private final LogServiceContext serviceContext;
    private final ServerServiceDefinition definition;

    /**
     * @param operations stay the caller's
     */
    public LogService(
            LogOperations operations, NodeChannels channels, LogServiceConfig config, Clock clock) {
        this.serviceContext =
                new LogServiceContext(
                        operations,
                        channels,
                        new InflightBudget(
                                config.inflightBytesMax(), config.inflightBytesPerConnectionMax()),
                        new ReaderSlots(operations.memory().count(HeapLimit.FETCH_STREAMS)),
                        new PendingRequests(clock),
                        config,
                        clock);
        UnaryMethods unary = new UnaryMethods(serviceContext);
        this.definition =
                LogMethods.service(
                        () -> ServerInterceptors.intercept(unary, CallOrigin.interceptor()),
                        this::startProduce,
                        this::startFetch);
    }

    /** What a server adds; always the same. */
    @Override
    public ServerServiceDefinition bindService() {
        return definition;
    }

    /** Bytes of batches that were received and are not answered yet. */
    public long inflightBytes() {
        return serviceContext.budget().usedBytes();
    }

    /** The batch of a Produce stream that has waited longest for its outcome. */
    public Optional<WorkAge> oldestBatch() {
        return serviceContext.batches().oldest();
    }

    /** Bounds the bytes in flight from now on. */
    public void boundInflight(long bytesMax) {
        serviceContext.budget().bound(bytesMax, LogServiceConfig.shareOfConnection(bytesMax));
    }

    /** What went through it since the start. */
    public LogTraffic traffic() {
        return serviceContext.traffic();
    }

    private ServerCall.Listener<ProduceFrame> startProduce(
            ServerCall<ProduceFrame, ProduceResponse> call, Metadata headers) {
        call.setOnReadyThreshold(READY_BYTES);
        CallOrigin origin = CallOrigin.of(call, headers);
        ProduceStream stream =
                new ProduceStream(
                        call,
                        serviceContext,
                        origin,
                        serviceContext.budget().open(origin.connection()));
        stream.start();
        return stream;
    }

    private ServerCall.Listener<FetchRequest> startFetch(
            ServerCall<FetchRequest, OutgoingFrame<FetchData>> call, Metadata headers) {
        call.setOnReadyThreshold(serviceContext.readers().take());
        CallOrigin origin = CallOrigin.of(call, headers);
        FetchStream stream =
                new FetchStream(
                        call,
                        serviceContext,
                        origin,
                        serviceContext.budget().open(origin.connection()));
        stream.start();
        return stream;
    }

    /** The open fetch streams. */
    public Usage fetchStreamUsage() {
        return serviceContext.readers().usage();
    }
}
