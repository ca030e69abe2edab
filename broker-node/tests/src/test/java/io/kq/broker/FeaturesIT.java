package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kq.broker.rest.RestClient;
import io.kq.runtime.FreePorts;
import io.kq.v1.ListMirrorsRequest;
import io.kq.v1.MirrorServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node runs without any one feature, although its settings ask for all of them. */
class FeaturesIT {

    private final int adminPort = FreePorts.row(1);
    private final RestClient http = new RestClient(adminPort);

    @ParameterizedTest
    @EnumSource
    void servesRecordsAndTheOtherFeaturesWithout(Feature leftOut, @TempDir Path directory)
            throws Exception {
        Set<Feature> features = EnumSet.complementOf(EnumSet.of(leftOut));
        try (BackedUpNode node = start(directory, features);
                Admin admin = node.admin();
                KafkaProducer<String, String> producer = node.producer(Map.of())) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
            producer.send(new ProducerRecord<>("orders", "k", "v")).get();

            assertThat(node.read("orders")).containsExactly("0 k=v");
            assertThat(http.get("/metrics").status()).isEqualTo(200);
            if (features.contains(Feature.BACKUP)) {
                node.awaitPoint();
            }
            assertThat(Stream.of(Feature.values()).filter(feature -> serves(node, feature)))
                    .containsExactlyElementsOf(features);
        }
    }

    private BackedUpNode start(Path directory, Set<Feature> features) throws IOException {
        return new BackedUpNode(
                directory,
                features,
                "admin.listener=127.0.0.1:" + adminPort,
                "mirror.config.dir=" + Files.createDirectory(directory.resolve("mirrors")));
    }

    private boolean serves(BackedUpNode node, Feature feature) {
        return switch (feature) {
            case REGISTRY -> isFound("/schemas/types", "AVRO");
            case CONSOLE -> isFound("/api/v1/topics", "orders");
            case BACKUP -> isImplemented(node::points);
            case MIRROR ->
                    isImplemented(() ->
                            MirrorServiceGrpc.newBlockingStub(node.channel())
                                    .listMirrors(ListMirrorsRequest.getDefaultInstance()));
        };
    }

    private boolean isFound(String path, String content) {
        RestClient.Response response = http.get(path);
        if (response.status() == 404) {
            return false;
        }
        assertThat(response.ok()).contains(content);
        return true;
    }

    private static boolean isImplemented(Runnable call) {
        try {
            call.run();
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode())
                    .as(e.getMessage())
                    .isEqualTo(Status.Code.UNIMPLEMENTED);
            return false;
        }
    }
}
