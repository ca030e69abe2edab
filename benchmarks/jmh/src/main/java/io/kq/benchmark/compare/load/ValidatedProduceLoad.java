package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Client;
import io.kq.benchmark.compare.client.KqClient;
import io.kq.client.KqAdmin;
import io.kq.client.ProducerConfig;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/**
 * Produces with and without schema id validation, over gRPC, where the broker otherwise does not
 * read the records at all. Figures: the {@code rate} with validation, and its {@code ratio} to that
 * without.
 */
public record ValidatedProduceLoad(int valueBytes) implements Load {

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        // The disk's speed drifts by more than validation costs, so the order alternates.
        boolean validatedFirst = round.number() % 2 == 0;
        double first = rate(round, validatedFirst);
        double second = rate(round, !validatedFirst);
        return validatedFirst
                ? Map.of("rate", first, "ratio", first / second)
                : Map.of("rate", second, "ratio", second / first);
    }

    private double rate(Round round, boolean validated) throws Exception {
        Map<String, String> configs = Map.of("value.schema.validation", validated ? "id" : "none");
        String topic = round.topics().create(3, 0, configs);
        KqClient client = round.grpcClient();
        byte[] value =
                ByteBuffer.allocate(valueBytes)
                        .put((byte) 0)
                        .putInt(register(client, topic))
                        .array();
        Acks acks = new Acks();
        Workers.Task producer =
                (workers, i) -> {
                    try (var writer = client.writer(topic, ProducerConfig.defaults(), acks)) {
                        workers.awaitOthers();
                        while (workers.isRunning()) {
                            writer.send(Client.ANY_PARTITION, null, value);
                        }
                    }
                };
        Usage used = Workers.measure(round, 1, acks::count, producer);
        acks.verify();
        Checks.equal("records in the log", acks.count(), round.topics().recordCount(topic));
        round.topics().deleteAllBut(Optional.empty());
        return used.perSecond();
    }

    private static int register(KqClient client, String topic) {
        SchemaDefinition bytes = SchemaDefinition.of(SchemaType.AVRO, "\"bytes\"");
        try (KqAdmin admin = KqAdmin.open(client.config())) {
            return admin.schemas().register(NewSchema.of(topic + "-value", bytes)).join().id();
        }
    }
}
