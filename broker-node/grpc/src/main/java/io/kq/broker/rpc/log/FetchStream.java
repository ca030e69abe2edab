package io.kq.broker.rpc.log;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kq.broker.fetch.FetchSink;
import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.partition.Watermarks;
import io.kq.broker.request.InflightBudget;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.rpc.SliceBody;
import io.kq.broker.stream.CreditedSession;
import io.kq.broker.stream.CreditedSource;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.rpc.FrameBody;
import io.kq.protocol.rpc.OutgoingFrame;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import io.kq.v1.FetchData;
import io.kq.v1.FetchRequest;
import io.kq.v1.FetchSubscription;
import io.kq.v1.Records;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One Fetch call: a session whose sink is the call. Requests come on the call's event loop; the
 * session serializes what is sent, so all of {@link FetchSink} is one thread's at a time.
 */
final class FetchStream extends ServerCall.Listener<FetchRequest> implements FetchSink {

    private final ServerCall<FetchRequest, OutgoingFrame<FetchData>> call;
    private final LogServiceContext serviceContext;
    private final CallOrigin origin;
    private final InflightBudget.Share share;
    private final LargeBatches largeBatches;
    private final CreditedSession<FetchTarget> session;
    private final Context context = Context.current();

    /** Streams to other nodes, by node. Of the session's drain. */
    private final Map<Integer, FetchForward> forwards = new HashMap<>();

    /** A request was taken in and the next not asked for. Of the session's drain. */
    private boolean requestOwed;

    // Sent from here, and not told to the traffic yet. Of the session's drain.
    private long records;
    private long bytes;

    FetchStream(
            ServerCall<FetchRequest, OutgoingFrame<FetchData>> call,
            LogServiceContext serviceContext,
            CallOrigin origin,
            InflightBudget.Share share) {
        this.call = call;
        this.serviceContext = serviceContext;
        this.origin = origin;
        this.share = share;
        this.largeBatches = new LargeBatches(share);
        this.session = serviceContext.operations().openStream(origin.context(), this);
    }

    void start() {
        call.sendHeaders(new Metadata());
        call.request(1);
    }

    @Override
    public void onMessage(FetchRequest request) {
        if (request.getSubscribeCount() > PartitionReads.SUBSCRIPTIONS_MAX) {
            session.close(() -> tooMany(request.getSubscribeCount()));
            return;
        }
        for (int id : request.getUnsubscribeIdsList()) {
            session.unsubscribe(id);
        }
        for (FetchSubscription subscription : request.getSubscribeList()) {
            subscribe(subscription);
        }
        if (request.getCreditBytes() != 0) {
            session.grant(request.getCreditBytes());
        }
        session.submit(this::requestNext);
        session.drain();
    }

    /**
     * The next request is read when this one has been taken in, and its errors have room to go: no
     * queue of requests here, and none of errors that nobody reads.
     */
    private void requestNext() {
        requestOwed = !call.isReady();
        if (!requestOwed) {
            call.request(1);
        }
    }

    private void subscribe(FetchSubscription subscription) {
        try {
            FetchTarget target = FetchTargets.of(subscription, origin);
            session.subscribe(target.id(), target);
        } catch (RejectedException invalid) {
            FetchData.Builder data =
                    FetchData.newBuilder()
                            .setSubscriptionId(subscription.getSubscriptionId())
                            .setTopic(subscription.getTopic())
                            .setPartition(subscription.getPartition())
                            .setNextOffset(subscription.getOffset())
                            .setError(RejectionCodec.toProto(invalid));
            session.submit(() -> send(data, null));
        }
    }

    @Override
    public void onHalfClose() {
        session.completeInput();
        session.drain();
    }

    @Override
    public void onReady() {
        session.submit(() -> {
            if (call.isReady()) {
                largeBatches.sent();
            }
            if (requestOwed) {
                requestNext();
            }
        });
        session.drain();
    }

    @Override
    public void onCancel() {
        release();
    }

    @Override
    public void onComplete() {
        release();
    }

    private void tooMany(int count) {
        RejectedException refused =
                new RejectedException(
                        ErrorCode.INVALID_ARGUMENT, count + " subscriptions in one request");
        StatusRuntimeException status = RejectionCodec.toStatus(refused);
        Metadata trailers = status.getTrailers();
        releaseAll();
        call.close(status.getStatus(), trailers == null ? new Metadata() : trailers);
    }

