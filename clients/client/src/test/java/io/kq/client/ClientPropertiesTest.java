package io.kq.client;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.kq.client.ConsumerConfig.Reset;
import io.kq.client.group.GroupConfig;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.properties.ClientRole;
import io.kq.client.properties.KnownKeys;
import io.kq.client.properties.PropertyException;
import io.kq.client.rpc.login.Credentials;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.protocol.rpc.tls.TlsSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientPropertiesTest {

    private static final String SASL = "bootstrap.servers=a:1, b:2\nsecurity.protocol=SASL_SSL\n";

    @TempDir private Path directory;

    private ClientProperties read(String text) throws IOException {
        return ClientProperties.read(Files.writeString(directory.resolve("c"), text));
    }

    @Test
    void knowsEveryKeyOfKafkasClients() {
        assertThat(org.apache.kafka.clients.producer.ProducerConfig.configNames())
                .allMatch(key -> KnownKeys.belongsTo(ClientRole.PRODUCER, key));
        assertThat(org.apache.kafka.clients.consumer.ConsumerConfig.configNames())
                .allMatch(key -> KnownKeys.belongsTo(ClientRole.CONSUMER, key));
        assertThat(AdminClientConfig.configNames())
                .allMatch(key -> KnownKeys.belongsTo(ClientRole.ADMIN, key));
    }

    @Test
    void translatesStoresAndJaas() throws IOException {
        ClientConfig config =
                read(SASL
                                + """
                                ssl.truststore.location=trust.jks
                                ssl.truststore.password=a #b
                                ssl.keystore.location=file:///keys/me.p12
                                ssl.keystore.password="c
                                sasl.mechanism=SCRAM-SHA-512
                                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\
                                    username="dave" \\
                                    password="hunter2 #";
                                """)
                        .client();
        Path keys = Path.of("/keys/me.p12");
        assertThat(config.bootstrapServers()).containsExactly("a:1", "b:2");
        assertThat(config.tls())
                .contains(
                        new TlsFiles(
                                Path.of("trust.jks"),
                                Optional.of(new TlsFiles.Own(keys, keys)),
                                new TlsSecrets("a #b", "\"c", "", Map.of())));
        assertThat(authorization(config)).isEqualTo("Basic ZGF2ZTpodW50ZXIyICM=");
        assertThat(config.toString()).contains("dave").doesNotContain("hunter2", "a #b");
    }

    private static String authorization(ClientConfig config) {
        return authorization(config, new NodeAddress("127.0.0.1", 1));
    }

    private static String authorization(ClientConfig config, NodeAddress node) {
        Metadata headers = new Metadata();
        Credentials.read(Optional.empty(), config.token(), config.password(), List.of(node))
                .sign(headers, node);
        return String.valueOf(headers.get(CallHeaders.AUTHORIZATION));
    }

    @Test
    void passwordLeavesTheMachineUnencryptedOnlyWithSaslPlaintext() throws IOException {
        NodeAddress remote = new NodeAddress("10.0.0.7", 9092);
        Path password = Files.writeString(directory.resolve("password"), "p");
        String file = "bootstrap.servers=a:1\nauth.user=u\nauth.password.file=" + password + "\n";
        for (String protocol : List.of("", "security.protocol=PLAINTEXT")) {
            assertThatThrownBy(() -> authorization(read(file + protocol).client(), remote))
                    .hasMessageContainingAll("Refusing to send the password", "SASL_PLAINTEXT");
        }
        ClientProperties explicit = read(file + "security.protocol=SASL_PLAINTEXT");
        assertThat(authorization(explicit.client(), remote)).isEqualTo("Basic dTpw");
        assertThat(explicit.warnings(ClientRole.ADMIN)).isEmpty();

        ClientProperties scram =
                read(
                        SASL.replace("SASL_SSL", "SASL_PLAINTEXT")
                                + "sasl.mechanism=SCRAM-SHA-512\nsasl.username=u\nsasl.password=p");
        assertThat(authorization(scram.client(), remote)).isEqualTo("Basic dTpw");
        assertThat(scram.warnings(ClientRole.ADMIN))
                .singleElement()
                .asString()
                .contains("unencrypted");
    }

    @Test
    void takesLibrdkafkasNamesAndTokens() throws IOException {
        ClientConfig config =
                read(SASL
                                + "sasl.mechanisms=PLAIN\n"
                                + "sasl.username=u\n"
                                + "sasl.password=eyJa.b.c\n"
                                + "ssl.ca.location=ca.pem")
                        .client();
        assertThat(config.tls()).contains(new TlsFiles(Path.of("ca.pem"), Optional.empty()));
        assertThat(authorization(config)).isEqualTo("Bearer eyJa.b.c");
        Path token = Files.writeString(directory.resolve("token"), "\ufeffx.y.z\r\n\r\n", UTF_16LE);
        String oauth =
                "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=file:" + token;
        assertThat(authorization(read(SASL + oauth).client())).isEqualTo("Bearer x.y.z");
    }

    @ParameterizedTest
    @CsvSource({
        "sasl.mechanism=NTLM, line 3: sasl.mechanism=NTLM is not supported",
        "sasl.mechanism=OAUTHBEARER, line 3: kq's clients do not request OAuth tokens",
        "sasl.jaas.config=x.PlainLoginModule required username=u;, line 3: sasl.jaas.config has no"
                + " password",
        "sasl.jaas.config=x.IAMLoginModule required;, line 3: sasl.jaas.config: IAMLoginModule is"
                + " not supported",
        "'config.providers=env\n"
            + "sasl.jaas.config=${env:JAAS}', line 4: sasl.jaas.config refers to a config provider",
        "auth.token.file=C:\\keys\\t, line 3: auth.token.file: a single backslash",
        "client.id=x, line 2: security.protocol selects SASL"
    })
    void credentialsThatCannotBeUsedAreRefusedAtTheirLine(String line, String message) {
        assertThatThrownBy(() -> read(SASL + line).client())
                .isInstanceOf(PropertyException.class)
                .hasMessageContaining(message);
    }

    @Test
    void eachClientTakesItsOwnSettingsAndWarnsOfThoseWithoutEffect() throws IOException {
        ClientProperties shared =
                read(
                        """
                        acks=1
                        compression.type=LZ4
                        max.block.ms=9223372036854775807
                        max.request.size=4000000
                        group.id=billing
                        auto.offset.reset=Earliest
                        heartbeat.interval.ms=3000
                        partition.assignment.strategy=org.apache.kafka.clients.consumer.RangeAssignor
                        """);
        assertThat(shared.producer().idempotent()).isFalse();
        assertThat(shared.producer().compression()).isEqualTo(ProducerConfig.Compression.LZ4);
        assertThat(shared.consumer(Reset.NONE).reset()).isEqualTo(Reset.EARLIEST);
        assertThat(shared.group()).contains(GroupConfig.of("billing").withAssignor("range"));
        assertThat(shared.warnings(ClientRole.ADMIN)).isEmpty();
        assertThat(shared.warnings(ClientRole.PRODUCER))
                .containsExactly("'max.request.size' has no effect in kq.");
        assertThat(shared.warnings(ClientRole.CONSUMER))
                .containsExactly("'heartbeat.interval.ms' has no effect in kq.");
    }

    @Test
    void customPartitionerIsRefusedBecauseKeysWouldMove() {
        assertThatThrownBy(() -> read("partitioner.class=com.example.ByRegion").producer())
                .hasMessageContaining("com.example.ByRegion is not supported");
    }

    @Test
    void takesDefaultsAndValuesThatAreNotStrings() {
        Properties defaults = new Properties();
        defaults.setProperty("transactional.id", "t");
        Properties properties = new Properties(defaults);
        properties.put("bootstrap.servers", List.of("a:1", "b:2"));
        properties.put("transaction.timeout.ms", 5_000);
        properties.put("key.serializer", String.class);
        ClientProperties read = ClientProperties.of(properties);
        assertThat(read.client().bootstrapServers()).containsExactly("a:1", "b:2");
        assertThat(read.transaction()).contains(new TransactionConfig("t", Duration.ofSeconds(5)));
        assertThat(read.get("key.serializer")).contains("java.lang.String");
    }
}
