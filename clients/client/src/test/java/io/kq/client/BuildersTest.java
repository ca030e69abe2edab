package io.kq.client;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kq.client.ConsumerConfig.Isolation;
import io.kq.client.ConsumerConfig.Reset;
import io.kq.client.ProducerConfig.Acks;
import io.kq.client.ProducerConfig.Compression;
import io.kq.client.group.GroupConfig;
import io.kq.protocol.rpc.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BuildersTest {

    @Test
    void startFromTheDefaults() {
        assertThat(ClientConfig.builder("a:1,b:2").build()).isEqualTo(ClientConfig.of("a:1,b:2"));
        assertThat(ProducerConfig.builder().build()).isEqualTo(ProducerConfig.defaults());
        assertThat(ConsumerConfig.builder().build()).isEqualTo(ConsumerConfig.defaults());
        assertThat(GroupConfig.builder("g").build()).isEqualTo(GroupConfig.of("g"));
    }

    @Test
    void setAndKeepEveryComponentOfAClient() {
        TlsFiles tls = new TlsFiles(Path.of("ca"), Optional.empty());
        String trace = "00-" + "a".repeat(32) + "-" + "b".repeat(16) + "-01";
        ClientConfig base =
                ClientConfig.builder("x:1")
                        .bootstrapServers(List.of("a:1"))
                        .clientId("c")
                        .requestTimeout(ofSeconds(3))
                        .tls(tls)
                        .traceParent(trace)
                        .autoCreateTopics(true)
                        .build();
        ClientConfig token = base.toBuilder().token(Path.of("jwt")).build();
        ClientConfig password = base.toBuilder().password("u", Path.of("p")).build();

        assertThat(base)
                .isEqualTo(
                        new ClientConfig(List.of("a:1"), "c", ofSeconds(3))
                                .withTls(tls)
                                .withTraceParent(trace)
                                .withAutoCreateTopics());
        assertThat(token.toBuilder().build()).isEqualTo(base.withToken(Path.of("jwt")));
        assertThat(password.toBuilder().build()).isEqualTo(base.withPassword("u", Path.of("p")));
    }

    @Test
    void setAndKeepEveryComponentOfAProducer() {
        ProducerConfig built =
                ProducerConfig.builder()
                        .idempotent(false)
                        .linger(ofSeconds(1))
                        .batchBytesMax(2)
                        .bufferBytesMax(3)
                        .blockMax(ofSeconds(4))
                        .deliveryTimeout(ofSeconds(5))
                        .compression(Compression.LZ4)
                        .build();

        assertThat(built.toBuilder().build())
                .isEqualTo(
                        new ProducerConfig(
                                Acks.ALL,
                                false,
                                ofSeconds(1),
                                2,
                                3,
                                ofSeconds(4),
                                ofSeconds(5),
                                Compression.LZ4));
    }

    @Test
    void setAndKeepEveryComponentOfAConsumer() {
        ConsumerConfig consumer =
                ConsumerConfig.builder()
                        .partitionBytesMax(1)
                        .prefetchBytesMax(2)
                        .reset(Reset.LATEST)
                        .isolation(Isolation.READ_COMMITTED)
                        .build();
        GroupConfig group =
                GroupConfig.builder("g")
                        .instanceId("i")
                        .clientId("c")
                        .assignor("range")
                        .sessionTimeout(ofSeconds(1))
                        .rebalanceTimeout(ofSeconds(2))
                        .pollInterval(ofSeconds(3))
                        .autoCommit(ofSeconds(4))
                        .build();

        assertThat(consumer.toBuilder().build())
                .isEqualTo(new ConsumerConfig(1, 2, Reset.LATEST, Isolation.READ_COMMITTED));
        assertThat(group.toBuilder().build())
                .isEqualTo(
                        new GroupConfig(
                                "g",
                                "i",
                                "c",
                                "range",
                                ofSeconds(1),
                                ofSeconds(2),
                                ofSeconds(3),
                                Optional.of(ofSeconds(4))));
        assertThat(group.toBuilder().withoutAutoCommit().build().autoCommit()).isEmpty();
    }

    @Test
    void idempotenceFollowsAcksUnlessItIsSet() {
        ProducerConfig leader = ProducerConfig.builder().acks(Acks.LEADER).build();

        assertThat(leader.idempotent()).isFalse();
        assertThat(leader.toBuilder().acks(Acks.ALL).build().idempotent()).isTrue();
        assertThatIllegalArgumentException()
                .isThrownBy(ProducerConfig.builder().idempotent(true).acks(Acks.NONE)::build)
                .withMessageContaining("acks=all");
    }

    @Test
    void rejectValuesOutOfRangeByName() {
        assertThatIllegalArgumentException()
                .isThrownBy(ProducerConfig.builder().batchBytesMax(0)::build)
                .withMessage("batchBytesMax is 0; it must be positive");
        assertThatIllegalArgumentException()
                .isThrownBy(ConsumerConfig.builder().prefetchBytesMax(-1)::build)
                .withMessageContaining("prefetchBytesMax");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> GroupConfig.builder("g").pollInterval(Duration.ZERO))
                .withMessageContaining("pollInterval");
    }
}
