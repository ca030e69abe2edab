package app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.embedded.EmbeddedKq;
import io.kq.embedded.KqExtension;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.serde.Serdes;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.AppInfoParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@DirtiesContext
@SpringBootTest(
        properties = {
            "spring.kafka.consumer.auto-offset-reset=earliest",
            "logging.level.root=warn"
        })
class SpringBootApplicationTest {

    @RegisterExtension
    static final KqExtension KQ = new KqExtension(EmbeddedKq.builder().topic("orders", 1));

    @DynamicPropertySource
    static void kafka(DynamicPropertyRegistry properties) {
        properties.add("spring.kafka.bootstrap-servers", KQ::bootstrapServers);
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(KafkaAutoConfiguration.class)
    static class Application {

        final BlockingQueue<String> received = new LinkedBlockingQueue<>();

        @KafkaListener(topics = "orders", groupId = "billing")
        void onOrder(String order) {
            received.add(order);
        }
    }

    @Test
    void springKafkaSendsAndListens(
            @Autowired KafkaTemplate<String, String> template, @Autowired Application application)
            throws Exception {
        template.send("orders", "tea").join();

        assertThat(application.received.poll(3, TimeUnit.MINUTES)).isEqualTo("tea");
    }

    @Test
    void theBomsVersionsAndLoggingApply() {
        assertThat(AppInfoParser.getVersion()).startsWith("3.9.");
        assertThat(io.netty.util.Version.identify().get("netty-common").artifactVersion())
                .startsWith("4.1.");
        LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
        assertThat(logging.getLogger("ROOT").getAppender("CONSOLE")).isNotNull();
        assertThat(logging.getLogger("io.kq").getLevel()).isNull();
    }

    @Test
    void theRocksDbOfKafkaStreamsWorksBesideTheNodes(@TempDir Path directory) throws Exception {
        RocksDB.loadLibrary();
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB store = RocksDB.open(options, directory.toString())) {
            store.put(new byte[] {1}, new byte[] {2});

            assertThat(store.get(new byte[] {1})).containsExactly(2);
            assertThat(RocksDB.rocksdbVersion().getMajor()).isEqualTo(7);
        }
    }

    @Test
    void theSchemaSerializersWorkWithTheShadedClient() {
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(KQ.bootstrapServers()))) {
            Serdes serdes = Serdes.of(admin.schemas());
            roundTrip(
                    serdes,
                    SchemaType.AVRO,
                    """
                    {"type": "record", "name": "A", "fields": [{"name": "n", "type": "int"}]}\
                    """);
            roundTrip(serdes, SchemaType.JSON, "{\"type\": \"object\"}");
            roundTrip(
                    serdes, SchemaType.PROTOBUF, "syntax = \"proto3\"; message P { int32 n = 1; }");
        }
    }

    private static void roundTrip(Serdes serdes, SchemaType type, String schema) {
        byte[] bytes =
                serdes.jsonSerializer(SchemaDefinition.of(type, schema))
                        .serialize(type.name(), "{\"n\":1}");

        assertThat(serdes.jsonDeserializer().deserialize(bytes)).isEqualTo("{\"n\":1}");
    }
}
