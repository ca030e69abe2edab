package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.KqTransactionalProducer;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.ConfigResource;
import io.kq.client.group.GroupOffset;
import io.kq.client.group.Subscription;
import io.kq.client.typed.DeserializationException;
import io.kq.client.typed.Deserializers;
import io.kq.client.typed.Serializers;
import io.kq.client.typed.TypedConsumer;
import io.kq.client.typed.TypedProducer;
import io.kq.client.typed.TypedRecord;
import io.kq.embedded.EmbeddedKq;
import io.kq.embedded.KqExtension;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.serde.Serdes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Clients that are opened with properties, their typed views, and committed offsets. */
@Tag("smoke")
class JavaApiIT {

    @RegisterExtension static final KqExtension KQ = new KqExtension();

    private static Properties properties(String... keysAndValues) {
        Properties properties = KQ.cluster().clientProperties();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            properties.setProperty(keysAndValues[i], keysAndValues[i + 1]);
        }
        return properties;
    }

    private static <K, V> List<TypedRecord<K, V>> read(TypedConsumer<K, V> consumer, int count) {
        List<TypedRecord<K, V>> records = new ArrayList<>();
        eventually(
                count + " records",
                () -> {
                    records.addAll(consumer.poll(Duration.ofMillis(100)));
                    return records.size() >= count;
                });
        return records;
    }

    @Test
    void aMalformedRecordLeavesItsNeighboursReadable(EmbeddedKq kq) {
        kq.createTopic("counts", 1);
        try (KqProducer producer = KqProducer.open(properties("compression.type", "gzip"))) {
            var counts = TypedProducer.of(producer, Serializers.string(), Serializers.int64());
            counts.send("counts", "a", 1L).join();
            producer.send(ProducerRecord.of("counts", new byte[3])).join();
            assertThatThrownBy(() -> counts.send("counts", "\uD800", 2L).join())
                    .isInstanceOf(RejectedException.class);
            counts.send("counts", "a", null).join();
        }

        try (KqConsumer consumer = KqConsumer.open(properties())) {
            consumer.assign(Map.of(new TopicPartition("counts", 0), KqConsumer.Position.EARLIEST));
            var records =
                    read(
                            TypedConsumer.of(
                                    consumer, Deserializers.string(), Deserializers.int64()),
                            3);

            assertThat(records).extracting(TypedRecord::key).containsExactly("a", null, "a");
            assertThat(records.get(0).value()).isEqualTo(1);
            assertThatThrownBy(records.get(1)::value)
                    .isInstanceOf(DeserializationException.class)
                    .hasMessageContaining("counts-0 at offset 1");
            assertThat(records.get(2).value()).isNull();
        }
    }

    @Test
    void theRegistrysSerializersFitTheViewsOfATransactionalProducer(EmbeddedKq kq) {
        kq.createTopic("notes", 1);
        Properties member =
                properties(
                        "group.id",
                        "notes",
                        "auto.offset.reset",
                        "earliest",
                        "isolation.level",
                        "read_committed");
        try (KqAdmin admin = KqAdmin.open(properties());
                var producer = KqTransactionalProducer.open(properties("transactional.id", "n"));
                KqGroupConsumer consumer = KqGroupConsumer.open(member)) {
            Serdes serdes = Serdes.of(admin.schemas());
            SchemaDefinition schema = SchemaDefinition.of(SchemaType.AVRO, "\"string\"");
            var notes =
                    TypedProducer.of(producer, Serializers.int32(), serdes.jsonSerializer(schema));
            producer.initTransactions();
            producer.beginTransaction();
            notes.send("notes", 1, "\"aborted\"").join();
            producer.abortTransaction();
            producer.beginTransaction();
            notes.send("notes", 2, "\"kept\"").join();
            producer.commitTransaction();

            consumer.subscribe(Subscription.topics("notes"));
            var typed =
                    TypedConsumer.of(consumer, Deserializers.int32(), serdes.jsonDeserializer());
            assertThat(read(typed, 1)).extracting(TypedRecord::value).containsExactly("\"kept\"");
        }
    }

    @Test
    void committedReturnsWhatTheCoordinatorHas(EmbeddedKq kq) {
        kq.createTopic("jobs", 2);
        TopicPartition first = new TopicPartition("jobs", 0);
        TopicPartition second = new TopicPartition("jobs", 1);
        Properties member = properties("group.id", "workers", "enable.auto.commit", "false");
        GroupOffset offset = new GroupOffset(7, OptionalInt.of(0), "note");
        try (KqGroupConsumer consumer = KqGroupConsumer.open(member)) {
            assertThat(consumer.committed(Set.of(first))).as("of a new group").isEmpty();
            consumer.subscribe(Subscription.topics("jobs"));
            eventually(
                    "both partitions",
                    () ->
                            consumer.poll(Duration.ofMillis(100)).isEmpty()
                                    && consumer.assignment().size() == 2);
            consumer.commit(Map.of(first, offset));

            assertThat(consumer.committed()).isEqualTo(Map.of(first, offset));
            assertThat(consumer.committed(Set.of(second))).isEmpty();
        }

        KqGroupConsumer outsider = KqGroupConsumer.open(member);
        try (outsider) {
            assertThat(outsider.committed()).as("without an assignment").isEmpty();
            assertThat(outsider.committed(Set.of(first, second))).isEqualTo(Map.of(first, offset));
            assertThatThrownBy(() -> outsider.committed(Set.of(new TopicPartition("none", 0))))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.TOPIC_NOT_FOUND));
        }
        assertThatThrownBy(outsider::committed)
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining("the consumer is closed");
    }

    @Test
    void propertiesThatDoNotFitTheClientAreRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KqProducer.open(properties("transactional.id", "t")))
                .withMessageContaining("KqTransactionalProducer");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KqTransactionalProducer.open(properties()))
                .withMessageContaining("transactional.id is not set");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KqGroupConsumer.open(properties()))
                .withMessageContaining("group.id is not set");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KqAdmin.open(properties("bootstrap.server", "a:1")))
                .withMessageContaining("bootstrap.servers");
    }

    @Test
    void theAdminReadsTheClustersMinIsrBeyondATopicsReplicas(EmbeddedKq kq) {
        kq.createTopic("single", 1);
        try (KqAdmin admin = KqAdmin.open(properties())) {
            assertThat(admin.defaultMinInsyncReplicas().join()).isZero();

            admin.alterConfigs(
                            ConfigResource.allBrokers(),
                            Map.of("min.insync.replicas", Optional.of("2")),
                            false)
                    .join();

            assertThat(admin.defaultMinInsyncReplicas().join()).isEqualTo(2);
            assertThat(admin.describeTopic("single").join().minInsyncReplicas()).isOne();
        }
    }
}
