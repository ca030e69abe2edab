package io.kq.broker.kafka.share;

import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.request.share.ShareSession;
import java.util.HashSet;
import java.util.Set;

/**
 * The share sessions that have fetched on one connection. Its end tells the node that their members
 * may have died. Event loop only.
 */
final class ConnectionSessions implements AutoCloseable {

    private final Set<ShareSession> sessions = new HashSet<>();

    static ConnectionSessions of(KafkaRequest<?> request) {
        return request.connection().state(ConnectionSessions.class, ConnectionSessions::new);
    }

    void add(ShareSession session) {
        session.fetchesOn(this);
        if (sessions.add(session)) {
            sessions.removeIf(known -> !known.isOpen());
        }
    }

    @Override
    public void close() {
        sessions.forEach(session -> session.onDisconnected(this));
    }
}
