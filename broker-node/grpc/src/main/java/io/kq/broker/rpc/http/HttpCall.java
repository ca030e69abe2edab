package io.kq.broker.rpc.http;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/**
 * One request, which is here as a whole, and the way back to whoever sent it. Answered once, by one
 * thread at a time.
 */
public final class HttpCall implements AutoCloseable {

    private final Channel connection;
    private final HttpRequest request;
    private final byte[] body;
    private final boolean keepAlive;
    private final Reservation responseMemory;

    /** Completes with whether the connection can be reused; on its loop, while that runs. */
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private final Map<String, String> addedHeaders = new ConcurrentHashMap<>();

    private State state = State.OPEN;

    private enum State {
        OPEN,
        STREAMING,
        OVER
    }

    HttpCall(
            Channel connection,
            HttpRequest request,
            byte[] body,
            boolean keepAlive,
            Reservation responseMemory,
            Consumer<Boolean> onEnd) {
        this.connection = connection;
        this.request = request;
        this.body = body;
        this.keepAlive = keepAlive;
        this.responseMemory = responseMemory;
        var _ = ended.thenAccept(onEnd);
        whenEnded(responseMemory::close);
    }

    public String method() {
        return request.method().name();
    }

    /** As it came, percent-encoded. */
    public String path() {
        String target = request.uri();
        int end = target.indexOf('?');
        return end < 0 ? target : target.substring(0, end);
    }

    /** The path and the query as they came, for {@link RequestTarget#parse}. */
    public String target() {
        return request.uri();
    }

    /** The first of each name, by name in lower case. */
    public Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>();
        request.headers()
                .forEach(header ->
                        headers.putIfAbsent(
                                header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
        return headers;
    }

    /** Empty: none. Not to be changed. */
    public byte[] body() {
        return body;
    }

    /** Where from: {@code 10.0.0.7}. */
    public String host() {
        return connection.remoteAddress() instanceof InetSocketAddress from
                ? from.getAddress().getHostAddress()
                : "unknown";
    }

    /**
     * Whether the request does not come from another site's page. Programs that are not browsers
     * send neither of the headers that tell.
     */
    public static boolean isSameOrigin(Map<String, String> headers, String host) {
        String site = headers.getOrDefault("sec-fetch-site", "none");
        if (!site.equals("none")) {
            // The browser's own verdict holds also where a proxy has replaced Host.
            return site.equals("same-origin");
        }
        // Without HTTPS a browser gives no verdict. It lets another site's page add a header only
        // after a CORS preflight, which no port grants.
        String origin = headers.get("origin");
        if (origin == null || headers.containsKey("kq-console")) {
            return true;
        }
        int scheme = origin.indexOf("://");
        return scheme > 0 && origin.substring(scheme + 3).equalsIgnoreCase(host);
    }

    /** Equal for calls on the same connection. */
    public Object connection() {
        return connection;
    }

    /** Empty if the connection is not encrypted. */
    public Optional<SSLSession> tls() {
        return Optional.ofNullable(connection.pipeline().get(SslHandler.class))
                .map(handler -> handler.engine().getSession());
    }

    /** Runs a quick action once the response is written, or has failed. */
    public void whenEnded(Runnable action) {
        var _ = ended.thenRun(action);
    }

    /**
     * Charges memory that the response holds until the client has read it.
     *
     * @throws RejectedException OVERLOADED, LIMIT_EXCEEDED
     */
    public void reserve(long bytes) {
        responseMemory.add(bytes > HttpLimits.UNCOUNTED_BYTES ? bytes : 0);
    }

    /** Adds a header to the response, whatever that will be, unless it has one of this name. */
    public void addResponseHeader(String name, String value) {
        addedHeaders.put(name, value);
    }

    private Map<String, String> withAdded(Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(addedHeaders);
        all.putAll(headers);
        return all;
    }

    /** Answers and does not wait: for what is short, or has been reserved. */
    public void answer(int status, Map<String, String> headers, byte[] content) {
        finish(response(status, withAdded(headers), content, keepAlive));
    }

    /**
     * Answers with content of any size. While the budget for responses is used up, it waits until
     * the client has read it, so that the caller's threads limit what piles up.
     */
    public void deliver(int status, Map<String, String> headers, byte[] content)
            throws IOException {
        try {
            reserve(content.length);
            answer(status, headers, content);
        } catch (RejectedException full) {
            answer(status, headers, content);
            await(ended);
        }
    }

    /** Netty's codec leaves out the content if the request was HEAD. */
    static HttpResponse response(
            int status, Map<String, String> headers, byte[] content, boolean keepAlive) {
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(status),
                        Unpooled.wrappedBuffer(content));
        headers.forEach(response.headers()::set);
        if (status != HttpResponseStatus.NOT_MODIFIED.code()) {
            response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, content.length);
        }
        HttpUtil.setKeepAlive(response, keepAlive);
        return response;
    }

    /** Begins a response of unknown length, which {@link #close} ends. */
    public void stream(int status, Map<String, String> headers) {
        state = State.STREAMING;
        HttpResponse begin =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        withAdded(headers).forEach(begin.headers()::set);
        // For HTTP/1.0 the end of the connection is the end of the response.
        HttpUtil.setTransferEncodingChunked(
                begin, request.protocolVersion().equals(HttpVersion.HTTP_1_1));
        HttpUtil.setKeepAlive(begin, keepAlive);
        send(begin, written -> {});
    }

    /** Continues the stream. Completes with true once the socket has taken the piece. */
    public CompletableFuture<Boolean> writeAsync(byte[] piece) {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        send(new DefaultHttpContent(Unpooled.wrappedBuffer(piece)), written::complete);
        return written;
    }

    /**
     * The same, and waits for that.
     *
     * @throws IOException the client is gone
     */
    public void write(byte[] piece) throws IOException {
        if (!await(writeAsync(piece))) {
            throw new IOException("the client disconnected, or is not reading the response");
        }
    }

    /** Every write ends: the connection has a write timeout. */
    @CanIgnoreReturnValue
    private static boolean await(CompletableFuture<Boolean> written) throws IOException {
        try {
            return written.get();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("closing");
        } catch (ExecutionException never) {
            throw new IllegalStateException(never);
        }
    }

    private void finish(HttpObject last) {
        state = State.OVER;
        send(last, written -> ended.complete(written && keepAlive));
    }

    /** From the loop, so that the call has ended before the client's next request is read. */
    private void send(HttpObject part, Consumer<Boolean> written) {
        onLoop(
                () -> {
                    var _ =
                            connection
                                    .writeAndFlush(part)
                                    .addListener(done -> written.accept(done.isSuccess()));
                },
                () -> written.accept(false));
    }

    private void onLoop(Runnable task, Runnable ifPortClosed) {
        try {
            connection.eventLoop().execute(task);
        } catch (RejectedExecutionException closed) {
            ifPortClosed.run();
        }
    }

    /** Closes the connection, so that the client cannot take a part of a stream for the whole. */
    public void abort() {
        state = State.OVER;
        Runnable end = () -> ended.complete(false);
        onLoop(end, end);
    }

    /** Ends a stream; breaks off a call that was not answered. Idempotent. */
    @Override
    public void close() {
        if (state == State.STREAMING) {
            finish(LastHttpContent.EMPTY_LAST_CONTENT);
        } else if (state == State.OPEN) {
            abort();
        }
    }
}
