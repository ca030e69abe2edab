package io.kq.broker.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.KerberosName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KerberosRulesTest {

    private static final String SASL = "listener.security.protocol.map=CLIENT:SASL_PLAINTEXT ";
    private static final String GSSAPI =
            SASL + "sasl.enabled.mechanisms=GSSAPI sasl.kerberos.keytab=k ";

    private static SecuredListeners listeners(String settings) {
        return SecuredListeners.of(
                ConfigSources.ofNode()
                        .read(Optional.empty(), Map.of(), List.of(settings.strip().split(" "))));
    }

    private static List<String> usedKeys(ListenerSecurity listener) {
        KerberosRules rules = listener.logins().sasl().kerberos().orElseThrow();
        return Stream.of("kafka/a@R", "kafka/b@R", "kafka/a@S", "HTTP/a@R", "HTTP/a@S", "host/a@R")
                .filter(owner -> rules.usesKeyOf(KerberosName.parse(owner).orElseThrow(), "R"))
                .toList();
    }

    @Test
    void aListenerUsesOnlyTheKeysOfItsServiceOrPrincipal() {
        assertThat(usedKeys(listeners(GSSAPI).clients().get(0)))
                .containsExactly("kafka/a@R", "kafka/b@R", "kafka/a@S");
        SecuredListeners narrowed = listeners(GSSAPI + "sasl.kerberos.principal=kafka/a");
        assertThat(usedKeys(narrowed.clients().get(0))).containsExactly("kafka/a@R");
        assertThat(usedKeys(narrowed.admin())).containsExactly("HTTP/a@R");
    }

    @Test
    void theHttpPortsFollowTheListenersRulesAndAdmitNobodyAnonymously() {
        SecuredListeners listeners =
                listeners(
                        GSSAPI
                                + "schema.registry.listener=127.0.0.1:8081"
                                + " listener.name.client.sasl.kerberos.principal.to.local.rules=RULE:[1:$1]/U");
        for (ListenerSecurity port :
                List.of(listeners.admin(), listeners.registry().orElseThrow())) {
            assertThat(port.logins().admitsAnonymous()).isFalse();
            assertThat(usedKeys(port)).containsExactly("HTTP/a@R", "HTTP/a@S");
            assertThat(port.logins().sasl().kerberos().orElseThrow().names().nameOf("a@R", "R"))
                    .contains("A");
        }
        assertThat(listeners.needingUsers()).isEmpty();
    }

    @Test
    void gssapiIsOfferedOnlyWhereItIsEnabled() {
        assertThat(listeners(SASL + "auth.password.enabled=true").all())
                .noneMatch(one -> one.logins().sasl().acceptsTickets());
        assertThatThrownBy(
                        () -> listeners(SASL + "auth.password.enabled=true sasl.kerberos.keytab=k"))
                .hasMessageContaining("no listener offers GSSAPI");
        assertThatThrownBy(() -> listeners(SASL + "sasl.enabled.mechanisms=GSSAPI"))
                .hasMessageContaining("has no keytab");
    }
}
