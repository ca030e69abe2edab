package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.translation.BrokerFiles;
import io.kq.broker.config.translation.ImageTranslation;
import io.kq.broker.config.translation.KafkaJvm;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KerberosTranslationTest {

    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule required ";
    private static final String RULES = "sasl.kerberos.principal.to.local.rules";

    private static final String TWO_LISTENERS =
            """
            listeners=IN://:9092,OUT://:9095
            listener.security.protocol.map=IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT
            """;

    private static final String INLINE =
            "listeners=SASL_PLAINTEXT://:9092\n"
                    + "listener.name.sasl_plaintext.gssapi.sasl.jaas.config="
                    + login("a");

    @TempDir private Path directory;

    private static String login(String host) {
        return MODULE
                + "useKeyTab=true storeKey=true keyTab=\"/%s.keytab\" principal=\"kafka/%s@R\";\n"
                        .formatted(host, host);
    }

    private KafkaJvm jvm(String jaas, String moreOptions) throws IOException {
        Path file = Files.writeString(directory.resolve("jaas.conf"), jaas);
        return KafkaJvm.of(
                Map.of("KAFKA_OPTS", "-Djava.security.auth.login.config=" + file + moreOptions));
    }

    @Test
    void kafkasDefaultMechanismIsWrittenOut() throws IOException {
        Translated translated = Translated.of(INLINE);
        assertThat(translated.errors()).isEmpty();
        assertThat(translated.settings())
                .contains(
                        "listener.name.sasl_plaintext.sasl.enabled.mechanisms=GSSAPI",
                        "listener.name.sasl_plaintext.sasl.kerberos.keytab=/a.keytab",
                        "listener.name.sasl_plaintext.sasl.kerberos.principal=kafka/a@R");
    }

    @Test
    void aListenersLineComesBeforeItsSectionAndThatBeforeKafkaServer() throws IOException {
        String jaas =
                "KafkaServer {" + login("shared") + "}; out.KafkaServer {" + login("out") + "};";
        KafkaJvm jvm = jvm(jaas, " -Djava.security.krb5.conf=/krb5.conf");
        assertThat(Translated.of(TWO_LISTENERS, jvm).settings())
                .contains(
                        "listener.name.in.sasl.kerberos.keytab=/shared.keytab",
                        "listener.name.out.sasl.kerberos.keytab=/out.keytab",
                        "java.security.krb5.conf=/krb5.conf");
        String own = "listener.name.out.gssapi.sasl.jaas.config=" + login("own");
        assertThat(Translated.of(TWO_LISTENERS + own, jvm).settings())
                .contains("listener.name.out.sasl.kerberos.principal=kafka/own@R");
    }

    @Test
    void eachListenerKeepsTheNameRulesThatKafkaAppliesToIt() throws IOException {
        Translated translated =
                Translated.of(
                        TWO_LISTENERS
                                + RULES
                                + "=RULE:[1:$1]/L\n"
                                + "listener.name.out."
                                + RULES
                                + "=RULE:[1:$1]/U\n"
                                + "listener.name.in.gssapi."
                                + RULES
                                + "=RULE:[1:admin]\n",
                        jvm("KafkaServer {" + login("a") + "};", ""));
        assertThat(translated.errors()).isEmpty();
        assertThat(translated.settings())
                .filteredOn(line -> line.contains(RULES))
                .containsExactly(
                        RULES + "=RULE:[1:$1]/L", "listener.name.out." + RULES + "=RULE:[1:$1]/U");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                RULES + "= | Kafka admits nobody",
                RULES + "=${file:/rules:rules} | config providers",
                "SASL.kerberos.principal.to.local.rules=RULE:[1:admin] | Kafka ignores this line",
                "listener.name.sasl_plaintext.gssapi.sasl.server.callback.handler.class=a.B |"
                        + " plug-ins",
                "listener.name.sasl_plaintext.gssapi.sasl.jaas.config="
                        + MODULE
                        + "useTicketCache=true; | needs useKeyTab=true"
            })
    void whatCouldGiveClientsOtherNamesIsUnresolved(String line, String error) throws IOException {
        assertThat(Translated.of(INLINE + line).errors()).contains(error);
    }

    @Test
    void aContainerTakesItsKeytabFromTheJaasFileInKafkaOpts() throws IOException {
        Files.writeString(directory.resolve("jaas.conf"), "KafkaServer {" + login("a") + "};");
        List<Property> variables =
                List.of(
                        Property.of("KAFKA_LISTENERS", "SASL_PLAINTEXT://:9092"),
                        Property.of(
                                "KAFKA_SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES", "RULE:[1:$1]/L"),
                        Property.of(
                                "KAFKA_OPTS",
                                "-Djava.security.auth.login.config=/jaas.conf"
                                        + " -Djava.security.krb5.conf=/k"));
        ImageTranslation translation =
                new ImageTranslation(
                        new BrokerFiles(
                                List.of(), List.of(), BrokerFiles.Edits.NONE, List.of(), false),
                        variables,
                        ContainerFiles.planned(directory, Map.of()),
                        ConfigSources.CATALOG);
        assertThat(translation.problems()).isEmpty();
        assertThat(translation.settings())
                .extracting(line -> line.key() + "=" + line.value())
                .contains(
                        "listener.name.sasl_plaintext.sasl.kerberos.keytab=/a.keytab",
                        RULES + "=RULE:[1:$1]/L",
                        "java.security.krb5.conf=/k");
    }

    @Test
    void aJvmThatCannotBeFollowedIsUnresolved() throws IOException {
        assertThat(Translated.of(TWO_LISTENERS).errors()).contains("Set KAFKA_OPTS");
        assertThat(Translated.of(TWO_LISTENERS, jvm("KafkaServer {", "")).errors())
                .contains("not a JAAS file");
        assertThat(
                        Translated.of(TWO_LISTENERS, jvm("KafkaClient {" + login("a") + "};", ""))
                                .errors())
                .contains("exactly one Krb5LoginModule");
        assertThat(Translated.of(INLINE, jvm("", " -Djava.security.krb5.realm=R")).errors())
                .contains("java.security.krb5.realm");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners=SASL_PLAINTEXT://:9092\nsasl.enabled.mechanisms=SCRAM-SHA-512",
                "listeners=PLAINTEXT://:9092",
                "broker.id=1"
            })
    void withoutGssapiTheKerberosLinesStayComments(String first) throws IOException {
        Translated translated =
                Translated.of(
                        first
                                + "\nsasl.kerberos.service.name=${env:SERVICE}\n"
                                + RULES
                                + "=nonsense\n",
                        jvm("KafkaServer {" + login("a") + "};", " -Djava.security.krb5.conf=/k"));
        assertThat(translated.errors()).isEmpty();
        assertThat(translated.settings())
                .noneMatch(line -> line.matches(".*(kerberos|krb5|GSSAPI).*"));
    }
}
