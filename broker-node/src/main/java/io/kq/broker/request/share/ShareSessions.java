package io.kq.broker.request.share;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.config.ShareGroupKeys;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The share sessions of this node: at most one for each member. Any thread. */
final class ShareSessions {

    private static final Duration IDLE_MAX = Duration.ofMinutes(1);

    /** Ordered, because clients choose the hash codes. */
    record Key(String groupId, String memberId) implements Comparable<Key> {

        @Override
        public int compareTo(Key other) {
            int byGroup = groupId.compareTo(other.groupId);
            return byGroup != 0 ? byGroup : memberId.compareTo(other.memberId);
        }
    }

    /** One that {@code expires} has no connection whose end would close it. */
    private record Entry(ShareSession session, boolean expires) {}

    private final ShareHost host;
    private final LocalShares local;
    private final StoreBudget count;

    /** Guarded by this. */
    private final Map<Key, Entry> sessions = new HashMap<>();

    ShareSessions(ShareHost host, LocalShares local) {
        this.host = host;
        this.local = local;
        this.count =
                local.budget(
                        Store.SHARE_SESSIONS,
                        host.settings().get().get(ShareGroupKeys.MAX_SESSIONS));
    }

    /** A new session, which takes over the records of the member's earlier one. */
    ShareSession replace(Key key) {
        Entry old;
        ShareSession session;
        synchronized (this) {
            old = sessions.get(key);
            session = put(key, false);
        }
        if (old != null) {
            old.session().end();
        }
        return session;
    }

    /** The member's session, or else a new one that expires when it is idle. */
    synchronized ShareSession find(Key key) {
        Entry known = sessions.get(key);
        return known != null ? known.session() : put(key, true);
    }

    private ShareSession put(Key key, boolean expires) {
        if (!sessions.containsKey(key) && !count.tryAdd(1)) {
            throw new RejectedException(
                    ErrorCode.SHARE_SESSION_LIMIT_REACHED, count.exceeded().getMessage());
        }
        ShareSession session = new ShareSession(host, local, key, this::close);
        sessions.put(key, new Entry(session, expires));
        return session;
    }

    /** Closes the member's session if it has one, and releases its records. */
    void close(Key key) {
        Entry known;
        synchronized (this) {
            known = sessions.get(key);
        }
        if (known != null) {
            remove(known.session());
        }
        local.partitions().releaseAll(key.groupId(), key.memberId());
    }

    private void close(ShareSession session) {
        if (remove(session)) {
            local.partitions().releaseAll(session.key().groupId(), session.key().memberId());
        }
    }

    private boolean remove(ShareSession session) {
        synchronized (this) {
            Entry known = sessions.get(session.key());
            if (known == null || !known.session().equals(session)) {
                return false;
            }
            sessions.remove(session.key());
            count.add(-1);
        }
        session.end();
        return true;
    }

    /** The members keep their records, whose locks they may be renewing. */
    void expireIdle() {
        List<Entry> all;
        synchronized (this) {
            all = List.copyOf(sessions.values());
        }
        for (Entry entry : all) {
            if (entry.expires() && entry.session().isIdleFor(IDLE_MAX)) {
                remove(entry.session());
            }
        }
    }
}
