package io.kq.metadata.raft;

import io.kq.metadata.record.VoterSet.Voter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the addresses at which a Ratis server connects to the other voters. They override the
 * addresses in the Raft logs: a voter can move, and Ratis cannot commit its new address without
 * reaching the voters first. Thread-safe.
 */
final class RaftPeers {

    private static final Logger LOG = LoggerFactory.getLogger(RaftPeers.class);

    private final RaftServer server;
    private final Map<RaftPeerId, Voter> located = new ConcurrentHashMap<>();

    RaftPeers(RaftServer server) {
        this.server = server;
    }

    /** The voter at its current address. */
    Voter voter(RaftPeer peer) {
        Voter known = located.get(peer.getId());
        return known != null ? known : RaftNames.voter(peer);
    }

    /** Dials these voters at these addresses from here on. May wait seconds for connections. */
    void locate(List<Voter> voters) {
        for (Voter voter : voters) {
            RaftPeer peer = RaftNames.peer(voter);
            located.put(peer.getId(), voter);
            server.getServerRpc().addRaftPeers(List.of(peer));
            if (replaceAddress(peer)) {
                redial(peer.getId(), "its address is " + peer.getAddress());
            }
        }
    }

    /** Opens new connections to all voters. May wait seconds for the old ones. */
    void redialAll(String reason) {
        List.copyOf(proxies().keySet()).forEach(peer -> redial(peer, reason));
    }

    /** Opens new connections to a voter. May wait seconds for the old ones. */
    void redial(RaftPeerId peer, String reason) {
        LOG.debug("Reconnecting to a voter peer={} reason={}", peer, reason);
        try {
            server.getServerRpc().handleException(peer, new IOException(reason), true);
        } catch (IllegalStateException closed) {
            LOG.debug("Ratis has closed its connections", closed);
        }
    }

    /*
     * Why reflection? PeerProxyMap keeps the first address that it sees for a peer id, also across
     * reconnects, and has no method to replace or remove it. The alternative is to restart the Raft
     * server of every other voter whenever one moves. Every start of a voter runs this code, so a
     * Ratis version with other fields fails every test.
     */

    /** Replaces the peer's address in Ratis, and returns whether it has changed. */
    private boolean replaceAddress(RaftPeer peer) {
        boolean[] replaced = {false};
        // Atomic with respect to a reconnect, which removes the entry and copies its peer.
        proxies()
                .computeIfPresent(
                        peer.getId(),
                        (id, proxy) -> {
                            replaced[0] = replacePeer(proxy, peer);
                            return proxy;
                        });
        return replaced[0];
    }

    private static boolean replacePeer(Object proxy, RaftPeer peer) {
        try {
            Field field = proxy.getClass().getDeclaredField("peer");
            field.setAccessible(true);
            if (((RaftPeer) field.get(proxy)).getAddress().equals(peer.getAddress())) {
                return false;
            }
            field.set(proxy, peer);
            return true;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Ratis version stores its peers differently", e);
        }
    }

    @SuppressWarnings("unchecked")
    private Map<RaftPeerId, Object> proxies() {
        try {
            Field field = PeerProxyMap.class.getDeclaredField("peers");
            field.setAccessible(true);
            return (Map<RaftPeerId, Object>)
                    field.get(((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Ratis version stores its peers differently", e);
        }
    }
}
