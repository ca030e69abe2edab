package io.kq.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.cli.KqCommand;
import io.kq.cli.shell.Clients;
import io.kq.cli.shell.Interrupts;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import io.kq.client.ClientProperties;
import io.kq.client.ConsumerConfig.Reset;
import io.kq.client.KqGroupConsumer;
import io.kq.client.group.Subscription;
import io.kq.embedded.EmbeddedKq;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.tls.PemFile;
import io.kq.runtime.Clock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Commands and clients against a secured node, configured only by Kafka's client properties. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class KafkaPropertiesIT {

    private static final char[] PASSWORD = "changeit".toCharArray();

    private record Result(int exitCode, String out, String err) {}

    private Path directory;
    private EmbeddedKq node;

    /** With a client certificate in a key store. */
    private Path mutualTls;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        assertThat(
                        run(
                                        "certs dev --nodes 1 --client alice --dir "
                                                + directory.resolve("certs"),
                                        "")
                                .exitCode())
                .isZero();
        node =
                EmbeddedKq.builder()
                        .setting("tls.ca", pem("ca.pem").toString())
                        .setting("tls.cert", pem("node-0.pem").toString())
                        .setting("tls.key", pem("node-0.key").toString())
                        .setting("tls.client.auth", "requested")
                        .setting("auth.password.enabled", "true")
                        .start();
        KeyStore trusted = empty("JKS");
        trusted.setCertificateEntry("ca", PemFile.read(pem("ca.pem")).certificates().get(0));
        save(trusted, "trust.jks");
        Certificate[] chain =
                PemFile.read(pem("client-alice.pem")).certificates().toArray(Certificate[]::new);
        byte[] key =
                Base64.getMimeDecoder()
                        .decode(
                                Files.readString(pem("client-alice.key"))
                                        .replaceAll("-----.*-----", ""));
        KeyStore own = empty("PKCS12");
        own.setKeyEntry(
                "alice",
                KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
                        .generatePrivate(new PKCS8EncodedKeySpec(key)),
                PASSWORD,
                chain);
        mutualTls =
                properties(
                        "tls",
                        "security.protocol=SSL",
                        "ssl.keystore.location=" + save(own, "alice.p12"),
                        "ssl.keystore.password=changeit");
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private Path pem(String name) {
        return directory.resolve("certs").resolve(name);
    }

    private static KeyStore empty(String type) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        return store;
    }

    private Path save(KeyStore store, String name) throws Exception {
        try (OutputStream out = Files.newOutputStream(directory.resolve(name))) {
            store.store(out, PASSWORD);
        }
        return directory.resolve(name);
    }

    /** As a Windows editor saves it. */
    private Path properties(String name, String... lines) throws IOException {
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "\ufeffbootstrap.servers=" + node.address(0),
                                "ssl.truststore.location=" + directory.resolve("trust.jks"),
                                "ssl.truststore.password=changeit",
                                "acks=all",
                                "auto.offset.reset=earliest"));
        all.addAll(List.of(lines));
        return Files.writeString(directory.resolve(name), String.join("\r\n", all));
    }

    private static Result run(String line, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Interrupts interrupts = Interrupts.manual();
        Terminal terminal =
                new Terminal(
                        new ByteArrayInputStream(input.getBytes(UTF_8)),
                        out,
                        err,
                        Terminal.Tty.NONE,
                        Map.of(),
                        Clock.system(),
                        interrupts);
        int exitCode =
                new KqCommand(new Shell(terminal, Clients.real()))
                        .run(List.of(line.split(" ", -1)));
        interrupts.commandEnded();
        return new Result(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    private static Result run(Path properties, String line, String input) {
        return run(line + " --request-timeout 60s --command-config " + properties, input);
    }

    @CanIgnoreReturnValue
    private static String ok(Path properties, String line, String input) {
        Result result = run(properties, line, input);
        assertThat(result.exitCode()).as(line + "\n" + result.err()).isZero();
        return result.out();
    }

    private Path scram(String password) throws IOException {
        return properties(
                "sasl",
                "security.protocol=SASL_SSL",
                "sasl.mechanism=SCRAM-SHA-512",
                "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required"
                        + " \\",
                "  username=\"dave\" password=\"" + password + "\";");
    }

    @Test
    void saslCredentialsServeEveryCommand() throws IOException {
        ok(
                mutualTls,
                "configs --alter --user dave --add-config SCRAM-SHA-512=[password=a;b#c]",
                "");
        Path sasl = scram("a;b#c");
        ok(sasl, "topics --create --topic sasl", "");
        ok(sasl, "produce -t sasl", "one\r\n");
        assertThat(ok(sasl, "consume -t sasl --until-end", "")).isEqualTo("one\n");
        assertThat(run(scram("wrong"), "topics --list", "").exitCode()).isEqualTo(6);
    }

    @Test
    void recordWithoutAKeyFailsAlone() {
        ok(mutualTls, "topics --create --topic keyed --config cleanup.policy=compact", "");
        List<String> lines =
                IntStream.rangeClosed(1, 3_000)
                        .mapToObj(i -> i == 50 || i == 2_000 ? "no key" : i + ":v")
                        .toList();
        Result result =
                run(
                        mutualTls,
                        "produce -t keyed --key-separator : --property ignore.error=true --timeout"
                                + " 500",
                        String.join("\n", lines));
        assertThat(result.err())
                .contains(
                        "2 of 3000 line(s)",
                        "line 50: the record has no key",
                        "also check line 2000");
        assertThat(
                        ok(
                                        mutualTls,
                                        "consume -t keyed --until-end --property print.key=true"
                                                + " --property key.separator=:",
                                        "")
                                .lines())
                .isEqualTo(lines.stream().filter(line -> line.contains(":")).toList());
    }

    @Test
    void recordFromTheFutureFailsAlone() {
        ok(mutualTls, "topics --create --topic timed", "");
        String input =
                """
                {"value":1}
                {"value":2,"timestamp":"2999-01-01"}
                {"value":3}
                """;
        Result result =
                run(mutualTls, "produce -t timed --input-format jsonl --timeout 500", input);
        assertThat(result.err())
                .contains("1 of 3 line(s)", "line 2: ", "message.timestamp.after.max.ms");
        assertThat(ok(mutualTls, "consume -t timed --until-end", "")).isEqualTo("1\n3\n");
    }

    @Test
    void consumerRecoversFromARejectedFirstSubscription() throws IOException {
        ok(mutualTls, "topics --create --topic orders", "");
        ok(mutualTls, "produce -t orders", "one");
        ClientProperties properties = ClientProperties.read(mutualTls);
        try (KqGroupConsumer consumer =
                KqGroupConsumer.open(
                        properties.client(),
                        properties.consumer(Reset.NONE),
                        properties.group("g"))) {
            consumer.subscribe(Subscription.pattern("*.orders"));
            assertThatThrownBy(() -> consumer.poll(Duration.ofMinutes(1)))
                    .isInstanceOf(RejectedException.class)
                    .hasMessageContaining("regular expression");
            assertThat(consumer.poll(Duration.ZERO)).isEmpty();
            consumer.subscribe(Subscription.topics("orders"));
            assertThat(consumer.poll(Duration.ofMinutes(1))).hasSize(1);
        }
    }
}
