package io.kq.broker.kafka.connection;

import io.kq.broker.clients.ClientActivity;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.SliceRecords;
import io.kq.broker.kafka.codec.EncodedResponse;
import io.kq.broker.kafka.codec.MalformedRequestException;
import io.kq.broker.kafka.codec.RequestDecoder;
import io.kq.broker.kafka.codec.RequestDecoder.Header;
import io.kq.broker.kafka.connection.ApiTable.Route;
import io.kq.broker.kafka.connection.BodyDecoder.Body;
import io.kq.broker.kafka.connection.Exchange.Envelope;
import io.kq.broker.kafka.connection.Exchange.Outcome;
import io.kq.broker.kafka.connection.FrameIntake.Frame;
import io.kq.broker.request.RequestContext;
import io.kq.kafka.shaded.common.message.SaslAuthenticateRequestData;
import io.kq.kafka.shaded.common.message.SaslHandshakeResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.requests.SaslAuthenticateRequest;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.work.PendingRequests;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns a connection's frames into running requests, and hands their outcomes back in request
 * order. Event loop only.
 */
final class Dispatcher {

    private static final int PIPELINED_REQUESTS_MAX = 128;

    /** Enough for a large OAuth token. */
    private static final int UNAUTHENTICATED_REQUEST_BYTES_MAX = 128 << 10;

    private final ServerContext server;
    private final ChannelConnection connection;
    private final ByteBufAllocator allocator;
    private final RequestMemory.Account memory;
    private final BodyDecoder bodies;
    private final Consumer<Outcome> completed;
    private final PendingRequests.Source pending;

    /** In request order. Invariant: at most one, or all are pipelined. */
    private final Deque<Exchange<?>> running = new ArrayDeque<>();

    /** SaslHandshake v0 has succeeded, and authentication has not. */
    private boolean expectsBareToken;

    /** The client of the latest request. */
    private ClientActivity client = ClientActivity.NONE;

    /**
     * A dispatcher without requests.
     *
     * @param completed told of each completion, in any order
     */
    Dispatcher(
            ServerContext server,
            ChannelConnection connection,
            ByteBufAllocator allocator,
            RequestMemory.Account memory,
            BodyDecoder bodies,
            Consumer<Outcome> completed) {
        this.server = server;
        this.connection = connection;
        this.allocator = allocator;
        this.memory = memory;
        this.bodies = bodies;
        this.completed = completed;
        this.pending = server.pending().open();
    }

    boolean isIdle() {
        return running.isEmpty();
    }

    boolean isLongPolling() {
        return !running.isEmpty() && running.getFirst().isLongPoll();
    }

    /** Whether several requests have started whose outcomes have not been polled. */
    boolean isPipelining() {
        return running.size() > 1;
    }

    /** Whether some request could start beside those that are running. */
    boolean hasRoom() {
        return running.isEmpty()
                || (running.getLast().isPipelined() && running.size() < PIPELINED_REQUESTS_MAX);
    }

    /** Whether the request in {@code frame} can start beside those that are running. */
    boolean hasRoomFor(ByteBuf frame, ApiTable apis) {
        if (running.isEmpty()) {
            return true;
        }
        Route<?> route =
                frame.readableBytes() < Short.BYTES
                        ? null
                        : apis.find(frame.getShort(frame.readerIndex()));
        return hasRoom() && route != null && route.api().isPipelined();
    }

    void checkSize(int size) throws CloseException {
        if (size < 0) {
            throw new CloseException(
                    CloseReason.MALFORMED_REQUEST, "a request declares " + size + " bytes");
        }
        int limit = server.limits().requestBytesMax();
        String which = " (socket.request.max.bytes)";
        if (size > UNAUTHENTICATED_REQUEST_BYTES_MAX && !isAuthenticated()) {
            limit = UNAUTHENTICATED_REQUEST_BYTES_MAX;
            which = " before authentication";
        }
        if (size > limit) {
            throw new CloseException(
                    CloseReason.REQUEST_TOO_LARGE,
                    "a request declares " + size + " bytes, and the limit is " + limit + which);
        }
    }

