package io.kq.broker.listener;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.tls.TlsCredentials;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Kafka client settings and gRPC channels for one listener. Closes the channels. */
final class ListenerClients implements AutoCloseable {

    private final List<ManagedChannel> channels = new ArrayList<>();

    /** A Kafka client that trusts the listeners' CA. */
    static Map<String, Object> kafka(int port, String protocol) {
        return new HashMap<>(
                Map.of(
                        "bootstrap.servers",
                        "127.0.0.1:" + port,
                        "security.protocol",
                        protocol,
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.location",
                        TestStores.PEM.resolve("public-ca.pem").toString()));
    }

    /** The same with a login. Each user's password is its name and {@code -secret}. */
    static Map<String, Object> kafka(int port, String protocol, String mechanism, String user) {
        Class<?> module =
                mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
        Map<String, Object> settings = kafka(port, protocol);
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s-secret\";"
                        .formatted(module.getName(), user, user));
        return settings;
    }

    static String basic(String user) {
        return CallHeaders.BASIC
                + Base64.getEncoder()
                        .encodeToString((user + ":" + user + "-secret").getBytes(UTF_8));
    }

    /**
     * A new connection.
     *
     * @param authorization empty: no such header
     */
    ManagedChannel grpc(int port, Optional<TlsCredentials> tls, String authorization)
            throws SSLException {
        Metadata headers = new Metadata();
        if (!authorization.isEmpty()) {
            headers.put(CallHeaders.AUTHORIZATION, authorization);
        }
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .intercept(MetadataUtils.newAttachHeadersInterceptor(headers));
        ManagedChannel channel =
                (tls.isPresent() ? builder.sslContext(tls.get().toHosts()) : builder.usePlaintext())
                        .build();
        channels.add(channel);
        return channel;
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
