package io.kq.broker.clients;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The clients on one connection. Each request names its own client id, and in gRPC its principal,
 * so there can be several. Any thread; only a client's first request takes a lock.
 */
public final class ConnectionClients implements AutoCloseable {

    /** Beyond this, the earlier ones count as disconnected until their next request. */
    private static final int CLIENTS_MAX = 64;

    private final Map<ClientKey, KnownClient> clients = new ConcurrentHashMap<>(2);

    /** Guarded by this. */
    private boolean closed;

    /** The client of a request; empty if it cannot be tracked. */
    public Optional<KnownClient> find(KnownClients all, ClientKey key) {
        KnownClient known = clients.get(key);
        return known != null ? Optional.of(known) : add(all, key);
    }

    private synchronized Optional<KnownClient> add(KnownClients all, ClientKey key) {
        if (closed || clients.containsKey(key)) {
            return Optional.ofNullable(clients.get(key));
        }
        if (clients.size() == CLIENTS_MAX) {
            disconnectAll();
        }
        Optional<KnownClient> added = all.connect(key);
        added.ifPresent(client -> clients.put(client.key(), client));
        return added;
    }

    private void disconnectAll() {
        clients.values().forEach(KnownClient::disconnect);
        clients.clear();
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnectAll();
    }
}
