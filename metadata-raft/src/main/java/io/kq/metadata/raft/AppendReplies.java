package io.kq.metadata.raft;

import io.kq.runtime.Threads;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a leader handle its followers' acknowledgements on the network thread, which saves two
 * thread wake-ups for each. Ratis only advances indexes and signals other threads for them. For a
 * rejection or the end of a stream it takes locks that are held during disk I/O, so those go to a
 * pool, and later replies of the same stream queue behind them. Any thread.
 */
final class AppendReplies implements ClientInterceptor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AppendReplies.class);

    private static final String APPEND =
            RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName();

    /** So that a stream rarely waits for the lock of another group. They are made on demand. */
    private static final int THREADS_MAX = 8;

    // Ratis builds its channels itself, and has no setting for their executor.
    private final Field createProxy = field(PeerProxyMap.class.getName(), "createProxy");
    private final Field stub =
            field("org.apache.ratis.grpc.server.GrpcServerProtocolClient", "asyncStub");
    private final Field heartbeatStub =
            field("org.apache.ratis.grpc.server.GrpcServerProtocolClient", "hbAsyncStub");

    /** A stream has at most one task in its queue. */
    private final ExecutorService pool =
            Threads.refusing("kq-raft-replies", THREADS_MAX, Integer.MAX_VALUE);

    private static Field field(String type, String name) {
        try {
            Field field = Class.forName(type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Ratis version has no " + type + "." + name, e);
        }
    }

    /** Must be called before the server dials a peer. */
    @SuppressWarnings("unchecked")
    void attach(RaftServer server) {
        PeerProxyMap<?> proxies =
                ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies();
        try {
            var plain = (CheckedFunction<RaftPeer, Object, IOException>) createProxy.get(proxies);
            CheckedFunction<RaftPeer, Object, IOException> intercepted =
                    peer -> intercept(plain.apply(peer));
            createProxy.set(proxies, intercepted);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot intercept the Raft connections", e);
        }
    }

    private Object intercept(Object client) {
        try {
            var plain = (RaftServerProtocolServiceStub) stub.get(client);
            stub.set(client, plain.withInterceptors(this));
            // Heartbeats keep their own stream, but share the entries' connection. On a second one
            // they would go on while the first is half-open, and nobody would reconnect.
            heartbeatStub.set(client, plain);
            return client;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot intercept a Raft connection", e);
        }
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        if (!method.getFullMethodName().equals(APPEND)) {
            return next.newCall(method, options);
        }
        CallOptions direct = options.withExecutor(MoreExecutors.directExecutor());
        return new SimpleForwardingClientCall<>(next.newCall(method, direct)) {
            @Override
            public void start(Listener<R> ratis, Metadata headers) {
                super.start(new Dispatch<>(ratis, pool), headers);
            }
        };
    }

    /** The replies of one stream. gRPC calls it from one thread at a time. */
    static final class Dispatch<R> extends SimpleForwardingClientCallListener<R> {

        private final Executor inOrder;
        private final AtomicInteger unfinishedCount = new AtomicInteger();

        Dispatch(ClientCall.Listener<R> ratis, Executor pool) {
            super(ratis);
            this.inOrder = MoreExecutors.newSequentialExecutor(pool);
        }

        @Override
        public void onMessage(R message) {
            if (message instanceof AppendEntriesReplyProto reply
                    && reply.getResult() == AppendResult.SUCCESS
                    && unfinishedCount.get() == 0) {
                super.onMessage(message);
            } else {
                handOver(() -> super.onMessage(message));
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            handOver(() -> super.onClose(status, trailers));
        }

        private void handOver(Runnable callback) {
            unfinishedCount.incrementAndGet();
            try {
                inOrder.execute(
                        () -> {
                            try {
                                callback.run();
                            } finally {
                                unfinishedCount.decrementAndGet();
                            }
                        });
            } catch (RejectedExecutionException closed) {
                LOG.debug("Dropped a follower's reply, the server is closed");
            }
        }
    }

    /** Call it after the server has closed. */
    @Override
    public void close() {
        pool.shutdown();
    }
}