    boolean isAuthenticated() {
        return server.authenticator().isAuthenticated(connection);
    }

    /**
     * What a frame asks for: a handler's exchange, or a response that needs none.
     *
     * @param sharesFrame the exchange contains views of the frame
     */
    record Decoded(
            @Nullable Exchange<?> exchange,
            @Nullable EncodedResponse response,
            boolean sharesFrame,
            long heldBytes) {}

    /** Decodes a frame, which stays the caller's. Null while it waits for memory. */
    @Nullable Decoded decode(ByteBuf frame, ApiTable apis) throws CloseException {
        expectsBareToken = expectsBareToken && !isAuthenticated();
        if (expectsBareToken) {
            return new Decoded(bareToken(frame, apis), null, false, 0);
        }
        Decoded decoded = null;
        try {
            while (decoded == null && !bodies.waitsForMemory()) {
                decoded = attempt(frame, apis);
            }
        } catch (MalformedRequestException e) {
            if (e.isUnsupported()) {
                reportTooOld(String.valueOf(e.getMessage()));
            }
            throw new CloseException(
                    e.isUnsupported()
                            ? CloseReason.UNSUPPORTED_REQUEST
                            : CloseReason.MALFORMED_REQUEST,
                    String.valueOf(e.getMessage()));
        }
        return decoded;
    }

    private @Nullable Decoded attempt(ByteBuf frame, ApiTable apis)
            throws CloseException, MalformedRequestException {
        RequestDecoder decoder = bodies.open(frame);
        Header header = decoder.header();
        connection.clientId(header.clientId());
        Route<?> route = apis.find(header.apiKey());
        if (route == null || !route.api().serves(header.version())) {
            return new Decoded(null, unsupported(header, route), false, 0);
        }
        RequestContext context = admit(route);
        long begunNanos = server.clock().nanoTime();
        Body body = bodies.attempt(decoder, route.api().key(), header.version());
        if (body == null) {
            return null;
        }
        client = context.origin().activity();
        client.received(Integer.BYTES + (long) frame.readableBytes());
        Envelope envelope = new Envelope(header.response(), frame.readableBytes());
        Exchange<?> exchange = new Exchange<>(route, envelope, body.request(), context, connection);
        exchange.time().charge(server.clock().nanoTime() - begunNanos);
        return new Decoded(exchange, null, body.sharesFrame(), body.heldBytes());
    }

    /** Takes ownership of a frame, and starts what was decoded from it. */
    void start(Frame frame, Decoded decoded) {
        if (!decoded.sharesFrame()) {
            release(frame);
        }
        if (decoded.exchange() != null) {
            run(decoded.exchange(), decoded.sharesFrame() ? frame : null, decoded.heldBytes());
        }
    }

    private Exchange<?> bareToken(ByteBuf token, ApiTable apis) throws CloseException {
        Route<?> route = apis.find(ApiKeys.SASL_AUTHENTICATE.id);
        if (route == null) {
            throw new CloseException(CloseReason.UNSUPPORTED_REQUEST, "SASL is not served");
        }
        SaslAuthenticateRequestData body =
                new SaslAuthenticateRequestData().setAuthBytes(ByteBufUtil.getBytes(token));
        return new Exchange<>(
                route,
                new Envelope(null, token.readableBytes()),
                new SaslAuthenticateRequest(body, (short) 0),
                admit(route),
                connection);
    }

