package io.kq.client.rpc;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.rpc.login.Credentials;
import io.kq.protocol.rpc.CallHeaders;
import java.util.Optional;

/** One client's way to the nodes, over the connections of its loop. Used on the loop only. */
public final class NodeChannels {

    private final SocketThread sockets;
    private final String clientId;
    private final Optional<String> traceParent;
    private final Credentials credentials;

    /** A client's own, with what it says of itself. */
    public NodeChannels(
            ClientLoop loop,
            String clientId,
            Optional<String> traceParent,
            Credentials credentials) {
        this.sockets = loop.sockets();
        this.clientId = clientId;
        this.traceParent = traceParent;
        this.credentials = credentials;
        credentials.tickets().ifPresent(tickets -> tickets.keepRenewed(loop));
    }

    /** The channel to a node; connects with the first call. */
    ManagedChannel channel(NodeAddress address) {
        return sockets.channel(new SocketThread.Destination(address, credentials.tls()));
    }

    /** What a call to a node says of its caller. */
    Metadata headers(NodeAddress address) {
        Metadata headers = new Metadata();
        headers.put(CallHeaders.CLIENT_ID, clientId);
        traceParent.ifPresent(span -> headers.put(CallHeaders.TRACE_PARENT, span));
        credentials.sign(headers, address);
        return headers;
    }

    /** The options of a call to a node, with what {@link #headers} cannot say at once. */
    CallOptions options(NodeAddress address, CallOptions base) {
        return credentials.sign(base, address);
    }

    /** See {@link SocketThread#heard}. */
    void heard(NodeAddress address, long brokerEpoch, boolean fenced) {
        sockets.heard(address, brokerEpoch, fenced);
    }

    /** Forgets a channel that failed, so that the next one looks the name up and connects anew. */
    void discard(NodeAddress address, ManagedChannel failed) {
        sockets.discard(new SocketThread.Destination(address, credentials.tls()), failed);
    }
}
