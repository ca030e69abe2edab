package io.kq.broker.rpc.server;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Bounds the memory of the gRPC messages that clients have begun to send. gRPC buffers a message
 * outside flow control until it is complete, and only then do other budgets see it. The HTTP ports
 * have an instance for their requests. Any thread.
 *
 * <p>At the limit, the connection with the most bytes in stalled messages is closed. If there is
 * none to blame, the message that needs room is rejected, unless it is the oldest: so one always
 * completes, however many clients retry.
 */
public final class IncomingMessages {

    /** A message that has not grown by a step for this long is stalled. */
    static final Duration STALL_TIMEOUT = Duration.ofSeconds(2);

    /** Heartbeats and metadata requests pass under any load. */
    private static final int UNCOUNTED_BYTES = 16 << 10;

    /** A step is this fraction of what has arrived, so that a trickle cannot hold much. */
    private static final int STEP_FRACTION = 16;

    /** While no more than this fraction is stalled, closing connections would not make room. */
    private static final int STALLED_FRACTION = 4;

    private final long bytesMax;
    private final int uncountedBytes;
    private final Clock clock;

    /** The streams whose message is counted, oldest message first. Guarded by this. */
    private final Set<Stream> counted = new LinkedHashSet<>();

    /** Guarded by this. */
    private long usedBytes;

    /** A client's connection, equal for all its streams. */
    public interface Connection {

        /** Closes it and all its streams, without blocking. */
        void close();
    }

    IncomingMessages(long bytesMax, Clock clock) {
        this(bytesMax, UNCOUNTED_BYTES, clock);
    }

    /** A budget that messages of up to {@code uncountedBytes} bypass. */
    public IncomingMessages(long bytesMax, int uncountedBytes, Clock clock) {
        this.uncountedBytes = uncountedBytes;
        this.bytesMax = bytesMax;
        this.clock = clock;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    public Stream open(Connection connection) {
        return new Stream(connection);
    }

    /** Stops counting the stalled messages of the connection that has the most, if that helps. */
    private Optional<Connection> evictStalled(long nowNanos) {
        List<Stream> stalled =
                counted.stream()
                        .filter(stream -> nowNanos - stream.stepNanos >= STALL_TIMEOUT.toNanos())
                        .toList();
        Map<Connection, Long> bytes = new HashMap<>();
        stalled.forEach(stream -> bytes.merge(stream.connection, stream.bytes, Long::sum));
        if (bytes.values().stream().mapToLong(one -> one).sum() <= bytesMax / STALLED_FRACTION) {
            return Optional.empty();
        }
        Connection largest =
                bytes.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
        for (Stream stream : stalled) {
            if (stream.connection.equals(largest)) {
                stream.uncount();
                stream.evicted = true;
            }
        }
        return Optional.of(largest);
    }

    /** The messages of one call, one after the other. Called on its event loop. */
    public final class Stream {

        private final Connection connection;

        /** Event loop only. */
        private boolean hasLargeMessage;

        // Guarded by the enclosing instance.
        private long bytes;
        private long stepBytes;
        private long stepNanos;
        private boolean evicted;

        private Stream(Connection connection) {
            this.connection = connection;
        }

        /** The current message has grown to {@code messageBytes}. False: it must be dropped. */
        public boolean tryGrow(long messageBytes) {
            if (messageBytes <= uncountedBytes) {
                return true;
            }
            hasLargeMessage = true;
            Optional<Connection> victim;
            synchronized (IncomingMessages.this) {
                if (evicted) {
                    return false;
                }
                long nowNanos = clock.nanoTime();
                count(messageBytes, nowNanos);
                if (usedBytes <= bytesMax) {
                    return true;
                }
                victim = evictStalled(nowNanos);
                if (victim.isEmpty() && !counted.iterator().next().equals(this)) {
                    uncount();
                    return false;
                }
            }
            victim.ifPresent(Connection::close);
            return true;
        }

        private void count(long messageBytes, long nowNanos) {
            if (counted.add(this) || messageBytes - stepBytes >= stepBytes / STEP_FRACTION) {
                stepBytes = messageBytes;
                stepNanos = nowNanos;
            }
            usedBytes += messageBytes - bytes;
            bytes = messageBytes;
        }

        /** The current message is complete, or is dropped. Idempotent. */
        public void release() {
            if (hasLargeMessage) {
                hasLargeMessage = false;
                synchronized (IncomingMessages.this) {
                    uncount();
                }
            }
        }

        private void uncount() {
            counted.remove(this);
            usedBytes -= bytes;
            bytes = 0;
        }
    }
}
