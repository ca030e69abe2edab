package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Client;
import io.kq.benchmark.compare.client.KafkaClient;
import io.kq.benchmark.compare.client.KqClient;
import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.Topics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * One run of a load against one cluster.
 *
 * @param kqClient whether {@link #client} is kq's client instead of Kafka's
 * @param number from 1; 0 for a warm-up round
 * @param length of the measured time
 */
public record Round(Cluster cluster, boolean kqClient, int number, Duration length) {

    /** How long a consumer waits in one poll. */
    static final Duration POLL = Duration.ofMillis(100);

    Client client(boolean tls) {
        return kqClient ? new KqClient(cluster.bootstrap(tls), ca(tls)) : kafkaClient(tls);
    }

    private Optional<Path> ca(boolean tls) {
        return tls ? cluster.ca() : Optional.empty();
    }

    KafkaClient kafkaClient(boolean tls) {
        return new KafkaClient(cluster.bootstrap(tls), ca(tls), cluster.clientProperties());
    }

    public KafkaClient kafkaClient() {
        return kafkaClient(false);
    }

    /** For a load that always uses gRPC. */
    KqClient grpcClient() {
        return new KqClient(cluster.bootstrap(false), Optional.empty());
    }

    Topics topics() {
        return cluster.topics();
    }

    boolean isWarmUp() {
        return number == 0;
    }

    /** The time under load before the measured time, in which connections open and buffers fill. */
    Duration leadIn() {
        return length.dividedBy(8);
    }
}
