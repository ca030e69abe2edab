package io.kq.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.ProducerRecord;
import io.kq.client.group.Subscription;
import io.kq.runtime.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * kq's Java clients on a listener that ends their streams after {@code connections.max.reauth.ms}.
 */
class LoginLifetimeIT {

    /** A Kafka client on the same listener counts them. */
    private static final int LIFETIMES = 4;

    private final String address = "127.0.0.1:" + FreePorts.next();

    private Map<String, Object> login() {
        return Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PlainLoginModule.class.getName() + " required username=\"a\" password=\"b\";");
    }

    private EmbeddedKq start() {
        return EmbeddedKq.builder()
                .topic("t", 1)
                .setting("named.listeners", "SECURED://" + address)
                .setting(
                        "listener.security.protocol.map", "CLIENT:PLAINTEXT,SECURED:SASL_PLAINTEXT")
                .setting("sasl.enabled.mechanisms", "PLAIN")
                .setting("auth.bootstrap.users", "a=b")
                .setting("connections.max.reauth.ms", "1000")
                .start();
    }

    @Test
    @Timeout(120)
    void aProducerAndAGroupMemberContinueWithoutLossOrDuplicates() throws Exception {
        Map<String, Object> member = new HashMap<>(login());
        member.put("group.id", "g");
        member.put("auto.offset.reset", "earliest");
        try (EmbeddedKq kq = start();
                KqProducer producer = KqProducer.open(login());
                KqGroupConsumer consumer = KqGroupConsumer.open(member);
                Admin witness = Admin.create(login())) {
            consumer.subscribe(Subscription.topics("t"));
            List<Long> read = new ArrayList<>();
            long sentCount = 0;
            while (reauthentications(witness) < LIFETIMES) {
                var sent = producer.send(ProducerRecord.of("t", "v".getBytes(UTF_8))).get();
                assertThat(sent.offset()).isEqualTo(sentCount++);
                while (read.size() < sentCount) {
                    consumer.poll(Duration.ofSeconds(1)).forEach(one -> read.add(one.offset()));
                }
                assertThat(witness.listTopics().names().get()).contains("t");
            }
            assertThat(read).isEqualTo(LongStream.range(0, sentCount).boxed().toList());
            assertThat(kq.isRunning(0)).isTrue();
        }
    }

    private static double reauthentications(Admin admin) {
        return admin.metrics().values().stream()
                .filter(one -> one.metricName().name().equals("successful-reauthentication-total"))
                .mapToDouble(one -> (Double) one.metricValue())
                .sum();
    }
}
