package io.kq.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.cli.fake.SteppingClock;
import io.kq.cli.shell.Clients;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a Kafka name changes, beyond the output that {@code KafkaToolsScenario} compares with
 * Kafka's.
 */
class KafkaNamesTest {

    private final FakeCluster cluster = new FakeCluster();
    private final ManualClock clock = new ManualClock();
    private int failedCalls;
    private String reason = "connection refused";

    private CommandRun run(String line) {
        return CommandRun.against(cluster).clock(new SteppingClock()).run(line);
    }

    /** Until the broker is up, each admin call fails after a second. */
    private CommandRun runWithBrokerAfter(int seconds, String line) {
        Clients clients =
                proxy(
                        Clients.class,
                        (self, method, arguments) -> {
                            Object client = method.invoke(cluster, arguments);
                            return client instanceof KqAdmin admin ? late(admin, seconds) : client;
                        });
        return CommandRun.against(clients).clock(clock).run(line);
    }

    private KqAdmin late(KqAdmin admin, int seconds) {
        return proxy(
                KqAdmin.class,
                (self, method, arguments) -> {
                    if (failedCalls == seconds || method.getName().equals("close")) {
                        return method.invoke(admin, arguments);
                    }
                    failedCalls++;
                    clock.advance(Duration.ofSeconds(1));
                    return CompletableFuture.failedFuture(
                            new RejectedException(ErrorCode.UNREACHABLE, "no broker answered.")
                                    .with("a:1", reason));
                });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void anInitScriptCreatesItsTopicOnABrokerThatStartsLate() {
        CommandRun run = runWithBrokerAfter(59, "kafka-topics --create --topic prices");

        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).containsOnlyOnce("Waiting for a broker: connection refused.");
        assertThat(cluster.topicNames()).containsExactly("prices");
    }

    @ParameterizedTest
    @CsvSource({
        "kafka-topics --list, 60, 1",
        "kafka-metadata-quorum describe --status, 60, 1",
        "kafka-consumer-groups --list, 30, 1",
        "kafka-consumer-groups --list --timeout 7000, 7, 1",
        "kafka-console-producer --topic t, 60, 1",
        "kafka-console-producer --topic t --max-block-ms 9000, 9, 1",
        "kafka-console-consumer --topic t --timeout-ms 8000, 8, 1",
        "kafka-console-consumer --topic t --max-messages 0, 1000, 0",
        "kafka-broker-api-versions, 1, 1",
        "topics --list, 1, 5",
        "topics --list --request-timeout 90s, 90, 5",
        "produce t --request-timeout 20s, 20, 5"
    })
    void waitsForABrokerAsLongAsTheToolOrItsTimeoutSays(String line, int seconds, int exitCode) {
        cluster.addTopic("t", 1);

        assertThat(runWithBrokerAfter(1000, line).exitCode()).isEqualTo(exitCode);
        assertThat(failedCalls).isEqualTo(seconds);
    }

    @Test
    void doesNotWaitOutAFailedHandshake() {
        reason = "presents an untrusted TLS certificate";

        assertThat(runWithBrokerAfter(1000, "kafka-topics --list").err()).contains(reason);
        assertThat(failedCalls).isOne();
    }

    @Test
    void aConsumerTakesATopicThatIsNotCreatedForAnEmptyOne() {
        String line = "kafka-console-consumer --topic t --timeout-ms 500";

        assertThat(run(line).err()).endsWith("Processed a total of 0 messages\n");
        assertThat(cluster.lastClient().autoCreateTopics()).isTrue();
        assertThat(run(line + " --consumer-property allow.auto.create.topics=false").exitCode())
                .isZero();
        assertThat(cluster.lastClient().autoCreateTopics()).isFalse();
    }

    @Test
    void aLineThatOnlyKqAcceptsKeepsKqsOutputAndExitCodes() {
        cluster.addTopic("t", 3);

        assertThat(run("kafka-topics --describe").out().split("\\s+", -1)[5]).isEqualTo("3");
        assertThat(run("kafka-topics --describe -o table").out())
                .isEqualTo(run("topics --describe").out());
        assertThat(run("kafka-topics describe t").out()).doesNotContain("TopicId");
        assertThat(run("kafka-topics --describe -t absent").exitCode()).isEqualTo(3);
        assertThat(run("kafka-topics --describe -topic absent").exitCode()).isOne();
        assertThat(run("kafka-topics --list --zookeeper a:2181").exitCode()).isOne();
    }

    @Test
    void takesAMissingLoginFromTheJaasFileInKafkaOpts(@TempDir Path directory) throws IOException {
        Path config = Files.writeString(directory.resolve("c"), "security.protocol=SASL_PLAINTEXT");
        Path jaas =
                Files.writeString(
                        directory.resolve("jaas.conf"),
"""
KafkaServer { PlainLoginModule required username="broker" password="b"; };
KafkaClient { // for tools
  PlainLoginModule required username="alice" password="a};b";
};
""");
        CommandRun.Setting shell =
                CommandRun.against(cluster)
                        .with("KAFKA_OPTS", "-Xmx1g -Djava.security.auth.login.config=" + jaas);
        String line = "kafka-topics --list --command-config " + config;

        assertThat(shell.run(line).err()).isEmpty();
        assertThat(cluster.lastClient().password().orElseThrow().user()).isEqualTo("alice");
        assertThat(cluster.lastClient().password().orElseThrow().inline()).contains("a};b");
        Files.writeString(jaas, "KafkaClient { PlainLoginModule s3cret");
        assertThat(shell.run(line).err()).contains("KAFKA_OPTS").doesNotContain("s3cret");
    }