    private void release() {
        session.close(this::releaseAll);
    }

    private void releaseAll() {
        flush();
        forwards.values().forEach(FetchForward::cancel);
        forwards.clear();
        share.close();
        serviceContext.readers().give();
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public int pieceBytesMax() {
        return origin.context().fetchBytesMax();
    }

    @Override
    public void flush() {
        if (bytes > 0) {
            serviceContext.traffic().all().fetched(records, bytes);
            records = 0;
            bytes = 0;
        }
    }

    @Override
    public void packed(FetchTarget target, LogSlice slice, Watermarks marks) {
        try {
            largeBatches.reserve(slice.sizeBytes());
        } catch (RejectedException overloaded) {
            slice.close();
            throw overloaded;
        }
        count(target, slice.nextOffset() - slice.baseOffset(), slice.sizeBytes());
        send(data(target, slice.nextOffset(), marks), new SliceBody(slice));
    }

    @Override
    public long plain(
            FetchTarget target, List<BatchRecord> unpacked, long nextOffset, Watermarks marks) {
        Records plain = PlainRecords.unpacked(unpacked);
        long size = plain.getSerializedSize();
        count(target, unpacked.size(), size);
        send(data(target, nextOffset, marks).setPlain(plain), null);
        return size;
    }

    private void count(FetchTarget target, long recordCount, long sizeBytes) {
        records += recordCount;
        bytes += sizeBytes;
        serviceContext.traffic().topic(target.topic()).fetched(recordCount, sizeBytes);
    }

    private static FetchData.Builder data(FetchTarget target, long nextOffset, Watermarks marks) {
        return FetchTargets.dataOf(target)
                .setHighWatermark(marks.highWatermark())
                .setLastStableOffset(marks.lastStableOffset())
                .setLogStartOffset(marks.logStartOffset())
                .setSource(FetchTargets.toProto(marks.source()))
                .setNextOffset(nextOffset);
    }

    @Override
    public void ended(FetchTarget target, RejectedException reason) {
        send(
                FetchTargets.dataOf(target)
                        .setError(
                                RejectionCodec.toProto(
                                        LogOperations.presented(origin.context(), reason))),
                null);
    }

    LargeBatches largeBatches() {
        return largeBatches;
    }

    /** Sends one piece; the body, which is reserved if it is large, is the frame's from here on. */
    void send(FetchData.Builder data, @Nullable FrameBody body) {
        if (body != null) {
            largeBatches.handedOver(body.sizeBytes());
        }
        call.sendMessage(
                new OutgoingFrame<>(List.of(new OutgoingFrame.Part<>(data.build(), body))));
    }

    @Override
    public CreditedSource remote(FetchTarget target, RemoteLeader route, Runnable wake) {
        RemoteLeader leader = serviceContext.forwardRead(origin, route);
        FetchForward forward = forwards.get(leader.nodeId());
        if (forward != null && forward.hasEnded()) {
            forwards.remove(leader.nodeId());
            share.give(FetchForward.WINDOW_BYTES);
            forward = null;
        }
        if (forward == null) {
            forward = open(leader);
            forwards.put(leader.nodeId(), forward);
        }
        return forward.subscribe(target.atMost(pieceBytesMax()), wake);
    }

    /** In this call's context, whichever thread drains: its end ends the other stream too. */
    private FetchForward open(RemoteLeader leader) {
        if (!share.tryTake(FetchForward.WINDOW_BYTES)) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED, "the node has too many bytes in flight");
        }
        boolean opened = false;
        Context previous = context.attach();
        try {
            FetchForward forward = FetchForward.open(serviceContext, origin, this, leader);
            opened = true;
            return forward;
        } finally {
            context.detach(previous);
            if (!opened) {
                share.give(FetchForward.WINDOW_BYTES);
            }
        }
    }

    /** Runs {@code input} in the session's drain. Any thread. */
    void submit(Runnable input) {
        session.submit(input);
        session.drain();
    }

    @Override
    public void completed() {
        call.close(Status.OK, new Metadata());
    }

    @Override
    public void failed(RuntimeException cause) {
        Bugs.report("Failed to serve a fetch stream, closing it", cause);
        call.close(
                Status.INTERNAL.withDescription("a bug in kq; see the node's log"), new Metadata());
    }
}
