package io.kq.broker.kafka.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.GroupRebalanceConfig;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.internals.AbstractCoordinator;
import org.apache.kafka.clients.consumer.internals.ConsumerNetworkClient;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * A group member that is not a consumer. Like a Kafka Connect worker, it is built on the Java
 * client's {@link AbstractCoordinator}. The leader tells each worker the names of all.
 */
final class Worker implements AutoCloseable {

    static final String PROTOCOL_TYPE = "connect";

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int BACKOFF_MILLIS = 100;

    private final String name;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private volatile String assignment = "";
    private volatile boolean closing;

    Worker(KafkaCluster cluster, String group, String name) {
        this.name = name;
        Properties properties = cluster.clientProperties();
        properties.put("key.deserializer", ByteArrayDeserializer.class.getName());
        properties.put("value.deserializer", ByteArrayDeserializer.class.getName());
        Threads.named("test-worker")
                .newThread(() -> run(new ConsumerConfig(properties), group))
                .start();
    }

    private void run(ConsumerConfig config, String group) {
        try (Metrics metrics = new Metrics();
                ConsumerNetworkClient client = connect(config, metrics);
                Membership membership = new Membership(group, client, metrics)) {
            while (!closing) {
                membership.poll();
                client.poll(Time.SYSTEM.timer(BACKOFF_MILLIS));
            }
        } catch (IOException | RuntimeException failure) {
            done.completeExceptionally(failure);
        }
        done.complete(null);
    }

    private ConsumerNetworkClient connect(ConsumerConfig config, Metrics metrics) {
        LogContext log = new LogContext();
        Metadata metadata =
                new Metadata(
                        BACKOFF_MILLIS,
                        BACKOFF_MILLIS,
                        TIMEOUT_MILLIS,
                        log,
                        new ClusterResourceListeners());
        List<String> servers = config.getList(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG);
        ClientUtils.maybeBootstrapMetadataSynchronously(config, servers, metadata);
        NetworkClient network =
                ClientUtils.createNetworkClient(
                        config,
                        servers,
                        metrics,
                        name,
                        log,
                        new ApiVersions(),
                        Time.SYSTEM,
                        100,
                        metadata,
                        null,
                        null);
        return new ConsumerNetworkClient(
                log,
                network,
                metadata,
                Time.SYSTEM,
                BACKOFF_MILLIS,
                TIMEOUT_MILLIS,
                BACKOFF_MILLIS);
    }

    String assignment() {
        done.getNow(null);
        return assignment;
    }

    @Override
    public void close() {
        closing = true;
        done.orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).join();
    }

    private final class Membership extends AbstractCoordinator {

        Membership(String group, ConsumerNetworkClient client, Metrics metrics) {
            super(
                    new GroupRebalanceConfig(
                            TIMEOUT_MILLIS,
                            TIMEOUT_MILLIS,
                            BACKOFF_MILLIS,
                            group,
                            Optional.empty(),
                            "",
                            BACKOFF_MILLIS,
                            BACKOFF_MILLIS),
                    new LogContext(),
                    client,
                    metrics,
                    name,
                    Time.SYSTEM);
        }

        void poll() {
            pollHeartbeat(Time.SYSTEM.milliseconds());
            ensureActiveGroup();
        }

        @Override
        protected String protocolType() {
            return PROTOCOL_TYPE;
        }

        @Override
        protected JoinGroupRequestData.JoinGroupRequestProtocolCollection metadata() {
            var protocols = new JoinGroupRequestData.JoinGroupRequestProtocolCollection();
            protocols.add(
                    new JoinGroupRequestData.JoinGroupRequestProtocol()
                            .setName("names")
                            .setMetadata(name.getBytes(UTF_8)));
            return protocols;
        }

        @Override
        protected boolean onJoinPrepare(
                org.apache.kafka.common.utils.Timer timer, int generation, String memberId) {
            return true;
        }

        @Override
        protected Map<String, ByteBuffer> onLeaderElected(
                String leaderId,
                String protocol,
                List<JoinGroupResponseData.JoinGroupResponseMember> members,
                boolean skipAssignment) {
            Map<String, String> names = new HashMap<>();
            members.forEach(
                    member -> names.put(member.memberId(), new String(member.metadata(), UTF_8)));
            Map<String, ByteBuffer> assignments = new HashMap<>();
            names.forEach((id, own) ->
                    assignments.put(
                            id, UTF_8.encode(own + " of " + new TreeSet<>(names.values()))));
            return assignments;
        }

        @Override
        protected void onJoinComplete(
                int generation, String memberId, String protocol, ByteBuffer assigned) {
            assignment = UTF_8.decode(assigned).toString();
        }
    }
}
