package io.kq.mirror.rpc;

import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.internal.v1.CompareCopiesRequest;
import io.kq.internal.v1.CompareCopiesResponse;
import io.kq.internal.v1.DescribeCopiesRequest;
import io.kq.internal.v1.DescribeCopiesResponse;
import io.kq.internal.v1.MirrorLeaderServiceGrpc;
import io.kq.metadata.image.MetadataImage;
import io.kq.mirror.fetch.Copies;
import io.kq.mirror.fetch.LocalBroker;
import io.kq.mirror.verify.LeaderComparison;
import io.kq.mirror.work.Tasks;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.rpc.MirrorCodec;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;

/** {@code kq.internal.v1.MirrorLeaderService}. */
public final class MirrorLeaderService extends MirrorLeaderServiceGrpc.MirrorLeaderServiceImplBase
        implements AutoCloseable {

    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(2);
    private static final int QUEUE_MAX = 64;

    private final LocalBroker localBroker;
    private final Copies copies;
    private final Tasks comparisons;

    private final ExecutorService threads = Threads.refusing("kq-mirror-status", 2, QUEUE_MAX);

    public MirrorLeaderService(LocalBroker localBroker, Copies copies, Tasks comparisons) {
        this.localBroker = localBroker;
        this.copies = copies;
        this.comparisons = comparisons;
    }

    @Override
    public void describeCopies(
            DescribeCopiesRequest request, StreamObserver<DescribeCopiesResponse> observer) {
        long deadlineNanos = localBroker.clock().nanoTime() + METADATA_TIMEOUT.toNanos();
        try {
            Answers.unary(
                    observer,
                    () ->
                            CompletableFuture.supplyAsync(
                                    () -> describe(request, deadlineNanos), threads),
                    response -> response);
        } catch (RejectedExecutionException full) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED, "Too many mirrors are being described.");
        }
    }

    private DescribeCopiesResponse describe(DescribeCopiesRequest request, long deadlineNanos) {
        while (localBroker.image().index() < request.getMetadataIndex()) {
            if (threads.isShutdown() || localBroker.clock().nanoTime() - deadlineNanos > 0) {
                throw new RejectedException(
                        ErrorCode.NOT_READY, "This node's metadata are behind.");
            }
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
        }
        MetadataImage image = localBroker.image();
        return DescribeCopiesResponse.newBuilder()
                .addAllPartitions(
                        request.getTopicsList().stream()
                                .flatMap(name -> image.topic(name).stream())
                                .flatMap(topic -> copies.describe(topic, image).stream())
                                .map(MirrorCodec::toProto)
                                .toList())
                .build();
    }

    @Override
    public void compareCopies(
            CompareCopiesRequest request, StreamObserver<CompareCopiesResponse> observer) {
        List<MirrorPartition> partitions =
                request.getPartitionsList().stream().map(MirrorCodec::fromProto).toList();
        Answers.unary(
                observer,
                () ->
                        comparisons.start(
                                MirrorService.taskId(request.getTaskId()),
                                task ->
                                        new LeaderComparison(localBroker, task)
                                                .run(request.getMirror(), partitions)),
                task ->
                        CompareCopiesResponse.newBuilder()
                                .setTask(MirrorCodec.toProto(task))
                                .build());
    }

    @Override
    public void close() {

        threads.shutdown();
    }
}
