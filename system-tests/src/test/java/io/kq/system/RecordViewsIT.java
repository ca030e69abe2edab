package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.ConsumerRecord;
import io.kq.client.KqConsumer;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordHeader;
import io.kq.client.RecordView;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.Subscription;
import io.kq.embedded.EmbeddedKq;
import io.kq.embedded.KqExtension;
import io.kq.protocol.TopicPartition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Records that are read where they lie. */
class RecordViewsIT {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Duration WAIT = Duration.ofMillis(100);
    private static final int RECORDS_EACH = 1_000;

    @RegisterExtension final KqExtension kq = new KqExtension(EmbeddedKq.builder().topic("t", 1));

    private ClientConfig client;

    @BeforeEach
    void connect() {
        client = ClientConfig.of(kq.bootstrapServers());
    }

    @Test
    void memberSeesEveryValueOfEveryCodecInOrder() {
        int count = sendWithEachCodec();
        ConsumerConfig earliest =
                new ConsumerConfig(1 << 20, 8 << 20, ConsumerConfig.Reset.EARLIEST);
        try (KqGroupConsumer member = KqGroupConsumer.open(client, earliest, GroupConfig.of("g"))) {
            member.subscribe(Subscription.topics("t"));
            int[] seen = {0};
            eventually(
                    "all records",
                    () -> {
                        for (RecordView view : member.pollViews(WAIT)) {
                            assertThat(view.offset()).isEqualTo(seen[0]);
                            assertThat(view.key()).isNull();
                            assertThat(view.value()).isEqualTo(ByteBuffer.wrap(value(seen[0]++)));
                        }
                        return seen[0] == count;
                    });
            assertThat(member.position(PARTITION)).isEqualTo(count);
        }
    }

    @Test
    void viewEndsWithTheNextPollAndItsCopyIsWhatPollGives() {
        try (KqProducer producer = KqProducer.open(client, ProducerConfig.defaults());
                KqConsumer consumer = KqConsumer.open(client, ConsumerConfig.defaults())) {
            List<RecordHeader> headers = List.of(new RecordHeader("h", value(2)));
            producer.send(new ProducerRecord("t", 0, value(1), null, headers, -1)).join();
            consumer.assign(Map.of(PARTITION, KqConsumer.Position.EARLIEST));
            List<RecordView> views = new ArrayList<>();
            eventually("a view", () -> views.addAll(consumer.pollViews(WAIT)));
            ConsumerRecord kept = views.get(0).copy();

            consumer.seek(PARTITION, KqConsumer.Position.EARLIEST);
            List<ConsumerRecord> polled = new ArrayList<>();
            eventually("a record", () -> polled.addAll(consumer.poll(WAIT)));
            assertThat(kept).usingRecursiveComparison().isEqualTo(polled.get(0));
            assertThatIllegalStateException().isThrownBy(views.get(0)::key);
        }
    }

    private int sendWithEachCodec() {
        ProducerConfig base = ProducerConfig.defaults();
        int count = 0;
        for (ProducerConfig.Compression codec : ProducerConfig.Compression.values()) {
            ProducerConfig config =
                    new ProducerConfig(
                            base.acks(),
                            base.idempotent(),
                            Duration.ofMillis(50),
                            base.batchBytesMax(),
                            base.bufferBytesMax(),
                            base.blockMax(),
                            base.deliveryTimeout(),
                            codec);
            try (KqProducer producer = KqProducer.open(client, config)) {
                for (int i = 0; i < RECORDS_EACH; i++) {
                    var _ = producer.send(ProducerRecord.of("t", value(count++)));
                }
            }
        }
        return count;
    }

    /** So large that the records of one poll would be those of several messages. */
    private static byte[] value(int number) {
        byte[] value = new byte[4_000];
        new Random(number).nextBytes(value);
        return Arrays.copyOf(value, 2 * value.length); // what does not shrink is not compressed
    }
}
