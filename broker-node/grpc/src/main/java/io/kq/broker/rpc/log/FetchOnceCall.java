package io.kq.broker.rpc.log;

import com.google.protobuf.UnsafeByteOperations;
import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.fetch.PartitionRead;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.partition.Watermarks;
import io.kq.broker.request.log.RecordPoll;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchOnceResponse;
import io.kq.v1.FetchSubscription;
import io.kq.v1.LogServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * One FetchOnce call: what this node serves is polled here, the rest at the nodes that lead it. It
 * is answered when one of them has something, or all have nothing when the wait is over; those that
 * still wait then are called off. Started on the call's event loop, ends on any thread.
 */
final class FetchOnceCall {

    private static final int BYTES_DEFAULT = 1 << 20;

    /** A response stays below the 4 MiB that clients take, unless its first batch is larger. */
    private static final int BYTES_MAX = 2 << 20;

    private static final int WAIT_MILLIS_MAX = 300_000;

    private final LogServiceContext serviceContext;
    private final CallOrigin origin;
    private final int bytesMax;

    private final List<FetchData> refused = new ArrayList<>();
    private final RecordPoll here;
    private final Map<Integer, Elsewhere> elsewhere = new TreeMap<>();

    /** What is waited for; cancelled when the answer is there. */
    private final List<CompletableFuture<?>> waits = new ArrayList<>();

    private final List<CompletableFuture<List<FetchData>>> parts = new ArrayList<>();
    private final CompletableFuture<FetchOnceResponse> answer = new CompletableFuture<>();

    /** What one other node is asked. */
    private record Elsewhere(RemoteLeader leader, List<FetchTarget> targets) {}

    private FetchOnceCall(LogServiceContext serviceContext, CallOrigin origin, int bytesAsked) {
        this.serviceContext = serviceContext;
        this.origin = origin;
        this.bytesMax = bounded(bytesAsked, BYTES_DEFAULT, BYTES_MAX);
        this.here = serviceContext.operations().poll(origin.context());
    }

    private static int bounded(int unsigned, int whenZero, int max) {
        return unsigned == 0 ? whenZero : unsigned < 0 ? max : Math.min(unsigned, max);
    }

    /** Cancelling the answer ends all waits. */
    static CompletableFuture<FetchOnceResponse> start(
            LogServiceContext serviceContext, CallOrigin origin, FetchOnceRequest request) {
        FetchOnceCall call = new FetchOnceCall(serviceContext, origin, request.getMaxBytes());
        request.getSubscriptionsList().forEach(call::add);
        call.run(bounded(request.getMaxWaitMs(), 0, WAIT_MILLIS_MAX));
        return call.answer;
    }

    private void add(FetchSubscription subscription) {
        try {
            add(FetchTargets.of(subscription, origin));
        } catch (RejectedException invalid) {
            refused.add(
                    FetchData.newBuilder()
                            .setSubscriptionId(subscription.getSubscriptionId())
                            .setTopic(subscription.getTopic())
                            .setPartition(subscription.getPartition())
                            .setError(RejectionCodec.toProto(invalid))
                            .build());
        }
    }

    private void add(FetchTarget target) {
        RemoteLeader route = here.add(target).orElse(null);
        if (route == null) {
            return;
        }
        RemoteLeader leader = serviceContext.forwardRead(origin, route);
        elsewhere
                .computeIfAbsent(leader.nodeId(), node -> new Elsewhere(leader, new ArrayList<>()))
                .targets()
                .add(target);
    }

    private void run(int waitMillisAsked) {
        boolean news = !refused.isEmpty() || here.hasRecordsOrError();
        int waitMillis = news ? 0 : waitMillisAsked;
        int nodeCount = Math.max(1, elsewhere.size() + (here.isEmpty() ? 0 : 1));
        int nodeBytesMax =
                Math.max(1, Math.min(bytesMax, origin.context().fetchBytesMax() / nodeCount));
        parts.add(CompletableFuture.completedFuture(refused));
        if (!here.isEmpty()) {
            CompletableFuture<List<PartitionRead>> poll =
                    here.start(nodeBytesMax, Duration.ofMillis(waitMillis));
            waits.add(poll);
            parts.add(poll.thenApply(reads -> reads.stream().map(this::data).toList()));
        }
        elsewhere.values().forEach(node -> ask(node, nodeBytesMax, waitMillis));
        boolean first = waitMillis > 0;
        for (CompletableFuture<List<FetchData>> part : parts) {
            CompletableFuture<?> _ =
                    part.whenComplete((data, failure) -> partDone(first, data, failure));
        }
        CompletableFuture<?> _ =
                answer.whenComplete((done, over) -> waits.forEach(wait -> wait.cancel(false)));
    }

