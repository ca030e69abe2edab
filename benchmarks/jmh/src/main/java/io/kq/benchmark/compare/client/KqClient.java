package io.kq.benchmark.compare.client;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.ConsumerRecord;
import io.kq.client.KqConsumer;
import io.kq.client.KqConsumer.Position;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.KqReader;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.batch.SendCallback;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.Subscription;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * kq's own Java client, over gRPC.
 *
 * @param ca the trusted CA, if the listener uses TLS
 */
public record KqClient(String bootstrap, Optional<Path> ca) implements Client {

    public ClientConfig config() {
        ClientConfig plain = ClientConfig.of(bootstrap);
        return ca.map(file -> plain.withTls(new TlsFiles(file, Optional.empty()))).orElse(plain);
    }

    @Override
    public Writer writer(String topic, Batching batching, Acks acks) {
        ProducerConfig settings =
                ProducerConfig.builder()
                        .batchBytesMax(batching.bytesMax())
                        .linger(batching.linger())
                        .compression(batching.compression())
                        .build();
        return writer(topic, settings, acks);
    }

    public Writer writer(String topic, ProducerConfig settings, Acks acks) {
        return new TopicWriter(KqProducer.open(config(), settings), topic, acks);
    }

    @Override
    public Reader reader(String topic) {
        KqConsumer consumer = KqConsumer.open(config(), ConsumerConfig.defaults());
        consumer.assign(
                consumer.partitionsOf(topic).stream()
                        .collect(Collectors.toMap(one -> one, one -> Position.EARLIEST)));
        return new LogReader(consumer);
    }

    @Override
    public Reader member(String topic, String group) {
        ConsumerConfig defaults = ConsumerConfig.defaults();
        ConsumerConfig settings =
                new ConsumerConfig(
                        defaults.partitionBytesMax(),
                        defaults.prefetchBytesMax(),
                        ConsumerConfig.Reset.EARLIEST);
        KqGroupConsumer consumer = KqGroupConsumer.open(config(), settings, GroupConfig.of(group));
        consumer.subscribe(Subscription.topics(topic));
        return new LogReader(consumer);
    }

    private record TopicWriter(KqProducer producer, String topic, Acks acks)
            implements Writer, SendCallback {

        @Override
        public void send(int partition, byte @Nullable [] key, byte[] value) {
            producer.send(ProducerRecord.to(topic, partition, key, value), this);
        }

        @Override
        public void onAcknowledged(int partition, long offset) {
            acks.acknowledged();
        }

        @Override
        public void onFailed(RejectedException cause) {
            acks.failed(cause);
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    private record LogReader(KqReader consumer) implements Reader {

        @Override
        public void poll(Duration timeout, Visitor visitor) {
            for (ConsumerRecord record : consumer.poll(timeout)) {
                byte[] value = Objects.requireNonNull(record.value());
                visitor.visit(record.partition(), record.offset(), value);
            }
        }

        @Override
        public void close() {
            consumer.close();
        }
    }
}
