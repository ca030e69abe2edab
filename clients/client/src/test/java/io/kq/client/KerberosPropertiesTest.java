package io.kq.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.kerberos.KerberosLogin;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KerberosPropertiesTest {

    private static final String JAAS = "sasl.jaas.config";
    private static final String SERVICE = "sasl.kerberos.service.name";
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule required ";
    private static final String KEYTAB = MODULE + "useKeyTab=true keyTab=\"/k\" principal=\"a@R\"";

    private static KerberosLogin login(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("bootstrap.servers", "localhost:9092");
        all.put("security.protocol", "SASL_PLAINTEXT");
        return ClientProperties.of(all).client().password().orElseThrow().kerberos().orElseThrow();
    }

    @Test
    void theSettingsOfKafkasClientsAndOfLibrdkafkaGiveALogin() {
        KerberosLogin keytab = KerberosLogin.ofKeytab("a@R", Path.of("/k"));
        assertThat(login(Map.of(JAAS, KEYTAB + ";", SERVICE, "kq")))
                .isEqualTo(keytab.withServiceName("kq"));
        assertThat(login(Map.of(JAAS, KEYTAB + " serviceName=kq;")))
                .isEqualTo(keytab.withServiceName("kq"));
        assertThat(login(Map.of("sasl.kerberos.keytab", "/k", "sasl.kerberos.principal", "a@R")))
                .isEqualTo(keytab);
        assertThat(login(Map.of("sasl.mechanisms", "GSSAPI")))
                .isEqualTo(KerberosLogin.ofTicketCache());
        assertThat(
                        login(
                                Map.of(
                                        JAAS,
                                        MODULE
                                                + "useTicketCache=true ticketCache=\"FILE:/c\""
                                                + " keyTab=\"/k\";")))
                .isEqualTo(
                        new KerberosLogin(
                                "kafka",
                                Optional.empty(),
                                Optional.empty(),
                                true,
                                Optional.of(Path.of("/c"))));
    }

    @Test
    void anIncompleteOrContradictoryLoginIsRejected() {
        assertThatThrownBy(() -> login(Map.of(JAAS, MODULE + "keyTab=\"/k\";")))
                .hasMessageContaining("needs a keytab or a ticket cache");
        assertThatThrownBy(() -> login(Map.of("sasl.kerberos.keytab", "/k")))
                .hasMessageContaining("needs a principal");
        assertThatThrownBy(() -> login(Map.of(JAAS, KEYTAB + " serviceName=a;", SERVICE, "b")))
                .hasMessageContaining("differs from serviceName");
        assertThatThrownBy(() -> login(Map.of(JAAS, KEYTAB + ";", "sasl.mechanism", "PLAIN")))
                .hasMessageContaining("not supported with sasl.mechanism=PLAIN");
    }

    @Test
    void withoutTlsATicketGoesOnlyToThisMachine() {
        ClientConfig config =
                ClientConfig.of("node.invalid:9092").withKerberos(KerberosLogin.ofTicketCache());
        assertThatThrownBy(() -> KqAdmin.open(config))
                .hasMessageContaining("Refusing to send the Kerberos ticket");
    }
}