    @Test
    void findsATopicByThePrintedId() {
        cluster.addTopic("t", 1);
        String described = run("kafka-topics --describe").out();
        String id = described.split("\\s+", -1)[3];
        cluster.addTopic("ab", 1);

        assertThat(run("kafka-topics --describe --topic-id=" + id).out()).isEqualTo(described);
        assertThat(run("kafka-topics --delete --topic ab --topic-id=" + id).exitCode()).isOne();
    }

    @Test
    void aValueIsNotTakenForAnOption() {
        cluster.addTopic("t", 1);
        CommandRun.against(cluster)
                .input("v\n")
                .run("kafka-console-producer -broker-list=a:1 --topic t --key --producer.config");

        assertThat(cluster.lastClient().bootstrapServers()).containsExactly("a:1");
        assertThat(cluster.log("t", 0).get(0).key()).asString().isEqualTo("--producer.config");
    }

    @Test
    void aWordWithoutAnOptionIsIgnoredWithAWarningUnlessKqTakesIt() {
        cluster.addTopic("a", 1);
        cluster.addTopic("b", 1);

        assertThat(run("kafka-topics --delete --topic a b -q").exitCode()).isEqualTo(2);
        assertThat(run("kafka-metadata-quorum describe --status b").exitCode()).isOne();
        assertThat(run("kafka-topics --delete --topic a b").err()).contains("are ignored: b\n");
        assertThat(cluster.topicNames()).containsExactly("b");
    }

    @Test
    void aHealthCheckWithoutAnAclListsItsBootstrapServer() {
        KqAdmin admin = cluster.admin(ClientConfig.of("a:1"));
        KqAdmin denying =
                proxy(
                        KqAdmin.class,
                        (self, method, arguments) ->
                                method.getName().equals("describeCluster")
                                        ? CompletableFuture.failedFuture(
                                                new RejectedException(
                                                        ErrorCode.PERMISSION_DENIED, "No."))
                                        : method.invoke(admin, arguments));
        Clients clients =
                proxy(
                        Clients.class,
                        (self, method, arguments) ->
                                method.getName().equals("admin")
                                        ? denying
                                        : method.invoke(cluster, arguments));

        CommandRun run =
                CommandRun.against(clients).run("kafka-broker-api-versions --bootstrap-server a:1");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).startsWith("a:1 (id: 0) -> (\n");
    }

    /** Those that 4.4 still has are in the differential test. */
    @ParameterizedTest
    @CsvSource({
        "kafka-configs --alter --topic t --add-config retention.ms=1 --force,",
        "kafka-console-consumer --whitelist t --max-messages 0,",
        "kafka-console-producer --broker-list a:1 --topic t,",
        "kafka-consumer-perf-test --broker-list a:1 --threads 2 --num-fetch-threads 2 --help,",
        "kafka-run-class.sh kafka.tools.GetOffsetShell --broker-list a:1 --topic t --offsets 1,",
        "kafka-run-class kafka.tools.DumpLogSegments --files f, kq inspect",
        "kafka-run-class com.example.TopicCommand --list, from a Kafka installation",
        "kafka-acls --list --authorizer a, support --authorizer.",
        "kafka-acls --list --authorizer-properties a=b, support --authorizer-properties.",
        "kafka-acls --list --zk-tls-config-file f, support --zk-tls-config-file.",
        "kafka-configs --describe --zk-tls-config-file f, support --zk-tls-config-file.",
        "kafka-configs --describe --zookeeper a:1, kq has no ZooKeeper",
        "kafka-topics --create --topic u --disable-rack-aware, support --disable-rack-aware."
    })
    void aLineForKafka3WorksOrIsRefusedByName(String line, @Nullable String refusal) {
        cluster.addTopic("t", 1);

        CommandRun run = run(line);

        assertThat(run.exitCode()).as(run.err()).isEqualTo(refusal == null ? 0 : 1);
        assertThat(run.err()).contains(refusal == null ? "" : refusal);
    }

    @Test
    void printsOffsetsAsTheFormatterOfKafka3() {
        cluster.addTopic("t", 1);
        String key = "AAEAAWcAAXQAAAAC";
        String value = "AAMAAAAAAAAAB/////8AAW0AAAAAAAAACQ==";
        CommandRun.against(cluster)
                .input(
                        """
                        {"keyBase64":"%s","valueBase64":"%s"}
                        {"keyBase64":"AAIAAWc=","value":null}
                        {"keyBase64":"%s","value":null}
                        {"keyBase64":"AAEAAQ==","value":null}
                        """
                                .formatted(key, value, key))
                .run("produce t --input-format jsonl");

        CommandRun run =
                run(
                        "kafka-console-consumer --topic t --from-beginning --max-messages 4"
                            + " --formatter"
                            + " kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter");

        assertThat(run.out().lines())
                .containsExactly(
                        "[g,t,2]::OffsetAndMetadata(offset=7, leaderEpoch=Optional.empty,"
                                + " metadata=m, commitTimestamp=9, expireTimestamp=None)",
                        "[g,t,2]::NULL");
        assertThat(run.err()).contains("Offset 3 of t-0 is not a record of");
    }

    @Test
    void eachLinkOfTheDistributionRunsOrSaysWhatToUse() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../deploy/src/main/dist/bin"))) {
            assertThat(files.map(Path::toString).filter(name -> name.endsWith(".sh")))
                    .isNotEmpty()
                    .allSatisfy(name ->
                            assertThat(run(name + " --help").err())
                                    .doesNotContain("unknown command"));
        }
    }
}
