package io.kq.broker.kafka.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaConnection;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.codec.EncodedResponse;
import io.kq.broker.kafka.codec.MalformedRequestException;
import io.kq.broker.kafka.codec.RequestDecoder;
import io.kq.broker.request.RequestContext;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.requests.AbstractRequest;
import io.kq.kafka.shaded.common.requests.AbstractResponse;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSession;

/**
 * Calls a handler without a socket, as one connection. Requests and responses pass through the wire
 * format, so a field that is invalid at a version fails the call, as does any bug in the handler.
 */
public final class HandlerDriver implements KafkaConnection {

    private static final ScheduledExecutorService EVENT_LOOP = Threads.scheduler("test-event-loop");
    private static final int TIMEOUT_SECONDS = 60;

    private final ApiHandler<?> handler;
    private final RequestContext context;
    private final Map<Class<?>, Object> states = new HashMap<>();
    private final CompletableFuture<String> disconnected = new CompletableFuture<>();

    public HandlerDriver(ApiHandler<?> handler, RequestContext context) {
        this.handler = handler;
        this.context = context;
    }

    /** The versions that the handler declares. */
    public List<Short> versions() {
        return IntStream.rangeClosed(handler.api().versionMin(), handler.api().versionMax())
                .mapToObj(version -> (short) version)
                .toList();
    }

    /** Runs a request, and decodes its response as a client would. */
    public <R extends ApiMessage> R call(ApiMessage request, int version, Class<R> responseType) {
        Reply reply = start(request, version).orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        return response(reply, version, responseType);
    }

    /**
     * Starts a request. The caller closes the reply's records, or passes it to {@link #response}.
     */
    public CompletableFuture<Reply> start(ApiMessage request, int version) {
        assertThat(handler.api().serves(version)).as("version " + version + " is served").isTrue();
        byte[] frame = Frames.request(request, version, 0, "driver");
        ByteBuf bytes = Unpooled.wrappedBuffer(frame).skipBytes(Integer.BYTES);
        RequestDecoder decoder = new RequestDecoder(bytes, Integer.MAX_VALUE, Clock.system());
        try {
            AbstractRequest decoded = decoder.body(handler.api().key(), decoder.header().version());
            return run(handler, decoded, decoded.version(), bytes.readableBytes());
        } catch (MalformedRequestException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Runs a request that Kafka's classes cannot write. Neither frame has its length prefix. */
    public ByteBuf call(ByteBuf frame) throws MalformedRequestException {
        RequestDecoder decoder = new RequestDecoder(frame, 1 << 20, Clock.system());
        RequestDecoder.Header header = decoder.header();
        AbstractRequest decoded = decoder.body(handler.api().key(), header.version());
        Reply reply =
                run(handler, decoded, header.response().version(), frame.readableBytes())
                        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
        return bytes(
                header.response()
                        .encode(
                                ByteBufAllocator.DEFAULT,
                                reply.body().orElseThrow(),
                                reply.records()));
    }

    private <Q extends ApiMessage> CompletableFuture<Reply> run(
            ApiHandler<Q> typed, AbstractRequest decoded, short sentVersion, int sizeBytes) {
        Q body = typed.api().requestType().cast(decoded.data());
        KafkaRequest<Q> request =
                new Request<>(body, decoded, sentVersion, sizeBytes, context, this);
        return CompletableFuture.supplyAsync(() -> typed.handle(request), EVENT_LOOP)
                .thenCompose(stage -> stage)
                .exceptionally(failure ->
                        typed.rejected(
                                request,
                                ErrorMapping.rejectionIn(failure)
                                        .orElseThrow(() -> new CompletionException(failure))));
    }

    /** Encodes a reply's body, closes its records, and decodes it. */
    public static <R extends ApiMessage> R response(Reply reply, int version, Class<R> type) {
        EncodedResponse response =
                EncodedResponse.of(
                        ByteBufAllocator.DEFAULT,
                        0,
                        (short) version,
                        reply.body().orElseThrow(),
                        reply.records());
        return Frames.response(ByteBufUtil.getBytes(bytes(response)), version, type).body();
    }

    private static ByteBuf bytes(EncodedResponse response) {
        ByteBuf frame = Unpooled.buffer();
        try (response) {
            while (response.hasNextPart()) {
                ByteBuf part = (ByteBuf) response.nextPart(false);
                frame.writeBytes(part);
                part.release();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(frame.readInt()).as("length prefix").isEqualTo(frame.readableBytes());
        return frame;
    }

    @Override
    public String listenerName() {
        return "CLIENT";
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    @Override
    public Optional<SSLSession> tlsSession() {
        return Optional.empty();
    }

    @Override
    public ScheduledExecutorService eventLoop() {
        return EVENT_LOOP;
    }

    @Override
    public <T> T state(Class<T> type, Supplier<T> create) {
        if (!states.containsKey(type)) {
            states.put(type, create.get());
        }
        return type.cast(states.get(type));
    }

    /** Cancels the requests in progress. */
    @Override
    public void disconnect(String reason) {
        disconnected.complete(reason);
    }

    private record Request<Q extends ApiMessage>(
            Q body,
            AbstractRequest decoded,
            short sentVersion,
            int sizeBytes,
            RequestContext context,
            HandlerDriver connection)
            implements KafkaRequest<Q> {

        @Override
        public short version() {
            return decoded.version();
        }

        @Override
        public void onCancel(Runnable action) {
            var _ = connection.disconnected.thenRunAsync(action, EVENT_LOOP);
        }

        @Override
        public Reply errorReply(Errors error, String message) {
            AbstractResponse response = decoded.getErrorResponse(0, error.exception(message));
            return response == null
                    ? Reply.none().thenDisconnect(message)
                    : Reply.of(response.data());
        }
    }
}
