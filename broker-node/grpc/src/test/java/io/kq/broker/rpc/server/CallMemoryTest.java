package io.kq.broker.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.rpc.RequestSizeLimit;
import io.kq.runtime.heap.RequestHeap;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetMetadataResponse;
import io.kq.v1.LogServiceGrpc;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CallMemoryTest {

    private static final long MIB = 1 << 20;

    private final RequestHeap heap = new RequestHeap(64 * MIB);
    private final CallMemory memory = new CallMemory(heap);

    /** Both ends of one call: the transport below {@link CallMemory} and the service above it. */
    private final class Call<Q, A> extends ServerCall<Q, A> {

        private final MethodDescriptor<Q, A> method;
        private final int port;
        private final ServerCall.Listener<Q> listener;
        private @Nullable ServerCall<Q, A> ofService;
        private boolean ready = true;
        private int sentCount;
        private final List<Status> closedWith = new ArrayList<>();
        private boolean serviceWasCancelled;
        private final CompletableFuture<A> work = new CompletableFuture<>();

        Call(MethodDescriptor<Q, A> method, int port) {
            this.method = method;
            this.port = port;
            this.listener =
                    memory.apply(ServerMethodDefinition.create(method, this::serve))
                            .getServerCallHandler()
                            .startCall(this, new Metadata());
        }

        private ServerCall.Listener<Q> serve(ServerCall<Q, A> call, Metadata headers) {
            ofService = call;
            return new ServerCall.Listener<>() {
                @Override
                public void onHalfClose() {
                    Answers.unary(new Discarding<>(), () -> work, response -> response);
                }

                @Override
                public void onCancel() {
                    serviceWasCancelled = true;
                }
            };
        }

        void reserve(long bytes) {
            ((RequestSizeLimit.Metered) listener).reserve(bytes);
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public Attributes getAttributes() {
            return Attributes.newBuilder()
                    .set(
                            Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                            InetSocketAddress.createUnresolved("client", port))
                    .build();
        }

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(A message) {
            sentCount++;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            closedWith.add(status);
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<Q, A> getMethodDescriptor() {
            return method;
        }
    }

    private static final class Discarding<A> implements StreamObserver<A> {
        @Override
        public void onNext(A response) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }

    private Call<?, GetMetadataResponse> unary(int port) {
        return new Call<>(ClusterServiceGrpc.getGetMetadataMethod(), port);
    }

    private static void assertRejected(Runnable work, ErrorCode code) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        RejectedException.class, error -> assertThat(error.code()).isEqualTo(code));
    }

    @Test
    void aRequestIsHeldUntilItsCallIsOver() {
        List<Call<?, ?>> calls = List.of(unary(1), unary(2), unary(3), unary(4));
        calls.subList(0, 3).forEach(call -> call.reserve(15 * MIB));

        assertRejected(() -> calls.get(3).reserve(17 * MIB), ErrorCode.MESSAGE_TOO_LARGE);
        assertRejected(() -> calls.get(3).reserve(15 * MIB), ErrorCode.OVERLOADED);
        calls.get(0).listener.onCancel();
        calls.get(3).reserve(15 * MIB);

        calls.forEach(call -> call.listener.onComplete());
        assertThat(heap.usedBytes()).isZero();
    }

    @Test
    void aStoppedNodeReleasesCallsWhoseWorkNeverEnds() {
        Call<?, ?> early = unary(1);
        Call<?, ?> late = unary(2);
        early.listener.onHalfClose();
        late.listener.onHalfClose();
        early.listener.onCancel();

        memory.close();
        late.listener.onCancel();

        assertThat(heap.usedBytes()).isZero();
        early.work.cancel(false);
        assertThat(heap.usedBytes()).isZero();
    }

    @Test
    void aConnectionWithVeryManyCallsLeavesRoomForOthers() {
        assertRejected(
                () -> {
                    for (int i = 0; i < 100_000; i++) {
                        unary(1);
                    }
                },
                ErrorCode.OVERLOADED);

        assertThat(heap.usedBytes()).isLessThanOrEqualTo(heap.limitBytes() / 2);
        unary(2).reserve(15 * MIB);
    }

    @Test
    void theRequestsOfAStreamAreHeldWhileItsClientDoesNotRead() {
        Call<?, ?> stream = new Call<>(LogServiceGrpc.getProduceMethod(), 1);
        stream.ready = false;

        stream.reserve(1_000);
        stream.reserve(1_000);
        assertThat(heap.usedBytes()).isEqualTo(CallMemory.CALL_BYTES + 2_000);

        stream.ready = true;
        stream.listener.onReady();
        assertThat(heap.usedBytes()).isEqualTo(CallMemory.CALL_BYTES);
    }

    @Test
    void aLargeResponseWithoutMemoryEndsItsCallOnceAndCancelsItsService() {
        Call<?, GetMetadataResponse> call = unary(1);
        ServerCall<?, GetMetadataResponse> service = Objects.requireNonNull(call.ofService);
        GetMetadataResponse.Builder large = GetMetadataResponse.newBuilder();
        large.getClusterBuilder().setClusterId("x".repeat(100_000));
        heap.adjust(heap.limitBytes());

        service.sendMessage(large.build());
        service.close(Status.OK, new Metadata());
        call.listener.onComplete();

        assertThat(call.sentCount).isZero();
        assertThat(call.closedWith).hasSize(1);
        Throwable cause = Objects.requireNonNull(call.closedWith.get(0).getCause());
        assertThat(RejectionCodec.fromThrowable(cause).code()).isEqualTo(ErrorCode.OVERLOADED);
        assertThat(call.serviceWasCancelled).isTrue();
    }

    @Test
    void theRequestOfACancelledCallIsHeldWhileItsWorkIsQueued() {
        Call<?, GetMetadataResponse> call = unary(1);
        call.reserve(MIB);
        call.listener.onHalfClose();

        call.listener.onCancel();
        assertThat(heap.usedBytes()).isGreaterThan(MIB);

        call.work.complete(GetMetadataResponse.getDefaultInstance());
        assertThat(heap.usedBytes()).isZero();
    }
}
