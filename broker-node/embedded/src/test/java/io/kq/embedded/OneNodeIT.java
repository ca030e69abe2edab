package io.kq.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.ClientConfig;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("smoke")
class OneNodeIT {

    @RegisterExtension
    static final KqExtension KQ = new KqExtension(EmbeddedKq.builder().topic("shared", 2));

    @Test
    void servesGrpcKafkaAndTheRegistry(EmbeddedKq kq) throws Exception {
        try (KqProducer grpc =
                KqProducer.open(
                        ClientConfig.of(KQ.bootstrapServers()), ProducerConfig.defaults())) {
            assertThat(grpc.partitionCount("shared")).isEqualTo(2);
            grpc.send(ProducerRecord.to("shared", 0, null, "grpc".getBytes(UTF_8))).join();
        }
        Clients.send(kq, "shared", "kafka");

        assertThat(Clients.read(kq, "shared", "both", 2)).containsExactly("grpc", "kafka");
        assertThat(Clients.register(kq, "shared-value")).contains("\"id\":1");
    }

    @Test
    @Tag("heavy")
    void aRestartKeepsDataAndPorts(EmbeddedKq kq) throws Exception {
        Clients.send(kq, "created-by-the-producer", "before");
        URI address = URI.create("//" + kq.address(0));

        kq.stopNode(0);
        assertThat(kq.isRunning(0)).isFalse();
        assertThatThrownBy(() -> new Socket(address.getHost(), address.getPort()).close())
                .isInstanceOf(ConnectException.class);
        assertThatIllegalStateException()
                .isThrownBy(() -> kq.createTopic("t", 1))
                .withMessageContaining("without a majority of the voters [0]");
        kq.startNodes(0);

        Clients.send(kq, "created-by-the-producer", "after");
        assertThat(Clients.read(kq, "created-by-the-producer", "restart", 2))
                .containsExactly("before", "after");
    }

    @Test
    @Tag("heavy")
    void aNodeThatCannotStartSaysWhyAndCanBeStartedLater(EmbeddedKq kq) throws Exception {
        kq.stopNode(0);
        Path data = kq.dataDirectory(0);
        Path aside = Files.move(data, data.resolveSibling("aside"));
        Files.createFile(data);

        assertThatIllegalStateException()
                .isThrownBy(() -> kq.startNodes(0))
                .withMessageContaining("cannot start nodes [0]")
                .withMessageContaining("DATA_DIRECTORY_UNUSABLE");
        assertThat(kq.isRunning(0)).isFalse();

        Files.delete(data);
        Files.move(aside, data);
        kq.restartNode(0);
        assertThat(kq.isRunning(0)).isTrue();
    }

    @Test
    void rejectedTopicsNameTheCause(EmbeddedKq kq) {
        assertThatIllegalStateException()
                .isThrownBy(() -> kq.createTopic("shared", 1))
                .withMessageContaining("already exists");
        assertThatIllegalStateException()
                .isThrownBy(() -> kq.createTopic("t", 1, Map.of("cleanup.policy", "never")))
                .withMessageContaining("cleanup.policy");
    }

    @Test
    void badArgumentsAreRejectedBeforeAnythingStarts(EmbeddedKq kq) {
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedKq.builder().nodes(3).setting(2, "num.partition", "2")::start)
                .withMessageContaining("did you mean num.partitions?")
                .withMessageNotContaining("--override");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedKq.builder().setting("listeners", "127.0.0.1:0"))
                .withMessage("listeners cannot be set for an embedded node");
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedKq.builder().setting(1, "rack.id", "a")::start)
                .withMessage("there is no node 1; the ids are 0 to 0");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        EmbeddedKq.builder().nodes(2).setting("listeners", "PLAINTEXT://:1")::start)
                .withMessageStartingWith("several nodes have port 1;");
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedKq.builder().setting("listeners", "PLAINTEXT://:70000")::start)
                .withMessage("a port is 0 to 65535, not 70000");
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedKq.builder().port(1, 1)::start)
                .withMessage("there is no node 1; the ids are 0 to 0");
        assertThatIllegalArgumentException().isThrownBy(() -> EmbeddedKq.builder().nodes(0));
        assertThatIllegalArgumentException().isThrownBy(() -> kq.stopNode(-1));
    }

    @Nested
    class InANestedClass {

        @Test
        void theClusterIsTheSame(EmbeddedKq kq) {
            assertThat(kq).isSameAs(KQ.cluster());
            assertThat(kq.isRunning(0)).isTrue();
        }
    }
}
