package io.kq.metadata.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * Puts a leader's heartbeats on the connection of its entries, in a stream of their own. By default
 * Ratis uses a second connection, on which heartbeats would keep succeeding while the first is
 * half-open, so the leader would never reconnect.
 */
final class SharedConnection {

    private static final String CLIENT = "org.apache.ratis.grpc.server.GrpcServerProtocolClient";

    // Ratis has one setting for both a separate stream and a separate connection.
    private static final Field CREATE_PROXY = field(PeerProxyMap.class.getName(), "createProxy");
    private static final Field STUB = field(CLIENT, "asyncStub");
    private static final Field HEARTBEAT_STUB = field(CLIENT, "hbAsyncStub");

    private SharedConnection() {}

    private static Field field(String type, String name) {
        try {
            Field field = Class.forName(type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Ratis version has no " + type + "." + name, e);
        }
    }

    /** Must be called before the server dials a peer. */
    @SuppressWarnings("unchecked")
    static void attach(RaftServer server) {
        PeerProxyMap<?> proxies =
                ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies();
        try {
            var plain = (CheckedFunction<RaftPeer, Object, IOException>) CREATE_PROXY.get(proxies);
            CheckedFunction<RaftPeer, Object, IOException> sharing =
                    peer -> share(plain.apply(peer));
            CREATE_PROXY.set(proxies, sharing);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot intercept the Raft connections", e);
        }
    }

    private static Object share(Object client) {
        try {
            HEARTBEAT_STUB.set(client, STUB.get(client));
            return client;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot intercept a Raft connection", e);
        }
    }
}
