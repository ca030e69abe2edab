package app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerConfig.Compression;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.Subscription;
import io.kq.client.typed.Deserializers;
import io.kq.client.typed.Serializers;
import io.kq.client.typed.TypedConsumer;
import io.kq.client.typed.TypedProducer;
import io.kq.embedded.EmbeddedKq;
import io.kq.embedded.KqExtension;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs in each application, with the versions that its BOM forces. */
@Timeout(240)
class ShadedClientTest {

    @RegisterExtension
    static final KqExtension KQ = new KqExtension(EmbeddedKq.builder().topic("orders", 1));

    private final ClientConfig client = ClientConfig.of(KQ.bootstrapServers());

    @Test
    void producesWithEveryCodecAndConsumesInAGroup() {
        List<String> sent = new ArrayList<>();
        for (Compression codec : Compression.values()) {
            ProducerConfig config = ProducerConfig.builder().compression(codec).build();
            try (KqProducer producer = KqProducer.open(client, config)) {
                sent.add(codec.name().repeat(100));
                TypedProducer.of(producer, Serializers.string(), Serializers.string())
                        .send("orders", "key", sent.get(sent.size() - 1))
                        .join();
            }
        }

        ConsumerConfig fromStart =
                ConsumerConfig.builder().reset(ConsumerConfig.Reset.EARLIEST).build();
        try (KqGroupConsumer consumer =
                KqGroupConsumer.open(client, fromStart, GroupConfig.of("g"))) {
            consumer.subscribe(Subscription.topics("orders"));
            var typed = TypedConsumer.of(consumer, Deserializers.string(), Deserializers.string());
            List<String> read = new ArrayList<>();
            while (read.size() < sent.size() && !Thread.currentThread().isInterrupted()) {
                typed.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
            }
            consumer.commit();

            assertEquals(sent, read);
            assertEquals(
                    sent.size(),
                    consumer.committed().get(new TopicPartition("orders", 0)).offset());
        }
    }

    /** The details travel as Google's messages, whose names must survive the relocation. */
    @Test
    void errorsKeepTheirCodeAndDetails() {
        try (KqAdmin admin = KqAdmin.open(client)) {
            Throwable failure =
                    assertThrows(CompletionException.class, admin.describeTopic("order")::join);

            RejectedException error = (RejectedException) failure.getCause();
            assertEquals(ErrorCode.TOPIC_NOT_FOUND, error.code());
            assertEquals("orders", error.metadata().get("suggestion"));
        }
    }

    /** The client would fall back to NIO without a word. */
    @Test
    void theRelocatedNettyFindsItsNativeLibrary() throws Exception {
        assumeTrue(System.getProperty("os.name").equals("Linux"));

        Class<?> epoll = Class.forName("io.kq.shaded.io.netty.channel.epoll.Epoll");
        assertNull(epoll.getMethod("unavailabilityCause").invoke(null));
    }

    @Test
    void neitherJarShadowsALibraryOfTheApplication() throws Exception {
        for (Class<?> type : List.of(KqProducer.class, EmbeddedKq.class)) {
            URL location = type.getProtectionDomain().getCodeSource().getLocation();
            try (JarFile jar = new JarFile(new java.io.File(location.toURI()))) {
                List<String> foreign =
                        jar.stream()
                                .map(JarEntry::getName)
                                .filter(
                                        name ->
                                                name.matches(
                                                        ".*\\.(class|so)|META-INF/services/.+"))
                                .filter(
                                        name ->
                                                !name.matches(
                                                        "(META-INF/[^/]+/(\\d+/|lib)?)?io.kq.*"))
                                .toList();
                assertEquals(List.of(), foreign);
            }
        }
        assertNull(getClass().getResource("/io/kq/broker/BrokerMain.class"));
        assertNull(getClass().getResource("/org/apache/ratis/server/RaftServer.class"));
    }
}
