package io.kq.cli.transactions;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.cli.shell.Clients;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.ProducerDescription;
import io.kq.protocol.TopicPartition;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A partition has an open transaction that no coordinator knows. */
class HangingTransactionTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final String ABORT =
            "transactions abort --topic orders --partition 0 --start-offset 2";

    private final FakeCluster cluster = new FakeCluster();
    private final List<Object> aborted = new ArrayList<>();
    private final ProducerDescription producer =
            new ProducerDescription(PARTITION, 7, 3, 0, -3_600_000, 2, OptionalLong.of(2));

    /** How many more times the partition reports the transaction as open. */
    private int sightings = Integer.MAX_VALUE;

    private final Clients clients =
            (Clients)
                    Proxy.newProxyInstance(
                            Clients.class.getClassLoader(),
                            new Class<?>[] {Clients.class},
                            (proxy, method, arguments) ->
                                    admin(cluster.admin((ClientConfig) arguments[0])));

    private KqAdmin admin(KqAdmin fake) {
        return (KqAdmin)
                Proxy.newProxyInstance(
                        KqAdmin.class.getClassLoader(),
                        new Class<?>[] {KqAdmin.class},
                        (proxy, method, arguments) ->
                                switch (method.getName()) {
                                    case "listTransactions" -> completedFuture(List.of());
                                    case "listOffsets" -> completedFuture(Map.of(PARTITION, 9L));
                                    case "listStableOffsets" ->
                                            completedFuture(Map.of(PARTITION, 2L));
                                    case "listProducers" ->
                                            completedFuture(
                                                    sightings-- > 0
                                                            ? List.of(producer)
                                                            : List.of());
                                    case "abortHangingTransaction" ->
                                            completedFuture(aborted.add(arguments[0]))
                                                    .thenAccept(added -> {});
                                    default -> method.invoke(fake, arguments);
                                });
    }

    @BeforeEach
    void createTopic() {
        assertThat(
                        CommandRun.against(cluster)
                                .run("topics --create --topic orders --partitions 1")
                                .exitCode())
                .isZero();
    }

    @Test
    void theDoctorNamesTheCommandThatAbortsIt() {
        CommandRun doctor = CommandRun.against(clients).run("doctor");
        assertThat(doctor.out())
                .contains(
                        "WARNING: A hanging transaction of producer 7 at offset 2 blocks"
                                + " read_committed consumers of orders-0.",
                        "next: kq " + ABORT);
        assertThat(doctor.exitCode()).isEqualTo(10);

        assertThat(CommandRun.against(clients).run(ABORT).out())
                .isEqualTo("The transaction at offset 2 of orders-0 is aborted.\n");
        assertThat(aborted).containsExactly(producer);
    }

    @Test
    void oneThatCompletesWhileTheDoctorLooksIsNotReported() {
        sightings = 1;

        assertThat(CommandRun.against(clients).run("doctor").out()).doesNotContain("hanging");
    }

    @Test
    void nothingIsAbortedWithoutConfirmationAtATerminal() {
        CommandRun run = CommandRun.against(clients).onTerminal().input("n\n").run(ABORT);

        assertThat(run.err()).contains("Nothing was aborted.");
        assertThat(aborted).isEmpty();
    }
}
