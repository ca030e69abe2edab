package io.kq.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Ports that nothing listens on, from below the ephemeral range: inside it a client that retries
 * can connect to itself and so take the port from the server that comes back.
 */
public final class FreePorts {

    private static final int EACH = 750;

    /**
     * Each test process has a range of its own, since the port of a node that is down looks free.
     * The first port of the range is kept as long as the process lives: so others know.
     */
    private static final ServerSocket KEPT = takeRange();

    private static final int FIRST = KEPT.getLocalPort() + 1;
    private static final int LAST = FIRST + EACH - 1;
    private static final AtomicInteger NEXT =
            new AtomicInteger(new SplittableRandom().nextInt(FIRST, LAST));

    private FreePorts() {}

    /** One that was not given out before, unless all were. */
    public static int next() {
        return row(1);
    }

    /** The first of so many that follow each other. */
    public static int row(int count) {
        for (int tries = 0; tries < EACH; tries++) {
            int end = NEXT.updateAndGet(p -> (p + count > LAST ? FIRST : p) + count);
            if (IntStream.range(end - count, end).allMatch(FreePorts::isFree)) {
                return end - count;
            }
        }
        throw new IllegalStateException(
                "no " + count + " free ports between " + FIRST + " and " + LAST);
    }

    private static ServerSocket takeRange() {
        for (int first = 15_000; first < 30_000; first += EACH) {
            try {
                return new ServerSocket(first, 1, InetAddress.getLoopbackAddress());
            } catch (IOException taken) {
                // by a test process beside this one
            }
        }
        throw new IllegalStateException("no free range of ports");
    }

    private static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
