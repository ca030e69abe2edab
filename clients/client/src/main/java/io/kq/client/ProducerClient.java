package io.kq.client;

import io.kq.client.batch.Accumulator;
import io.kq.client.batch.AckMode;
import io.kq.client.batch.ProducerSettings;
import io.kq.client.batch.SendCallback;
import io.kq.client.rpc.ClientLoop;
import io.kq.client.rpc.ProduceStreams;
import io.kq.client.rpc.Transport;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.rpc.netty.TransportSettings;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The producer: {@link Accumulator} with this machine's clock, sockets and threads. */
final class ProducerClient implements KqProducer {

    private static final Logger LOG = LoggerFactory.getLogger(ProducerClient.class);

    /** A leader that moves and a node that is started again are not worth a word. */
    private static final Duration STALLED_AFTER = Duration.ofSeconds(2);

    private final Clock clock = Clock.system();
    private final ClusterAccess cluster;
    private final Accumulator accumulator;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** A producer that is transactional unless {@code transactionalId} is empty. */
    ProducerClient(ClientConfig client, ProducerConfig config, String transactionalId) {
        ProducerSettings settings = settings(client, config, transactionalId);
        cluster =
                new ClusterAccess(
                        () ->
                                ClientLoop.start(
                                        "kq-producer",
                                        Transport.NATIVE,
                                        TransportSettings.defaults(),
                                        this::onBug),
                        client);
        accumulator =
                new Accumulator(
                        cluster.loop(),
                        clock,
                        RandomSource.secure(),
                        settings,
                        new Accumulator.Ports(
                                cluster.view(),
                                cluster.routes(),
                                new ProduceStreams(
                                        cluster.loop(),
                                        cluster.channels(),
                                        settings.acks(),
                                        settings.requestTimeout(),
                                        transactionalId),
                                cluster.calls()));
    }

    ClusterAccess cluster() {
        return cluster;
    }

    Accumulator accumulator() {
        return accumulator;
    }

    private static ProducerSettings settings(
            ClientConfig client, ProducerConfig config, String transactionalId) {
        return new ProducerSettings(
                switch (config.acks()) {
                    case NONE -> AckMode.NONE;
                    case LEADER -> AckMode.LEADER;
                    case ALL -> AckMode.ALL;
                },
                config.idempotent(),
                config.linger(),
                config.batchBytesMax(),
                config.bufferBytesMax(),
                config.blockMax(),
                config.deliveryTimeout(),
                client.requestTimeout(),
                switch (config.compression()) {
                    case NONE -> CompressionCodec.NONE;
                    case GZIP -> CompressionCodec.GZIP;
                    case SNAPPY -> CompressionCodec.SNAPPY;
                    case LZ4 -> CompressionCodec.LZ4;
                    case ZSTD -> CompressionCodec.ZSTD;
                },
                transactionalId);
    }

    /** After a bug nothing is known of what was sent: nobody is left waiting. */
    private void onBug(String where, Throwable bug) {
        LOG.error("The producer failed and is closed where={}", where, bug);
        accumulator.abandon(
                new RejectedException(
                        ErrorCode.INTERNAL, "the producer failed: " + bug, false, Map.of()));
    }

    @Override
    public CompletableFuture<RecordMetadata> send(ProducerRecord record) {
        PendingSend pending = pending(record);
        send(record, pending.timestampMillis(), pending);
        return pending;
    }

    /** The future of a record that is about to be sent. */
    PendingSend pending(ProducerRecord record) {
        return new PendingSend(record.topic(), timestampMillis(record));
    }

    @Override
    public void send(ProducerRecord record, SendCallback callback) {
        send(record, timestampMillis(record), callback);
    }

    private long timestampMillis(ProducerRecord record) {
        return record.timestampMillis() >= 0 ? record.timestampMillis() : clock.epochMillis();
    }

    void send(ProducerRecord record, long timestampMillis, SendCallback callback) {
        accumulator.send(
                record.topic(),
                record.partition(),
                timestampMillis,
                record.key(),
                record.value(),
                headers(record.headers()),
                callback);
    }

    private static List<BatchRecord.Header> headers(List<RecordHeader> headers) {
        if (headers.isEmpty()) {
            return List.of();
        }
        List<BatchRecord.Header> mapped = new ArrayList<>(headers.size());
        for (RecordHeader header : headers) {
            mapped.add(new BatchRecord.Header(header.key(), header.value()));
        }
        return Collections.unmodifiableList(mapped);
    }

    @Override
    public void flush() {
        cluster.requireOtherThread();
        if (!closed.get()) {
            cluster.await(cluster.loop().awaited(accumulator.flush()));
        }
    }

    @Override
    public Map<TopicPartition, Stall> stalls() {
        cluster.requireOtherThread();
        Map<TopicPartition, Stall> stalls = new ConcurrentSkipListMap<>();
        if (!closed.get()) {
            cluster.await(
                    cluster.loop()
                            .awaited(
                                    accumulator.stalls(
                                            STALLED_AFTER,
                                            (partition, why, lasts) ->
                                                    stalls.put(partition, new Stall(why, lasts)))));
        }
        return stalls;
    }

    @Override
    public int partitionCount(String topic) {
        return cluster.await(
                cluster.loop().awaited(accumulator.partitionCount(topic, cluster.searchMax())));
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        accumulator.close();
        if (!cluster.loop().isCurrent()) {
            accumulator.flush().thenCompose(sent -> accumulator.drain()).join();
        }
        cluster.close(() ->
                accumulator.abandon(
                        new RejectedException(ErrorCode.NOT_READY, "The producer was closed.")));
    }

    /** A send that is not done: the caller's future, and all that the producer keeps per record. */
    static final class PendingSend extends CompletableFuture<RecordMetadata>
            implements SendCallback {

        private final String topic;
        private final long timestampMillis;

        PendingSend(String topic, long timestampMillis) {
            this.topic = topic;
            this.timestampMillis = timestampMillis;
        }

        long timestampMillis() {
            return timestampMillis;
        }

        @Override
        public void onAcknowledged(int partition, long offset) {
            onAcknowledged(partition, offset, -1);
        }

        @Override
        public void onAcknowledged(int partition, long offset, long appendTimeMillis) {
            long storedMillis = appendTimeMillis < 0 ? timestampMillis : appendTimeMillis;
            boolean unused = complete(new RecordMetadata(topic, partition, offset, storedMillis));
        }

        @Override
        public void onFailed(RejectedException why) {
            boolean unused = completeExceptionally(why);
        }
    }
}
