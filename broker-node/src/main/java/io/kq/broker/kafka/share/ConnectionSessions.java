package io.kq.broker.kafka.share;

import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.request.share.ShareSession;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The share sessions of one connection, with their epochs. They end with it. Event loop only. */
final class ConnectionSessions implements AutoCloseable {

    static final int OPEN = 0;
    static final int CLOSE = -1;

    /** A request's session, or else its error. */
    record Step(@Nullable ShareSession session, Errors error) {}

    private record Numbered(ShareSession session, int nextEpoch) {}

    private final Map<List<String>, Numbered> sessions = new HashMap<>();

    static ConnectionSessions of(KafkaRequest<?> request) {
        return request.connection().state(ConnectionSessions.class, ConnectionSessions::new);
    }

    void add(String groupId, String memberId, ShareSession session) {
        sessions.values().removeIf(known -> !known.session().isOpen());
        sessions.put(List.of(groupId, memberId), new Numbered(session, 1));
    }

    /** Checks the epoch of a request that does not open a session, and expects the next one. */
    Step advance(String groupId, String memberId, int epoch) {
        List<String> key = List.of(groupId, memberId);
        Numbered known = sessions.get(key);
        if (epoch == OPEN) {
            return new Step(null, Errors.INVALID_SHARE_SESSION_EPOCH);
        }
        if (known == null || !known.session().isOpen()) {
            return new Step(null, Errors.SHARE_SESSION_NOT_FOUND);
        }
        if (epoch != CLOSE && epoch != known.nextEpoch()) {
            return new Step(null, Errors.INVALID_SHARE_SESSION_EPOCH);
        }
        sessions.put(
                key, new Numbered(known.session(), epoch == Integer.MAX_VALUE ? 1 : epoch + 1));
        return new Step(known.session(), Errors.NONE);
    }

    @Override
    public void close() {
        sessions.values().forEach(known -> known.session().close());
    }
}
