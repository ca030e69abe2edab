package io.kq.broker.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.SaslMechanism;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.health.FindingKind;
import io.kq.broker.listener.CertificateRules.Demand;
import io.kq.protocol.rpc.tls.TlsVersions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecuredListenersTest {

    private static final String NODE_TLS = "tls.cert=c tls.key=k tls.ca=a ";

    /** Settings are separated by spaces. {@code map=} and {@code b.} abbreviate the long names. */
    private static Settings settings(String text) {
        List<String> all = new ArrayList<>(List.of("named.listeners=B://localhost:1"));
        for (String setting : text.strip().split(" +", -1)) {
            all.add(
                    setting.replaceFirst("^map=", "listener.security.protocol.map=")
                            .replaceFirst("^b\\.", "listener.name.b."));
        }
        return ConfigSources.ofNode().read(Optional.empty(), Map.of(), all);
    }

    private static SecuredListeners listeners(String text) {
        return SecuredListeners.of(settings(text));
    }

    @Test
    void withoutAMapEveryListenerFollowsTheNodeWideSettings() {
        SecuredListeners listeners =
                listeners(NODE_TLS + "tls.client.auth=requested auth.password.enabled=true");
        assertThat(listeners.clients())
                .hasSize(2)
                .allSatisfy(one -> {
                    assertThat(one.tls().orElseThrow().certificate()).isEmpty();
                    assertThat(one.logins().certificates().nameClients()).isTrue();
                    assertThat(one.logins().certificates().hasNodeTrust()).isTrue();
                    assertThat(one.logins().sasl()).isEqualTo(SaslRules.carrying(true, false));
                });
        assertThat(listeners.needingUsers()).isEmpty();
    }

    @Test
    void aListenersOwnSettingsOverrideTheSharedOnes() {
        SecuredListeners listeners =
                listeners(
                        "map=client:SASL_SSL,B:sasl_ssl sasl.enabled.mechanisms=PLAIN"
                            + " ssl.keystore.location=/shared.p12 connections.max.reauth.ms=1h"
                            + " b.sasl.enabled.mechanisms=SCRAM-SHA-512 b.tls.listener.cert=/b.pem"
                            + " b.tls.listener.key=/b.key b.connections.max.reauth.ms=0"
                            + " b.ssl.enabled.protocols=TLSv1.2,TLSv1.3");
        ListenerSecurity shared = listeners.client("CLIENT");
        ListenerSecurity own = listeners.client("B");

        assertThat(shared.logins().sasl().mechanisms()).containsExactly(SaslMechanism.PLAIN);
        assertThat(own.logins().sasl().mechanisms()).containsExactly(SaslMechanism.SCRAM_SHA_512);
        assertThat(shared.logins().lifetime()).isEqualTo(Duration.ofHours(1));
        assertThat(own.logins().lifetime()).isZero();
        assertThat(shared.tls().orElseThrow().versions()).isEqualTo(TlsVersions.TLS_1_3);
        assertThat(own.tls().orElseThrow().versions()).isEqualTo(TlsVersions.TLS_1_2_AND_1_3);
        assertThat(own.tls().orElseThrow().certificate().orElseThrow().files().key())
                .hasToString("/b.key");
        assertThat(listeners.needingUsers()).containsExactly("CLIENT", "B");
    }

    @Test
    void theSharedClientAuthSkipsSaslListenersButTheNodeWideOneDoesNot() {
        String both = NODE_TLS + "map=CLIENT:SSL,B:SASL_SSL sasl.enabled.mechanisms=PLAIN ";
        assertThat(demands(both + "ssl.client.auth=required"))
                .containsExactly(Demand.REQUIRED, Demand.NONE);
        assertThat(demands(both + "b.ssl.client.auth=required"))
                .containsExactly(Demand.NONE, Demand.REQUIRED);
        assertThat(demands(both + "tls.client.auth=required"))
                .containsExactly(Demand.REQUIRED, Demand.REQUIRED);
    }

    private static List<Demand> demands(String text) {
        return listeners(text).clients().stream()
                .map(one -> one.logins().certificates().demand())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "map=CLIENT:PLAINTEXT,B:SSL | true | true",
                "map=CLIENT:PLAINTEXT,B:SSL b.ssl.client.auth=required | false | false",
                "map=CLIENT:PLAINTEXT,B:SASL_SSL sasl.enabled.mechanisms=PLAIN | false | false",
                "map=CLIENT:SSL,B:SSL,SCHEMA_REGISTRY:SASL_SSL sasl.enabled.mechanisms=PLAIN"
                        + " | false | false",
                "map=CLIENT:SSL,B:SASL_SSL,ADMIN_HTTP:PLAINTEXT sasl.enabled.mechanisms=PLAIN"
                        + " | true | false",
            })
    void theHttpPortsAreOpenOnlyIfAllListenersAreOrTheMapSaysSo(
            String text, boolean adminIsOpen, boolean registryIsOpen) {
        SecuredListeners listeners =
                listeners(NODE_TLS + "schema.registry.listener=localhost:2 " + text);
        assertThat(listeners.admin().logins().admitsAnonymous()).isEqualTo(adminIsOpen);
        assertThat(listeners.registry().orElseThrow().logins().admitsAnonymous())
                .isEqualTo(registryIsOpen);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "map=CLIENT:PLAINTEXT,B:TLS | unknown protocol 'TLS'",
                "map=CLIENT:PLAINTEXT,B | write EXTERNAL:SASL_SSL",
                "map=B:PLAINTEXT,b:SSL | lists B twice",
                "map=CLIENT:PLAINTEXT | lacks the listener B",
                "map=CLIENT:PLAINTEXT,B:PLAINTEXT,C:SSL | has C, which is not a listener",
                "map=CLIENT:PLAINTEXT,B:SSL | set listener.name.b.ssl.keystore.location",
                "map=CLIENT:PLAINTEXT,B:SASL_PLAINTEXT | listener.name.b.sasl.enabled.mechanisms",
                "map=CLIENT:PLAINTEXT,B:PLAINTEXT,ADMIN_HTTP:SSL | admin.listener has TLS exactly",
                "map=CLIENT:PLAINTEXT,B:SASL_PLAINTEXT sasl.enabled.mechanisms=NTLM | 'NTLM'",
                "map=CLIENT:PLAINTEXT,B:SASL_PLAINTEXT sasl.enabled.mechanisms=OAUTHBEARER"
                        + " | auth.jwks.url",
                "map=CLIENT:PLAINTEXT,B:SSL ssl.keystore.location=s ssl.client.auth=required"
                        + " | listener.name.b.ssl.truststore.location",
                "map=CLIENT:PLAINTEXT,B:SSL ssl.keystore.location=s tls.listener.cert=c"
                        + " tls.listener.key=k | are both set",
                "map=CLIENT:PLAINTEXT,B:SSL b.ssl.keystore.key=k | must be set together",
                "map=CLIENT:PLAINTEXT,B:SASL_SSL ssl.keystore.location=s auth.password.enabled=true"
                        + " ssl.client.auth=required | no SSL listener",
                "map=CLIENT:PLAINTEXT,B:PLAINTEXT tls.client.auth=required | no client listener",
                "tls.client.auth=required ssl.client.auth=none | differ",
                "ssl.keystore.location=s | ssl.keystore.location is set, but no client listener",
                "sasl.enabled.mechanisms=PLAIN | there is no SASL listener",
                "b.sasl.enabled.mechanisms=PLAIN | B is not a SASL listener",
                "b.ssl.client.auth=required | listener.name.b.ssl.client.auth is set, but B has no",
                "listener.name.c.ssl.client.auth=required | has no listener C",
                "listener.name.B.ssl.client.auth=none | mean listener.name.b.ssl.client.auth",
                "b.super.users=User:a | unknown setting",
                "ssl.cipher.suites=TLS_RSA_WITH_AES_128_CBC_SHA | the supported ones are",
                "ssl.cipher.suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 | a suite of TLSv1.3",
                "default.listener.name=b | is in named.listeners too",
                "default.listener.name=node | reserved name",
            })
    void aMistakeIsNamed(String text, String message) {
        assertThatThrownBy(() -> listeners(text))
                .isInstanceOfSatisfying(
                        StartRefusedException.class,
                        refusal -> assertThat(refusal.forPeople()).contains(message));
    }

    @Test
    void aVariableSetsASecretOfOneListenerWhichIsNeverShown() {
        List<String> warnings = new ArrayList<>();
        Settings settings =
                ConfigSources.ofNode()
                        .resolve(
                                List.of(),
                                Map.of(
                                        "KQ_CONF_LISTENER_NAME_SASL_SSL_SSL_KEYSTORE_PASSWORD",
                                        "'hunter2'"),
                                List.of(
                                        "default.listener.name=SASL_SSL",
                                        "listener.security.protocol.map=SASL_SSL:SSL",
                                        "ssl.keystore.location=s",
                                        "ssl.key.password=hunter2"),
                                warnings::add);
        SecuredListeners listeners = SecuredListeners.of(settings);

        assertThat(listeners.client("SASL_SSL").tls().orElseThrow().secrets().keyStorePassword())
                .isEqualTo("'hunter2'");
        assertThat(warnings).hasSize(1);
        assertThat(List.of(warnings, settings.all(), listeners).toString())
                .contains("[hidden]")
                .doesNotContain("hunter2");
    }

    private static List<LoginRules> httpLogins(String text) {
        SecuredListeners listeners =
                listeners(NODE_TLS + "schema.registry.listener=localhost:2 " + text);
        return List.of(listeners.admin().logins(), listeners.registry().orElseThrow().logins());
    }

    @Test
    void aPasswordThatNeedsACertificateIsNotEnoughOnTheHttpPorts() {
        String both = " b.sasl.enabled.mechanisms=SCRAM-SHA-512 b.ssl.client.auth=required";
        assertThat(httpLogins("map=CLIENT:PLAINTEXT,B:SASL_SSL" + both))
                .allMatch(one -> one.sasl().acceptsPasswords() && one.certificates().areRequired());
        assertThat(
                        httpLogins(
                                "map=CLIENT:SASL_SSL,B:SASL_SSL auth.jwks.file=keys"
                                        + " sasl.enabled.mechanisms=OAUTHBEARER"
                                        + both))
                .allMatch(one -> one.sasl().acceptsTokens() && !one.sasl().acceptsPasswords())
                .noneMatch(one -> one.certificates().areRequired());
    }

    @Test
    void theAdminPortFollowsTheSharedClientAuth() {
        String open = NODE_TLS + "admin.listener=0.0.0.0:3 map=CLIENT:SSL,B:SSL";
        assertThat(listeners(open + " ssl.client.auth=requested").admin().logins().certificates())
                .matches(CertificateRules::nameClients);
        assertThat(listeners(open + ",ADMIN_HTTP:SSL ssl.client.auth=required").admin().logins())
                .matches(logins -> !logins.admitsAnonymous());
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.truststore.location=shared, true",
        "b.ssl.truststore.location=own ssl.truststore.location=other, false",
        "b.ssl.principal.mapping.rules=DEFAULT, false"
    })
    void theRegistryNamesCertificatesOnlyAsAClientListenerDoes(String text, boolean names) {
        LoginRules registry =
                httpLogins("map=CLIENT:PLAINTEXT,B:SSL b.ssl.client.auth=required " + text).get(1);
        assertThat(registry.certificates().nameClients()).isEqualTo(names);
        assertThat(registry.admitsAnonymous()).isFalse();
    }

    @Test
    void aChainThatIncludesItsKeyIsNeverShown() {
        Settings settings =
                settings("b.ssl.keystore.key=hunter2 b.ssl.keystore.certificate.chain=hunter2");
        assertThat(settings.all().toString()).contains("[hidden]").doesNotContain("hunter2");
    }

    @Test
    void missingUsersDoNotHoldUpTheRollingRestartThatAddsThem() {
        assertThat(FindingKind.NO_USERS.severity()).isEqualTo(FindingKind.Severity.NOTE);
    }
}