    private void ask(Elsewhere node, int nodeBytesMax, int waitMillis) {
        FetchOnceRequest.Builder request =
                FetchOnceRequest.newBuilder().setMaxBytes(nodeBytesMax).setMaxWaitMs(waitMillis);
        for (FetchTarget target : node.targets()) {
            request.addSubscriptions(FetchTargets.forwarded(target, target.id()));
        }
        CompletableFuture<FetchOnceResponse> asked =
                LeaderCalls.ask(
                        serviceContext,
                        origin,
                        node.leader(),
                        LogServiceGrpc.getFetchOnceMethod(),
                        request.build(),
                        Duration.ofMillis(waitMillis));
        waits.add(asked);
        parts.add(
                asked.thenApply(FetchOnceResponse::getDataList)
                        .exceptionally(failure -> failed(node, failure)));
    }

    private static List<FetchData> failed(Elsewhere node, Throwable failure) {
        Bugs.reportIfBug("Failed to forward a fetch", failure);
        RejectedException reason = RejectionCodec.fromThrowable(failure);
        return node.targets().stream()
                .map(t -> FetchTargets.dataOf(t).setError(RejectionCodec.toProto(reason)).build())
                .toList();
    }

    private void partDone(boolean firstIsEnough, List<FetchData> data, Throwable failure) {
        if (failure != null) {
            answer.completeExceptionally(failure);
        } else if (parts.stream().allMatch(CompletableFuture::isDone)
                || (firstIsEnough && data.stream().anyMatch(FetchOnceCall::isNews))) {
            finish();
        }
    }

    private static boolean isNews(FetchData data) {
        return data.hasError() || data.hasPacked() || data.getPlain().getRecordsCount() > 0;
    }

    private void finish() {
        FetchOnceResponse.Builder response = FetchOnceResponse.newBuilder();
        for (CompletableFuture<List<FetchData>> part : parts) {
            if (part.isDone() && !part.isCompletedExceptionally()) {
                part.join().forEach(data -> response.addData(allowed(data)));
            }
        }
        answer.complete(response.build());
    }

    /** It may have waited for minutes: what was allowed then may not be now. */
    private FetchData allowed(FetchData data) {
        RejectedException denied = here.revoked(data.getTopic()).orElse(null);
        if (denied == null) {
            return data;
        }
        return FetchData.newBuilder()
                .setSubscriptionId(data.getSubscriptionId())
                .setTopic(data.getTopic())
                .setPartition(data.getPartition())
                .setError(RejectionCodec.toProto(denied))
                .build();
    }

    private FetchData data(PartitionRead read) {
        long records = read.nextOffset() - read.target().offset();
        serviceContext.traffic().all().fetched(records, read.sizeBytes());
        serviceContext.traffic().topic(read.target().topic()).fetched(records, read.sizeBytes());
        FetchData.Builder data =
                FetchTargets.dataOf(read.target()).setNextOffset(read.nextOffset());
        RejectedException failure = read.failure();
        Watermarks marks = read.marks();
        if (failure != null || marks == null) {
            return failure == null
                    ? data.build()
                    : data.setError(RejectionCodec.toProto(failure)).build();
        }
        data.setHighWatermark(marks.highWatermark())
                .setLastStableOffset(marks.lastStableOffset())
                .setLogStartOffset(marks.logStartOffset())
                .setSource(FetchTargets.toProto(marks.source()));
        if (read.packed().hasRemaining()) {
            data.setPacked(UnsafeByteOperations.unsafeWrap(read.packed()));
        } else if (!read.plain().isEmpty()) {
            data.setPlain(PlainRecords.unpacked(read.plain()));
        }
        return data.build();
    }
}
