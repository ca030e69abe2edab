package io.kq.broker.request.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.config.ShareGroupKeys;
import io.kq.broker.share.MemberReservation;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The share sessions of this node, at most one for each member. A member id belongs to the
 * principal of the locks that it holds from an earlier leader, or else of its session, and other
 * principals are denied. Thread-safe.
 */
final class ShareSessions {

    private static final Duration IDLE_MAX = Duration.ofMinutes(1);

    /** Comparable, so that hash maps stay fast even if clients choose ids that collide. */
    record Key(String groupId, String memberId) implements Comparable<Key> {

        @Override
        public int compareTo(Key other) {
            int byGroup = groupId.compareTo(other.groupId);
            return byGroup != 0 ? byGroup : memberId.compareTo(other.memberId);
        }
    }

    private final ShareHost host;
    private final LocalShares local;
    private final StoreBudget count;

    /** The members whose sessions closed while they held records. */
    private final ClosingMembers closing = new ClosingMembers();

    /** Guarded by this. */
    private final Map<Key, ShareSession> sessions = new HashMap<>();

    ShareSessions(ShareHost host, LocalShares local) {
        this.host = host;
        this.local = local;
        this.count =
                local.budget(
                        Store.SHARE_SESSIONS,
                        host.settings().get().get(ShareGroupKeys.MAX_SESSIONS));
    }

    /** A new session, which takes over the records of the member's earlier one. */
    ShareSession replace(Key key, String principal) {
        Optional<ShareSession> old;
        ShareSession session;
        synchronized (this) {
            old = find(key, principal);
            session = put(key, principal);
            closing.remove(key);
        }
        old.ifPresent(ShareSession::end);
        return session;
    }

    /**
     * The member's session.
     *
     * @param principal the caller's principal; empty for the node itself
     * @throws RejectedException PERMISSION_DENIED if another principal opened it
     */
    synchronized Optional<ShareSession> find(Key key, String principal) {
        ShareSession known = sessions.get(key);
        String owner = lockOwner(key);
        if (isOtherPrincipal(
                owner.isEmpty() && known != null ? known.principal() : owner, principal)) {
            throw new RejectedException(
                            ErrorCode.PERMISSION_DENIED,
                            "Member '"
                                    + key.memberId()
                                    + "' of share group '"
                                    + key.groupId()
                                    + "' belongs to another principal. Use another member id.")
                    .with("resource_type", "group");
        }
        return Optional.ofNullable(known);
    }

    private String lockOwner(Key key) {
        return local.partitions().lockOwner(key.groupId(), key.memberId());
    }

    private static boolean isOtherPrincipal(String owner, String principal) {
        return !owner.isEmpty() && !principal.isEmpty() && !owner.equals(principal);
    }

    /**
     * Returns or opens the session for a request of the member itself, which shows that it is not
     * closing.
     */
    synchronized ShareSession findOrOpen(Key key, String principal) {
        ShareSession session = findOrPut(key, principal);
        closing.remove(key);
        return session;
    }

    /**
     * Pauses deliveries to the member at another broker's request, and returns whether it holds no
     * records here. Returns false for a member that may be closing.
     */
    boolean reserveFor(Key key, String principal, int brokerId) {
        // Create the session if necessary, because the member's first fetch from this node may be
        // on its way.
        boolean idle = findOrPut(key, principal).reservation().reserveFor(brokerId);
        // Checked last, because the member may be idle only since its session has closed.
        return idle && !closing.contains(key, host.clock().nanoTime());
    }

    private synchronized ShareSession findOrPut(Key key, String principal) {
        return find(key, principal).orElseGet(() -> put(key, principal));
    }

    private ShareSession put(Key key, String principal) {
        ShareSession old = sessions.get(key);
        if (old == null && !count.tryAdd(1)) {
            throw new RejectedException(
                    ErrorCode.SHARE_SESSION_LIMIT_REACHED, count.exceeded().getMessage());
        }
        ShareSession session =
                new ShareSession(
                        host,
                        local,
                        key,
                        principal,
                        old == null
                                ? new MemberReservation(
                                        host.nodeId(),
                                        host.clock(),
                                        () -> reserveAtOtherBrokers(key, principal))
                                : old.reservation(),
                        this::close);
        sessions.put(key, session);
        return session;
    }

    /**
     * Asks all other brokers to pause deliveries to the member, and completes with whether all
     * agreed. Every broker is asked, because the member may read other topics too.
     */
    private CompletableFuture<Boolean> reserveAtOtherBrokers(Key key, String principal) {
        MetadataImage image = host.metadata().image();
        CompletableFuture<Boolean> all = completedFuture(true);
        for (BrokerImage broker : image.replicaHosts()) {
            if (broker.id() != host.nodeId() && image.isUp(broker.id())) {
                CompletableFuture<Boolean> one =
                        completedFuture(broker.id())
                                .thenComposeAsync(
                                        id -> reserveAt(id, key, principal), host.timers()::submit);
                all = all.thenCombine(one, Boolean::logicalAnd);
            }
        }
        return all;
    }

    private CompletableFuture<Boolean> reserveAt(int brokerId, Key key, String principal) {
        return host.nodes()
                .apply(brokerId)
                .reserve(key.groupId(), key.memberId(), principal, host.nodeId());
    }

    /** Closes the member's session if it has one, and releases its records. */
    void close(Key key, String principal) {
        find(key, principal).ifPresent(this::remove);
        local.partitions().releaseAll(key.groupId(), key.memberId());
    }

    private void close(ShareSession session) {
        if (remove(session) && !isOtherPrincipal(lockOwner(session.key()), session.principal())) {
            local.partitions().releaseAll(session.key().groupId(), session.key().memberId());
        }
    }

    private boolean remove(ShareSession session) {
        boolean holdsRecords = session.workload().holdsRecords();
        synchronized (this) {
            if (!sessions.remove(session.key(), session)) {
                return false;
            }
            if (holdsRecords) {
                closing.add(session.key(), host.clock().nanoTime());
            }
            count.add(-1);
        }
        session.end();
        return true;
    }

    /** Ends the sessions that have neither a connection nor records. */
    void expireIdle() {
        List<ShareSession> all;
        synchronized (this) {
            all = List.copyOf(sessions.values());
        }
        for (ShareSession session : all) {
            if (!session.isConnected()
                    && !session.workload().holdsRecords()
                    && session.isIdleFor(IDLE_MAX)) {
                remove(session);
            }
        }
    }
}
