package app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kq.embedded.EmbeddedKq;
import io.kq.embedded.KqExtension;
import io.netty.util.Version;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

class QuarkusVersionsTest {

    @Test
    void theApplicationHasANettyThatThePlainClientCannotUse() {
        String version = Version.identify().get("netty-common").artifactVersion();

        assertTrue(version.startsWith("4.1."), version);
    }

    @Test
    @ExtendWith(KqExtension.class)
    void theBomsKafkaClientProduces(EmbeddedKq kq) throws Exception {
        StringSerializer text = new StringSerializer();
        try (var producer = new KafkaProducer<>(kq.clientProperties(), text, text)) {
            assertEquals(0, producer.send(new ProducerRecord<>("orders", "tea")).get().offset());
        }
    }
}
