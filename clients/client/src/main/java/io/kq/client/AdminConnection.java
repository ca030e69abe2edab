package io.kq.client;

import io.kq.client.metadata.NodeAddress;
import io.kq.client.rpc.ClientLoop;
import io.kq.client.rpc.NodeChannels;
import io.kq.client.rpc.Transport;
import io.kq.client.rpc.UnaryCalls;
import io.kq.client.rpc.login.Credentials;
import io.kq.protocol.rpc.netty.TransportSettings;
import io.kq.runtime.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread and the channels of an admin client. */
record AdminConnection(ClientLoop loop, UnaryCalls unary) {

    private static final Logger LOG = LoggerFactory.getLogger(AdminConnection.class);

    /** A description of tens of thousands of partitions. */
    private static final int ANSWER_BYTES_MAX = 64 * 1024 * 1024;

    static AdminConnection open(ClientConfig config) {
        List<NodeAddress> addresses = NodeAddress.parseAll(config.bootstrapServers());
        Credentials credentials =
                Credentials.read(config.tls(), config.token(), config.password(), addresses);
        ClientLoop loop =
                ClientLoop.start(
                        "kq-admin",
                        Transport.NIO,
                        TransportSettings.defaults().withInboundMessageBytesMax(ANSWER_BYTES_MAX),
                        (where, bug) -> LOG.error("A task failed where={}", where, bug));
        NodeChannels channels =
                new NodeChannels(loop, config.clientId(), config.traceParent(), credentials);
        UnaryCalls unary =
                new UnaryCalls(
                        loop, channels, Clock.system(), () -> addresses, config.requestTimeout());
        return new AdminConnection(loop, unary);
    }
}
