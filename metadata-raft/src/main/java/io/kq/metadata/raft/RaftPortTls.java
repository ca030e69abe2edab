package io.kq.metadata.raft;

import io.kq.protocol.rpc.tls.TlsCredentials;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509KeyManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.group.ChannelGroup;
import org.apache.ratis.thirdparty.io.netty.channel.group.DefaultChannelGroup;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.ImmediateEventExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS on the Raft port, across certificate renewals. A connection keeps the certificate of its
 * handshake, and Ratis keeps its connections however often calls on them fail. So a voter
 * reconnects when its own certificate changes, and closes connections whose certificate has expired
 * or lost its CA. Any thread, except where noted.
 */
final class RaftPortTls {

    private static final Logger LOG = LoggerFactory.getLogger(RaftPortTls.class);

    /**
     * A session timeout that disables TLS session tickets. A resumed session has the certificate of
     * the original handshake, and Ratis has one client session cache for its whole life, so no
     * session may be resumed. A short timeout does not prevent it: the JDK accepts a ticket of any
     * age. But it issues none if the timeout exceeds the seven days that TLS 1.3 allows.
     */
    private static final Duration TIMEOUT_WITHOUT_TICKETS = Duration.ofDays(8);

    private final TlsCredentials credentials;
    private final ChannelGroup accepted = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);

    /** This node's certificate chain as of the last {@link #takeRenewal}. */
    private List<X509Certificate> ownChain;

    RaftPortTls(TlsCredentials credentials) {
        this.credentials = credentials;
        this.ownChain = currentChain();
    }

    /**
     * Returns the TLS config for the connections that Ratis opens. It uses the JDK's provider,
     * because the default, BoringSSL, does not support EdDSA keys.
     */
    GrpcTlsConfig forRatis() {
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(credentials.keyManager())
                .setTrustManager(credentials.nodeTrust())
                .setMutualTls(true)
                .setSslProvider(SslProvider.JDK)
                .setProtocols(TlsCredentials.VERSION)
                .build();
    }

    /** Replaces the server's TLS: Ratis' own would accept older protocol versions too. */
    void secure(NettyServerBuilder server) {
        ProtocolNegotiator tls = InternalProtocolNegotiators.serverTls(serverContext());
        server.protocolNegotiator(
                new ProtocolNegotiator() {
                    @Override
                    public AsciiString scheme() {
                        return tls.scheme();
                    }

                    @Override
                    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
                        return tracking(tls.newHandler(grpc));
                    }

                    @Override
                    public void close() {
                        tls.close();
                    }
                });
    }

    private ChannelHandler tracking(ChannelHandler negotiation) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                accepted.add(context.channel());
                context.pipeline().addAfter(context.name(), null, negotiation);
            }
        };
    }

    /**
     * Builds the server's context with the JDK's provider, because BoringSSL ignores the session
     * timeout for TLS 1.3.
     */
    SslContext serverContext() {
        try {
            return GrpcSslContexts.configure(
                            SslContextBuilder.forServer(credentials.keyManager()), SslProvider.JDK)
                    .protocols(TlsCredentials.VERSION)
                    .trustManager(credentials.nodeTrust())
                    .clientAuth(ClientAuth.REQUIRE)
                    .sessionTimeout(TIMEOUT_WITHOUT_TICKETS.toSeconds())
                    .sessionCacheSize(1)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("cannot set up TLS on the Raft port", e);
        }
    }

    /** Whether the peer's certificate is a node's and still valid. */
    boolean isNode(SSLSession session) {
        try {
            credentials.requireNode(session);
            return true;
        } catch (GeneralSecurityException e) {
            LOG.warn("Rejected a call on the Raft port: {}", e.getMessage());
            return false;
        }
    }

    /** Makes each peer whose certificate is not valid any more reconnect with its current one. */
    void closeUntrusted() {
        for (Channel connection : accepted) {
            SslHandler tls = connection.pipeline().get(SslHandler.class);
            ChannelHandlerContext socket = connection.pipeline().firstContext();
            if (tls != null
                    && socket != null
                    && !credentials.stillTrusts(tls.engine().getSession())) {
                LOG.info(
                        "Closing a Raft connection whose certificate is expired or untrusted"
                                + " peer={}",
                        connection.remoteAddress());
                // Close the socket directly, because closing the HTTP/2 channel would wait for the
                // streams to end.
                var _ = socket.close();
            }
        }
    }

    /**
     * Whether this node's certificate has changed since the last call. Only one thread may call it.
     */
    boolean takeRenewal() {
        List<X509Certificate> before = ownChain;
        ownChain = currentChain();
        return !ownChain.equals(before);
    }

    private List<X509Certificate> currentChain() {
        X509KeyManager keys = (X509KeyManager) credentials.keyManager();
        X509Certificate[] chain =
                keys.getCertificateChain(keys.chooseClientAlias(null, null, null));
        // The alias can change between the two calls.
        return chain == null ? List.of() : List.of(chain);
    }
}
