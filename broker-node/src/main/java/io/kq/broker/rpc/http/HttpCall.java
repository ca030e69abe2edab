package io.kq.broker.rpc.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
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
import java.net.URI;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/**
 * One request, which is here as a whole, and the way back to whoever sent it. Answered once, by one
 * thread at a time.
 */
public final class HttpCall implements AutoCloseable {

    /** Who does not take a piece of an answer for so long is cut off. */
    private static final int PATIENCE_SECONDS = 20;

    private final Channel connection;
    private final HttpRequest request;
    private final byte[] body;
    private final Runnable answered;
    private final boolean keepAlive;
    private State state = State.OPEN;

    private enum State {
        OPEN,
        STREAMING,
        OVER
    }

    /**
     * @param answered the connection is free for the next one; on its loop
     */
    HttpCall(Channel connection, HttpRequest request, byte[] body, Runnable answered) {
        this.connection = connection;
        this.request = request;
        this.body = body;
        this.answered = answered;
        this.keepAlive = HttpUtil.isKeepAlive(request);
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

    /** As it came, percent-encoded; empty: none. */
    public String query() {
        String target = request.uri();
        int end = target.indexOf('?');
        return end < 0 ? "" : target.substring(end + 1);
    }

    /** The first of each name, by name in lower case. */
    public Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>();
        request.headers()
                .forEach(
                        header ->
                                headers.putIfAbsent(
                                        header.getKey().toLowerCase(Locale.ROOT),
                                        header.getValue()));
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
     * Whether a {@code Host} header names this machine by a name that cannot be another's: a page
     * of strangers may be at a name of theirs that leads here (DNS rebinding).
     */
    public static boolean isLoopback(String hostHeader) {
        try {
            String name = URI.create("http://" + hostHeader).getHost();
            return name != null
                    && (name.equalsIgnoreCase("localhost")
                            || name.equals("[::1]")
                            || name.matches("127(\\.\\d{1,3}){3}"));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Whether the request does not come from another site's page. Programs that are not browsers
     * send neither of the headers that tell.
     */
    public static boolean isSameOrigin(Map<String, String> headers, String host) {
        String site = headers.getOrDefault("sec-fetch-site", "none");
        if (!site.equals("none") && !site.equals("same-origin")) {
            return false;
        }
        String origin = headers.get("origin");
        if (origin == null) {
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

    /** Answers and does not wait: for what is short. */
    public void answer(int status, Map<String, String> headers, byte[] content) {
        state = State.OVER;
        finish(
                write(
                        connection,
                        status,
                        headers,
                        content,
                        request.method().equals(HttpMethod.HEAD),
                        keepAlive));
    }

    /**
     * Answers, and waits until that has been taken: what nobody reads must not pile up here.
     *
     * @throws IOException nobody did
     */
    public void deliver(int status, Map<String, String> headers, byte[] content)
            throws IOException {
        state = State.OVER;
        ChannelFuture written =
                write(
                        connection,
                        status,
                        headers,
                        content,
                        request.method().equals(HttpMethod.HEAD),
                        keepAlive);
        finish(written);
        await(written);
    }

    static ChannelFuture write(
            Channel connection,
            int status,
            Map<String, String> headers,
            byte[] content,
            boolean headOnly,
            boolean keepAlive) {
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(status),
                        headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(content));
        headers.forEach(response.headers()::set);
        if (status != HttpResponseStatus.NOT_MODIFIED.code()) {
            response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, content.length);
        }
        HttpUtil.setKeepAlive(response, keepAlive);
        return connection.writeAndFlush(response);
    }

    private void finish(ChannelFuture written) {
        if (isPortClosed()) {
            return;
        }
        var unused =
                written.addListener(
                        done -> {
                            if (keepAlive && done.isSuccess()) {
                                answered.run();
                            } else {
                                var unusedClose = connection.close();
                            }
                        });
    }

    /** It has ended all its connections: there is nothing left to be done, nor anybody to do it. */
    private boolean isPortClosed() {
        return connection.eventLoop().isShuttingDown();
    }

    /** Begins an answer that goes on, by {@link #write(byte[])}, until it is closed. */
    public void stream(Map<String, String> headers) {
        state = State.STREAMING;
        HttpResponse begin = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        headers.forEach(begin.headers()::set);
        HttpUtil.setTransferEncodingChunked(begin, true);
        HttpUtil.setKeepAlive(begin, keepAlive);
        var unused = connection.writeAndFlush(begin);
    }

    /**
     * Goes on with it, and waits until that has been taken.
     *
     * @throws IOException nobody did
     */
    public void write(byte[] piece) throws IOException {
        await(connection.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(piece))));
    }

    private void await(ChannelFuture written) throws IOException {
        try {
            if (!written.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("the client is not reading the response");
            }
            if (!written.isSuccess()) {
                throw new IOException("the client disconnected", written.cause());
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("closing");
        } finally {
            if (!written.isSuccess() && !isPortClosed()) {
                var unused = connection.close();
            }
        }
    }

    /** Ends a stream; breaks off a call that was not answered. Idempotent. */
    @Override
    public void close() {
        if (state == State.STREAMING) {
            finish(connection.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT));
        } else if (state == State.OPEN && !isPortClosed()) {
            var unused = connection.close();
        }
        state = State.OVER;
    }
}
