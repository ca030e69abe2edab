package io.kq.broker.kafka.transaction;

import static io.kq.broker.kafka.transaction.TransactionalClients.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.tools.KafkaTool;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.tools.TransactionsCommand;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** kafka-transactions.sh, for a Java producer on the explicit path and on that of KIP-890. */
class KafkaTransactionToolIT {

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void findsAndAbortsAnOpenTransaction(int version, @TempDir Path directory) throws Exception {
        try (KafkaCluster cluster =
                KafkaCluster.start(directory, 1, "transaction.version=" + version)) {
            TransactionalClients clients = new TransactionalClients(cluster);
            clients.createTopics(1, "orders");
            try (var producer = clients.producer("writer", 600_000)) {
                write(producer, "orders", List.of("a", "b"));
                producer.commitTransaction();
                write(producer, "orders", List.of("open", "open"));

                assertThat(run(cluster, "list")).last().asString().matches("writer 0 \\d+ Ongoing");
                assertThat(run(cluster, "describe --transactional-id writer"))
                        .last()
                        .asString()
                        .as("only KIP-890 bumps the epoch")
                        .matches("0 writer \\d+ " + (version - 1) + " Ongoing 600000 .*")
                        .contains("orders-0", "orders-1");
                assertThat(run(cluster, "describe-producers --topic orders --partition 0"))
                        .last()
                        .asString()
                        .as("the transaction's first offset")
                        .endsWith(" 2");
                assertThat(run(cluster, "find-hanging --broker-id 0 --max-transaction-timeout 0"))
                        .as("only the header")
                        .hasSize(1);

                run(cluster, "abort --topic orders --partition 0 --start-offset 2");
                assertThat(run(cluster, "describe-producers --topic orders --partition 0"))
                        .last()
                        .asString()
                        .endsWith(" None");
                run(cluster, "forceTerminateTransaction --transactionalId writer");
                assertThatThrownBy(producer::commitTransaction)
                        .isInstanceOf(ProducerFencedException.class);
            }
            assertThat(clients.readCommitted("orders")).containsExactlyInAnyOrder("a", "b");
        }
    }

    private static List<String> run(KafkaCluster cluster, String arguments) throws Exception {
        return KafkaTool.run(
                TransactionsCommand::main,
                "--bootstrap-server " + cluster.bootstrapServers() + " " + arguments,
                "");
    }
}
