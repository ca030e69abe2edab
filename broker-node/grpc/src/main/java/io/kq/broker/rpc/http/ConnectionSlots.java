package io.kq.broker.rpc.http;

import io.netty.channel.Channel;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Limits the connections of one port without dropping a request. Clients beyond the keep-alive
 * limit are served with {@code Connection: close}. A full port stops accepting, so that new clients
 * wait in the kernel's backlog, and closes only connections that are overdue with their first
 * request. Event loop only.
 */
final class ConnectionSlots {

    private static final int FIRST_REQUEST_GRACE_SECONDS = 2;

    private final Channel listener;
    private final int keepAliveMax;
    private final int openMax;
    private final Set<Slot> open = new HashSet<>();
    private final Set<Slot> keptAlive = new HashSet<>();

    /** Oldest first. */
    private final Set<Slot> overdue = new LinkedHashSet<>();

    ConnectionSlots(Channel listener, int keepAliveMax, int singleUseMax) {
        this.listener = listener;
        this.keepAliveMax = keepAliveMax;
        this.openMax = keepAliveMax + singleUseMax;
    }

    /** Counts a new connection until it closes. */
    Slot add(Channel connection) {
        Slot slot = new Slot(connection);
        open.add(slot);
        var _ = connection.closeFuture().addListener(closed -> slot.free());
        regulate();
        return slot;
    }

    private void regulate() {
        boolean full = open.size() >= openMax;
        if (listener.isOpen()) {
            listener.config().setAutoRead(!full);
            if (full) {
                // A task runs after the loop has read all that its last poll reported.
                listener.eventLoop().execute(this::evictOverdue);
            }
        }
    }

    private void evictOverdue() {
        Iterator<Slot> oldest = overdue.iterator();
        if (open.size() >= openMax && oldest.hasNext()) {
            Slot victim = oldest.next();
            victim.free();
            var _ = victim.connection.close();
        }
    }

    /** The place of one connection. */
    final class Slot {

        private final Channel connection;
        private final Future<?> grace;

        private Slot(Channel connection) {
            this.connection = connection;
            this.grace =
                    connection
                            .eventLoop()
                            .schedule(this::expire, FIRST_REQUEST_GRACE_SECONDS, TimeUnit.SECONDS);
        }

        private void expire() {
            overdue.add(this);
            regulate();
        }

        /** From now on the connection is never evicted. */
        void requestArrived() {
            grace.cancel(false);
            overdue.remove(this);
        }

        /** Whether the connection may stay open after its response. */
        boolean tryKeepAlive() {
            if (keptAlive.size() < keepAliveMax && open.contains(this)) {
                keptAlive.add(this);
            }
            return keptAlive.contains(this);
        }

        private void free() {
            grace.cancel(false);
            overdue.remove(this);
            keptAlive.remove(this);
            if (open.remove(this)) {
                regulate();
            }
        }
    }
}
