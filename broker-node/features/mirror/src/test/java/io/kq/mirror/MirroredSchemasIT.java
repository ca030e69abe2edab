package io.kq.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.FreePorts;
import io.kq.runtime.TcpProxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes mirror a source whose registry they cannot always reach. */
@Tag("slow")
class MirroredSchemasIT {

    /** One for each node, so that some leaders are not the controller. */
    private static final List<String> TOPICS = List.of("a", "b", "c");

    @TempDir private Path directory;

    private KafkaCluster east;
    private KafkaCluster west;
    private TcpProxy registry;
    private Side source;
    private KqAdmin eastAdmin;
    private KqAdmin westAdmin;
    private KafkaProducer<Long, byte[]> producer;

    @BeforeEach
    void start() {
        int port = FreePorts.row(1);
        east =
                Operator.startNodes(
                        directory.resolve("east"),
                        1,
                        directory,
                        "admin.listener=127.0.0.1:" + port);
        west = Operator.startNodes(directory.resolve("west"), 3, directory);
        registry = new TcpProxy(port);
        source = Side.of(east);
        eastAdmin = Operator.connect(east);
        westAdmin = Operator.connect(west);
        producer =
                new KafkaProducer<>(
                        source.with(Map.of("compression.type", "lz4")),
                        new LongSerializer(),
                        new ByteArraySerializer());
    }

    @AfterEach
    void stop() {
        producer.close();
        eastAdmin.close();
        westAdmin.close();
        source.close();
        registry.close();
        west.close();
        east.close();
    }

    private int register(String type) {
        SchemaDefinition schema = SchemaDefinition.of(SchemaType.AVRO, '"' + type + '"');
        return eastAdmin.schemas().register(NewSchema.of(type, schema)).join().id();
    }

    private void writeToAll(long key, int schemaId) throws Exception {
        byte[] value = ByteBuffer.allocate(6).put((byte) 0).putInt(schemaId).array();
        for (String topic : TOPICS) {
            producer.send(new ProducerRecord<>(topic, key, value)).get();
        }
    }

    private void writeHeaderToAll(String name, int schemaId) throws Exception {
        byte[] id = ByteBuffer.allocate(5).put((byte) 0).putInt(schemaId).array();
        for (String topic : TOPICS) {
            ProducerRecord<Long, byte[]> record = new ProducerRecord<>(topic, 1L, new byte[] {42});
            record.headers().add(name, id);
            producer.send(record).get();
        }
    }

    @Test
    void noRecordArrivesBeforeItsSchema() throws Exception {
        for (String topic : TOPICS) {
            source.create(topic, Map.of());
        }
        source.writeFile(directory, "dr", "schema.registry.url=http://" + registry.address());
        Operator operator = new Operator(westAdmin, "dr");
        int first = register("string");
        operator.create(MirrorSelection.ALL);
        long looksLikeAnId = 1_800_000_000_000L;
        writeToAll(looksLikeAnId, first);
        writeToAll(1, register("int"));
        TOPICS.forEach(topic -> operator.awaitEnd(topic, 2));

        registry.cut();
        writeToAll(1, first);
        TOPICS.forEach(topic -> operator.awaitEnd(topic, 3));
        int delayed = register("long");
        writeToAll(1, delayed);
        for (String topic : TOPICS) {
            MirrorPartition copy =
                    operator.await(
                            topic, one -> one.endOffset() > 3 || one.detail().contains("wait"));
            assertThat(copy.endOffset()).as("records of %s", topic).isEqualTo(3);
            assertThat(copy.detail()).contains("offset 3", "schema id " + delayed);
        }

        registry.heal();
        TOPICS.forEach(topic -> operator.awaitEnd(topic, 4));
        int inHeader = register("float");
        for (int i = 0; i < 50; i++) {
            writeHeaderToAll("schema", inHeader);
        }
        TOPICS.forEach(topic -> operator.awaitEnd(topic, 54));
        assertThat(westAdmin.schemas().schema(inHeader).join().text()).contains("float");

        registry.cut();
        writeHeaderToAll("__value_schema_id", register("bytes"));

        assertThat(
                        operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT))
                                .partitions())
                .extracting(MirrorPartition::endOffset)
                .containsExactly(54L, 54L, 54L);
        assertThat(westAdmin.schemas().schema(delayed).join().text()).contains("long");
    }
}
