package io.kq.benchmark.nats;

import io.kq.benchmark.compare.Administration;
import io.kq.benchmark.compare.Measurement;
import io.kq.benchmark.compare.Product;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;

/**
 * NATS JetStream through its own client, as far as latency is measured: a topic is a stream in
 * files. Clients connect to the stream's leader, as kq's do by themselves.
 */
public final class NatsProduct implements Product {

    private static final int UNANSWERED_MAX = 4096;

    /** By the servers' names, which are their numbers. */
    private final String[] servers;

    private NatsProduct(String bootstrap) {
        this.servers = bootstrap.split(",");
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Measurement.run(new NatsProduct(args[0]), args);
    }

    private Connection toLeader(String topic) throws Exception {
        try (Connection any = Nats.connect(servers[0])) {
            var cluster = any.jetStreamManagement().getStreamInfo(topic).getClusterInfo();
            return Nats.connect(servers[Integer.parseInt(cluster.getLeader())]);
        }
    }

    @Override
    public Writer writer(Batching batching) {
        return new Publisher();
    }

    @Override
    public Reader reader(String topic, boolean fromStart) {
        DeliverPolicy from = fromStart ? DeliverPolicy.All : DeliverPolicy.New;
        PushSubscribeOptions ordered =
                PushSubscribeOptions.builder()
                        .ordered(true)
                        .configuration(ConsumerConfiguration.builder().deliverPolicy(from).build())
                        .build();
        Connection connection = call(() -> toLeader(topic));
        return new Subscriber(
                connection, call(() -> connection.jetStream().subscribe(topic, ordered)));
    }

    @Override
    public Reader member(String topic, String group) {
        throw new UnsupportedOperationException("groups are not measured for NATS");
    }

    @Override
    public Administration administration() {
        return new Streams(call(() -> Nats.connect(servers[0])));
    }

    private static <T> T call(Callable<T> call) {
        try {
            return call.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void disconnect(Connection connection) {
        try {
            connection.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Of one topic. */
    private final class Publisher implements Writer {
        private final Semaphore room = new Semaphore(UNANSWERED_MAX);
        private Connection connection;
        private JetStream streams;

        @Override
        public void send(String topic, int partition, byte[] value, Ack ack) {
            if (connection == null) {
                connection = call(() -> toLeader(topic));
                streams = call(connection::jetStream);
            }
            room.acquireUninterruptibly();
            streams.publishAsync(topic, value)
                    .whenComplete(
                            (stored, failure) -> {
                                ack.ended(failure == null);
                                room.release();
                            });
        }

        @Override
        public void close() {
            room.acquireUninterruptibly(UNANSWERED_MAX);
            if (connection != null) {
                disconnect(connection);
            }
        }
    }

    private record Subscriber(Connection connection, JetStreamSubscription messages)
            implements Reader {
        @Override
        public void poll(Duration timeout, Visitor visitor) {
            Message next = call(() -> messages.nextMessage(timeout));
            if (next != null) {
                visitor.visit(0, next.getData());
            }
        }

        @Override
        public void close() {
            disconnect(connection);
        }
    }

    private static final class Streams implements Administration {
        private final Connection connection;
        private int partitionsEach;

        Streams(Connection connection) {
            this.connection = connection;
        }

        @Override
        public void create(
                List<String> topics, int partitions, int replicas, Map<String, String> configs) {
            partitionsEach = partitions;
            var shape =
                    StreamConfiguration.builder().storageType(StorageType.File).replicas(replicas);
            for (String topic : topics) {
                call(() -> connection.jetStreamManagement().addStream(shape.name(topic).build()));
            }
        }

        @Override
        public void delete(String topic) {
            call(() -> connection.jetStreamManagement().deleteStream(topic));
        }

        /** It is a stream's leader that answers its creation. */
        @Override
        public int whole(List<String> topics) {
            return topics.size() * partitionsEach;
        }

        @Override
        public void close() {
            disconnect(connection);
        }
    }
}
