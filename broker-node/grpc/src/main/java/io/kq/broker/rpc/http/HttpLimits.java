package io.kq.broker.rpc.http;

import io.kq.broker.rpc.server.IncomingMessages;
import io.kq.protocol.memory.HeapBudget;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.HeapLimit;
import java.time.Duration;

/**
 * What the clients of a node's HTTP ports may hold. The ports share the three memory budgets.
 *
 * @param keepAliveMax the connections that each port keeps open between requests
 * @param idleTimeout how long it keeps them
 * @param incoming for requests that are incomplete
 * @param requests for complete requests, until they are answered
 * @param responses for responses that the client has yet to read
 */
public record HttpLimits(
        int keepAliveMax,
        Duration idleTimeout,
        IncomingMessages incoming,
        HeapBudget requests,
        HeapBudget responses) {

    /** The connections of a port beyond {@link #keepAliveMax}. Each serves one request. */
    static final int SINGLE_USE_MAX = 512;

    /** Probes and most reads are smaller, and so pass under any load. */
    static final int UNCOUNTED_BYTES = 2 << 10;

    /** Of {@code max.connections}, whose default leaves half of the open file limit unused. */
    private static final int CONNECTIONS_FRACTION = 4;

    /** The limits of a node with this {@code max.connections} and this heap. */
    public static HttpLimits of(
            int connectionsMax, Duration idleTimeout, long heapBytes, Clock clock) {
        long bytes = HeapLimit.HTTP_BYTES.of(heapBytes);
        return new HttpLimits(
                connectionsMax / CONNECTIONS_FRACTION,
                idleTimeout,
                new IncomingMessages(bytes, UNCOUNTED_BYTES, clock),
                HeapBudget.forRequests(bytes),
                HeapBudget.forRequests(bytes));
    }

    /** The requests that may wait for the schema registry, and leave connections for probes. */
    public int waitingCallsMax() {
        return keepAliveMax + SINGLE_USE_MAX / 2;
    }
}
