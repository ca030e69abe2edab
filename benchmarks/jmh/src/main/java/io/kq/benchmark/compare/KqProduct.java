package io.kq.benchmark.compare;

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
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** kq through its own client. */
public final class KqProduct implements Product {

    private final ClientConfig client;

    private KqProduct(String bootstrap) {
        ClientConfig plain = ClientConfig.of(bootstrap);
        String ca = System.getenv(TLS_CA_VARIABLE);
        this.client =
                ca == null ? plain : plain.withTls(new TlsFiles(Path.of(ca), Optional.empty()));
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Measurement.run(new KqProduct(args[0]), args);
    }

    @Override
    public Writer writer(Batching batching) {
        ProducerConfig defaults = ProducerConfig.defaults();
        ProducerConfig config =
                switch (batching) {
                    case TUNED -> with(defaults, Duration.ofMillis(5), 256 * 1024);
                    case MATCHED -> with(defaults, Duration.ofMillis(5), 16 * 1024);
                    case PROMPT -> with(defaults, Duration.ZERO, defaults.batchBytesMax());
                    case DEFAULT -> defaults;
                };
        return new KqWriter(KqProducer.open(client, config));
    }

    private static ProducerConfig with(ProducerConfig base, Duration linger, int batchBytesMax) {
        return new ProducerConfig(
                base.acks(),
                base.idempotent(),
                linger,
                batchBytesMax,
                base.bufferBytesMax(),
                base.blockMax(),
                base.deliveryTimeout(),
                base.compression());
    }

    @Override
    public Reader reader(String topics, boolean fromStart) {
        KqConsumer consumer = KqConsumer.open(client, ConsumerConfig.defaults());
        Position position = fromStart ? Position.EARLIEST : Position.LATEST;
        Map<TopicPartition, Position> positions =
                Stream.of(topics.split(","))
                        .flatMap(topic -> consumer.partitionsOf(topic).stream())
                        .collect(Collectors.toMap(Function.identity(), p -> position));
        consumer.assign(positions);
        return new KqRecords(consumer);
    }

    @Override
    public Reader member(String topic, String group) {
        return member(topic, group, ConsumerConfig.Reset.LATEST);
    }

    @Override
    public Reader memberFromStart(String topic, String group) {
        return member(topic, group, ConsumerConfig.Reset.EARLIEST);
    }

    private Reader member(String topic, String group, ConsumerConfig.Reset reset) {
        ConsumerConfig defaults = ConsumerConfig.defaults();
        ConsumerConfig config =
                new ConsumerConfig(
                        defaults.partitionBytesMax(), defaults.prefetchBytesMax(), reset);
        KqGroupConsumer consumer = KqGroupConsumer.open(client, config, GroupConfig.of(group));
        consumer.subscribe(Subscription.topics(topic));
        return new KqRecords(consumer);
    }

    @Override
    public Administration administration() {
        return new KqAdministration(client);
    }

    private record KqWriter(KqProducer producer) implements Writer {
        @Override
        public void send(String topic, int partition, byte[] value, Ack ack) {
            producer.send(ProducerRecord.to(topic, partition, null, value), new Told(ack));
        }

        @Override
        public void sendKeyed(String topic, byte[] key, byte[] value, Ack ack) {
            producer.send(ProducerRecord.to(topic, -1, key, value), new Told(ack));
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    private record Told(Ack ack) implements SendCallback {
        @Override
        public void onAcknowledged(int partition, long offset) {
            ack.ended(true);
        }

        @Override
        public void onFailed(RejectedException why) {
            ack.ended(false);
        }
    }

    private record KqRecords(KqReader consumer) implements Reader {
        @Override
        public void poll(Duration timeout, Visitor visitor) {
            for (ConsumerRecord record : consumer.poll(timeout)) {
                byte[] value = record.value();
                if (value != null) {
                    visitor.visit(record.partition(), value);
                }
            }
        }

        @Override
        public void close() {
            consumer.close();
        }
    }
}