    /** Only ApiVersions has a response that a client can read without knowing the version. */
    private EncodedResponse unsupported(Header header, @Nullable Route<?> route)
            throws CloseException {
        if (header.apiKey() == ApiKeys.API_VERSIONS.id) {
            return EncodedResponse.of(
                    allocator,
                    header.correlationId(),
                    (short) 0,
                    ApiVersionsHandler.unsupportedVersion(),
                    List.of());
        }
        String name = ApiKeys.hasId(header.apiKey()) ? ApiKeys.forId(header.apiKey()).name : "?";
        if (route != null && header.version() < route.api().versionMin()) {
            reportTooOld(name + " v" + header.version());
        }
        String served =
                route == null ? "none" : route.api().versionMin() + "-" + route.api().versionMax();
        throw new CloseException(
                CloseReason.UNSUPPORTED_REQUEST,
                String.format(
                        Locale.ROOT,
                        "unsupported request api=%s apiKey=%s version=%s servedVersions=%s",
                        name,
                        header.apiKey(),
                        header.version(),
                        served));
    }

    private void reportTooOld(String request) {
        server.outdatedClients()
                .refused(
                        connection.clientId(), connection.remoteAddress().getHostString(), request);
    }

    private RequestContext admit(Route<?> route) throws CloseException {
        try {
            return server.authenticator()
                    .admit(connection, route.api().key(), connection.clientId());
        } catch (RejectedException e) {
            throw new CloseException(CloseReason.UNAUTHENTICATED, e.getMessage());
        }
    }

    /**
     * Starts the handler.
     *
     * @param shared the frame if the request contains views of it
     */
    private void run(Exchange<?> exchange, @Nullable Frame shared, long heldBytes) {
        running.add(exchange);
        Started started = new Started(exchange, shared, heldBytes, server.clock().nanoTime());
        long begun = exchange.time().begin();
        CompletionStage<Reply> handled = exchange.start();
        exchange.time().end(begun);
        if (exchange.isMonitored()) {
            long sinceNanos = started.atNanos() + exchange.expectedWait().toNanos();
            pending.begin(exchange, exchange.apiName(), sinceNanos);
        }
        var _ =
                handled.whenComplete((reply, failure) -> {
                    if (!connection.run(() -> complete(started, reply, failure))) {
                        abandon(started, reply);
                    }
                });
    }

    private record Started(
            Exchange<?> exchange, @Nullable Frame shared, long heldBytes, long atNanos) {}

    private void complete(Started started, @Nullable Reply reply, @Nullable Throwable failure) {
        Exchange<?> exchange = started.exchange();
        long begun = exchange.time().begin();
        Outcome outcome = exchange.complete(reply, failure, allocator);
        exchange.time().end(begun);
        exchange.time().close();
        if (outcome.response() != null) {
            client.sent(outcome.response().frameBytes());
        }
        release(started.shared());
        memory.held().release(started.heldBytes());
        ErrorCode code = outcome.failure();
        pending.finish(exchange, code != null);
        server.traffic()
                .completed(
                        exchange.apiName(),
                        server.clock().nanoTime() - started.atNanos(),
                        code == null ? null : code.name());
        if (exchange.version() == 0
                && outcome.reply().body().orElse(null) instanceof SaslHandshakeResponseData sasl) {
            expectsBareToken = sasl.errorCode() == Errors.NONE.code();
        }
        completed.accept(outcome);
    }

    /** The event loop has stopped. Any thread. */
    private void abandon(Started started, @Nullable Reply reply) {
        release(started.shared());
        if (reply != null) {
            reply.records().forEach(SliceRecords::close);
        }
    }

    private void release(@Nullable Frame frame) {
        if (frame != null) {
            frame.bytes().release();
            memory.frames().release(frame.reservedBytes());
        }
    }

    /** Removes the oldest request if it has completed. */
    @Nullable Outcome pollCompleted() {
        Outcome outcome = running.isEmpty() ? null : running.getFirst().outcome();
        if (outcome != null) {
            running.removeFirst();
        }
        return outcome;
    }

    /** The client has sent more than the running requests. */
    void onNextRequestWaiting() {
        if (!running.isEmpty() && running.getFirst().yieldsToNextRequest()) {
            running.getFirst().cancel();
        }
    }

    /** The client is gone, and waits for nothing. */
    void onDisconnected() {
        pending.close();
        cancelAll();
    }

    /** Asks the running requests to complete early. */
    void cancelAll() {
        List.copyOf(running).forEach(Exchange::cancel);
    }
}
