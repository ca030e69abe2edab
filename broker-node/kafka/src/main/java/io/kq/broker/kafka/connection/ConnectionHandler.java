package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.connection.Dispatcher.Decoded;
import io.kq.broker.kafka.connection.Exchange.Outcome;
import io.kq.broker.kafka.connection.TimeoutPolicy.Wait;
import io.kq.runtime.Bugs;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One Kafka connection. Every event leads to {@link #advance}, which sends what has completed,
 * starts what may start, and reads from the socket only while nothing is left over. So a slow
 * handler, a throttle or a client that does not read all end as TCP back-pressure. Event loop only.
 */
final class ConnectionHandler extends ChannelInboundHandlerAdapter {

    /** After so many requests, the other connections of the event loop have their turn. */
    private static final int REQUESTS_PER_TURN = 64;

    private final ServerContext server;
    private final CompletableFuture<ApiTable> apis;
    private final Channel channel;
    private final ChannelConnection connection;
    private final RequestMemory.Account memory;
    private final FrameIntake intake;
    private final BodyDecoder bodies;
    private final Dispatcher dispatcher;
    private final ResponseWriter writer;
    private final long acceptedNanos;
    private final Runnable stopTimeoutChecks;

    private long progressNanos;
    private long mutedUntilNanos;

    /** The timer that ends a throttle or a yield. No request starts while it is set. */
    private @Nullable Future<?> pause;

    /** Once set, no request starts, and the channel closes after the last response. */
    private @Nullable CloseReason closeReason;

    private boolean wasAuthenticated;
    private boolean advancing;
    private boolean advanceAgain;
    private boolean advanceQueued;
    private boolean disconnected;
    private boolean finished;

    ConnectionHandler(
            ServerContext server,
            CompletableFuture<ApiTable> apis,
            Channel channel,
            String listenerName) {
        this.server = server;
        this.apis = apis;
        this.channel = channel;
        this.connection =
                new ChannelConnection(
                        channel, listenerName, why -> abort(CloseReason.REQUEST_FAILED, why));
        this.memory = server.memory().open();
        this.intake =
                new FrameIntake(channel.alloc(), memory, connection::submit, this::progressed);
        this.bodies =
                new BodyDecoder(
                        server,
                        new Reservation(memory.held(), connection::submit, this::progressed));
        this.dispatcher =
                new Dispatcher(
                        server, connection, channel.alloc(), memory, bodies, this::completed);
        this.writer =
                new ResponseWriter(
                        channel, connection.tlsSession().isEmpty(), memory, this::progressed);
        this.acceptedNanos = server.clock().nanoTime();
        this.progressNanos = acceptedNanos;
        this.mutedUntilNanos = acceptedNanos;
        this.stopTimeoutChecks =
                server.timeoutChecks().start(channel.eventLoop(), this::checkTimeoutsOrFail);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        server.traffic().connected();
        var _ = apis.whenComplete((table, failure) -> connection.run(this::advance));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (closeReason != null || disconnected) {
            bytes.release();
            return;
        }
        intake.add(bytes);
        advance();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        advance();
    }

    /**
     * The requests that were received still run if there is memory for them: a producer with acks=0
     * closes its connection as soon as it has written the last one.
     */
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        disconnected = true;
        stopTimeoutChecks.run();
        if (intake.hasBacklog() && !memory.tryHold(intake.backlogBytes())) {
            stop(CloseReason.OVERLOADED, "no memory for the requests of a closed connection");
        }
        dispatcher.onDisconnected();
        advance();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        // TLS reports bad records as a DecoderException.
        if (cause instanceof IOException || cause instanceof DecoderException) {
            abort(CloseReason.CONNECTION_LOST, cause.toString());
        } else {
            failed(cause);
        }
    }

    private void failed(Throwable bug) {
        Bugs.report("Failed to serve a Kafka connection, closing it", bug);
        abort(CloseReason.INTERNAL, bug.toString());
    }

    /** Closes the connection once the requests in progress have their responses. Any thread. */
    void drain() {
        connection.run(() -> {
            stop(CloseReason.NODE_STOPPING, "the node is stopping");
            advance();
        });
    }

    private void progressed() {
        progressNanos = server.clock().nanoTime();
        advance();
    }

    private void completed(Outcome outcome) {
        long throttleNanos = outcome.reply().throttle().toNanos();
        long until = server.clock().nanoTime() + throttleNanos;
        if (throttleNanos > 0 && until - mutedUntilNanos > 0) {
            mutedUntilNanos = until;
            pause(throttleNanos);
        }
        outcome.reply().disconnectReason().ifPresent(why -> stop(CloseReason.REQUEST_FAILED, why));
        if (dispatcher.isPipelining() && !advancing) {
            progressSoon();
        } else {
            progressed();
        }
    }

    /** A follower's acknowledgement often completes several requests, which then share a write. */
    private void progressSoon() {
        if (advanceQueued) {
            return;
        }
        advanceQueued = true;
        Runnable task =
                () -> {
                    advanceQueued = false;
                    progressed();
                };
        if (!connection.submit(task)) {
            task.run();
        }
    }

    private void pause(long nanos) {
        if (pause != null) {
            pause.cancel(false);
        }
        Runnable resume =
                () -> {
                    pause = null;
                    progressed();
                };
        pause = channel.eventLoop().schedule(resume, nanos, TimeUnit.NANOSECONDS);
    }

    /** Handlers and writes often complete within this call, which then repeats its steps. */
    private void advance() {
        advanceAgain = true;
        if (advancing || finished) {
            return;
        }
        advancing = true;
        int startsLeft = REQUESTS_PER_TURN;
        while (advanceAgain) {
            advanceAgain = false;
            try {
                sendCompleted();
                while (startNext()) {
                    if (--startsLeft == 0 && pause == null) {
                        pause(0);
                    }
                }
                if (intake.hasBacklog()) {
                    dispatcher.onNextRequestWaiting();
                }
                closeIfDone();
            } catch (CloseException e) {
                stop(e.reason(), e.detail());
                advanceAgain = true;
            } catch (RuntimeException | LinkageError | OutOfMemoryError failure) {
                advanceAgain = closeReason == null;
                failed(failure);
            }
        }
        advancing = false;
        channel.config().setAutoRead(!intake.hasBacklog());
    }

    private void sendCompleted() {
        for (Outcome outcome = dispatcher.pollCompleted();
                outcome != null;
                outcome = dispatcher.pollCompleted()) {
            if (outcome.response() != null) {
                writer.add(outcome.response());
            }
        }
        try {
            writer.write();
        } catch (CloseException e) {
            abort(e.reason(), e.detail());
        }
    }

    private boolean startNext() throws CloseException {
        if (closeReason != null || !apis.isDone()) {
            return false;
        }
        boolean mayStart = pause == null && writer.isIdle() && dispatcher.hasRoom();
        Integer size = mayStart ? intake.nextSize() : null;
        if (size != null) {
            dispatcher.checkSize(size);
            intake.admit(!dispatcher.isIdle());
        }
        ByteBuf frame = intake.peek();
        if (frame == null || !mayStart || !dispatcher.hasRoomFor(frame, apis.join())) {
            return false;
        }
        Decoded decoded = dispatcher.decode(frame, apis.join());
        if (decoded == null) {
            return false;
        }
        dispatcher.start(intake.take(frame), decoded);
        if (decoded.response() != null) {
            writer.add(decoded.response());
        }
        if (disconnected) {
            dispatcher.cancelAll();
        }
        progressed();
        return true;
    }

    private void closeIfDone() {
        if (!dispatcher.isIdle() || !writer.isIdle()) {
            return;
        }
        boolean yields = pause != null && server.clock().nanoTime() - mutedUntilNanos >= 0;
        if (disconnected && (closeReason != null || (apis.isDone() && !yields))) {
            finish();
        } else if (closeReason != null) {
            var _ = channel.close();
        }
    }

    private void finish() {
        if (finished) {
            return;
        }
        finished = true;
        if (pause != null) {
            pause.cancel(false);
        }
        intake.clear();
        bodies.clear();
        memory.close();
        connection.closeStates();
        server.traffic()
                .disconnected(
                        closeReason != null && closeReason.isFailure() ? closeReason.name() : null);
    }

    /** Starts no more requests. The first reason counts. */
    private void stop(CloseReason reason, String detail) {
        if (closeReason == null) {
            closeReason = reason;
            server.closeLog().closed(connection, reason, detail);
            intake.clear();
            bodies.clear();
            dispatcher.cancelAll();
        }
    }

    /** Also drops the responses that are not sent yet. */
    private void abort(CloseReason reason, String detail) {
        stop(reason, detail);
        ChannelHandlerContext socketEnd = channel.pipeline().firstContext();
        if (socketEnd != null) {
            // Past TLS, which would wait to send its close_notify to a client that does not read.
            var _ = socketEnd.close();
        }
    }

    /** An exception would cancel the timer, which other connections share. */
    private void checkTimeoutsOrFail() {
        try {
            checkTimeouts();
        } catch (RuntimeException bug) {
            failed(bug);
        }
    }

    private void checkTimeouts() {
        if (bodies.waitsForMemory()) {
            memory.retryHeld();
        }
        long now = server.clock().nanoTime();
        wasAuthenticated = wasAuthenticated || dispatcher.isAuthenticated();
        TimeoutPolicy.State state =
                new TimeoutPolicy.State(
                        waitsFor(),
                        Duration.ofNanos(now - progressNanos),
                        wasAuthenticated ? Duration.ZERO : Duration.ofNanos(now - acceptedNanos),
                        memory.blocksFrames(),
                        memory.blocksHeld());
        new TimeoutPolicy(server.limits().idleTimeout())
                .check(state)
                .ifPresent(timeout -> abort(timeout.reason(), timeout.detail()));
    }

    private Wait waitsFor() {
        if (!writer.isIdle()) {
            return Wait.CLIENT_TO_READ;
        }
        if (intake.waitsForBody()) {
            return Wait.REST_OF_FRAME;
        }
        if (!dispatcher.isIdle() || !apis.isDone()) {
            return dispatcher.isLongPolling() ? Wait.LONG_POLL : Wait.HANDLER;
        }
        if (pause != null) {
            return Wait.THROTTLE;
        }
        if (intake.waitsForMemory() || bodies.waitsForMemory()) {
            return Wait.MEMORY;
        }
        return intake.isInFrame() ? Wait.REST_OF_FRAME : Wait.NEXT_REQUEST;
    }
}
