package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.access.AccessConfig;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka's file denies stays denied, or the translation names the line and does not start. */
class SecurityTranslationTest {

    /** Four lines. */
    private static final String SASL =
            """
            listeners=IN://127.0.0.1:9092,OUT://127.0.0.1:9095,CONTROLLER://127.0.0.1:9093
            listener.security.protocol.map=IN:PLAINTEXT,OUT:SASL_SSL,CONTROLLER:PLAINTEXT
            sasl.enabled.mechanisms=SCRAM-SHA-512
            ssl.keystore.location=broker.jks
            """;

    private static final String TWO_SASL = SASL.replace("IN:PLAINTEXT", "IN:SASL_PLAINTEXT");

    /** Nine lines. */
    private static final String OAUTH =
            SASL
                    + """
                    listener.name.out.sasl.enabled.mechanisms=OAUTHBEARER
                    listener.name.out.oauthbearer.sasl.server.callback.handler.class=\
                    org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
                    sasl.oauthbearer.jwks.endpoint.url=https://idp.example.org/keys
                    sasl.oauthbearer.expected.issuer=idp
                    sasl.oauthbearer.expected.audience=kafka
                    """;

    private static List<String> accepted(String text) throws IOException {
        Translated translated = Translated.of(text);
        assertThat(translated.errors()).isEmpty();
        var _ = AccessConfig.of(translated.resolve());
        return translated.settings();
    }

    private static void assertUnresolved(String text, int line, String reason) throws IOException {
        Translated translated = Translated.of(text);
        assertThat(translated.errors())
                .contains("[UNRESOLVED_CONFIG]", "f line " + line + ": ", reason);
        assertThat(translated.text() + translated.errors()).doesNotContain("${", "hunter2");
        assertThatThrownBy(translated::resolve)
                .isInstanceOfSatisfying(
                        StartRefusedException.class,
                        e -> assertThat(e.forPeople()).contains("[UNRESOLVED_CONFIG]", reason));
    }

    @Test
    void certificatesKeepTheirWholeSubjectAndNodesNeedTheirOwn() throws IOException {
        assertThat(
                        accepted(
                                """
                                listeners=SSL://127.0.0.1:9092
                                ssl.client.auth=required
                                authorizer.class.name=kafka.security.authorizer.AclAuthorizer
                                super.users=User:CN=admin,O=Example; Group:ops;User:*
                                """))
                .contains(
                        "auth.certificate.name=dn",
                        "listener.security.protocol.map=SSL:SSL",
                        "ssl.client.auth=required",
                        "tls.cert=/etc/kq/node.pem",
                        "authorization.enabled=true",
                        "super.users=User:CN=admin,O=Example");
    }

    @Test
    void cipherSuitesStayRestrictedToTheListedCiphers() throws IOException {
        String own = "listener.name.out.ssl.cipher.suites=TLS_AES_256_GCM_SHA384";
        assertThat(accepted(SASL + own)).contains(own);
        String ecdhe = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
        assertThat(accepted(SASL + "ssl.cipher.suites=TLS_RSA_WITH_AES_128_CBC_SHA," + ecdhe))
                .contains("ssl.cipher.suites=TLS_AES_256_GCM_SHA384," + ecdhe);
    }

    @Test
    void connectionLimitsKeepTheirNames() throws IOException {
        List<String> limits =
                List.of(
                        "max.connections.per.ip=0",
                        "max.connections.per.ip.overrides=10.0.0.1:5, [::1]:7",
                        "max.connection.creation.rate=100",
                        "listener.name.out.max.connection.creation.rate=5");
        String ofController = "\nlistener.name.controller.max.connection.creation.rate=1";

        assertThat(accepted(SASL + String.join("\n", limits) + ofController))
                .containsAll(limits)
                .doesNotContain(ofController.strip());
        assertThat(
                        accepted(
                                """
                                listeners=CLIENT://127.0.0.1:9092
                                listener.security.protocol.map=CLIENT:PLAINTEXT
                                listener.name.client.max.connection.creation.rate=5
                                """))
                .contains("listener.name.kafka_client.max.connection.creation.rate=5");
        String plain = "listener.name.plaintext.max.connection.creation.rate=5";
        assertThat(accepted("listeners=PLAINTEXT://127.0.0.1:9092\n" + plain)).contains(plain);
        assertThatThrownBy(() -> accepted(SASL + limits.get(0)))
                .hasMessageContaining("rejects every client");
    }

    @Test
    void secretsAreNamedButNotCopied() throws IOException {
        String text =
                SASL
                        + """
                        listener.name.out.ssl.keystore.password=hunter2 # x
                        ssl.key.password=${env:hunter2}
                        ssl.keystore.certificate.chain=key hunter2 and its chain
                        listener.name.out.scram-sha-512.sasl.jaas.config=M required password="hunter2";
                        """;
        assertThat(accepted(text)).doesNotContain("auth.bootstrap.users.file=/etc/kq/users");
        assertThat(Translated.of(text).text())
                .doesNotContain("hunter2")
                .contains(
                        "KQ_CONF_LISTENER_NAME_OUT_SSL_KEYSTORE_PASSWORD", "KQ_CONF_SSL_KEY_PASS");
    }

    @Test
    void clusterThatNeedsPasswordsGetsAFileForItsFirstUser() throws IOException {
        assertThat(accepted(TWO_SASL)).contains("auth.bootstrap.users.file=/etc/kq/users");
    }

    @Test
    void plainUsersMoveOnlyIfTheyAreTheOnlyUsers() throws IOException {
        String jaas =
                ".plain.sasl.jaas.config=M required user_a=\"x user_hunter2=y\" /* user_old=\"z\""
                        + " */ user_b=hunter2;\n";
        String plain = TWO_SASL.replace("SCRAM-SHA-512", "PLAIN") + "listener.name.in" + jaas;
        assertThat(Translated.of(plain + "listener.name.out" + jaas))
                .satisfies(
                        same -> assertThat(same.errors()).isEmpty(),
                        same -> assertThat(same.text()).contains("NAME=PASSWORD of a, b into"));

        assertUnresolved(plain, 5, "the same users");
        assertUnresolved(plain + "listener.name.out" + jaas.replace("_b", "_c"), 6, "same users");
        assertUnresolved(SASL.replace("512", "512,PLAIN"), 3, "also admits the SCRAM users");
    }

    @Test
    void kerberosOnOneListenerNeverOpensAnother() throws IOException {
        String text = TWO_SASL + "listener.name.in.sasl.enabled.mechanisms=GSSAPI\n";
        assertUnresolved(text, 5, "IN uses GSSAPI");
        assertThat(Translated.of(text).settings())
                .contains("listener.security.protocol.map=IN:SASL_PLAINTEXT,OUT:SASL_SSL");
        assertUnresolved("listeners=SASL_PLAINTEXT://:9092", 1, "uses GSSAPI");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    authorizer.class.name=com.example.Ldap | no plug-ins
                    principal.builder.class=com.example.Groups | no plug-ins
                    listener.name.out.principal.builder.class=com.example.Groups | no plug-ins
                    listener.name.out.scram-sha-512.sasl.server.callback.handler.class=X | plug-ins
                    create.topic.policy.class.name=com.example.Names | no plug-ins
                    ssl.trustmanager.algorithm=spiffe | another implementation
                    delegation.token.secret.key=hunter2 | no delegation tokens
                    ssl.cipher.suites=TLS_RSA_WITH_AES_256_CBC_SHA | cipher suites
                    ssl.enabled.protocols=TLSv1.1 | neither
                    listener.name.out.ssl.keystore.location= | it is empty
                    listener.name.out.max.connections=5 | one limit for all listeners
                    connection.failed.authentication.delay.ms=5000 | stricter
                    super.users=User:a,User:b | one name
                    super.users=User:José | Kafka reads another value
                    super.users=${env:ADMINS} | config providers
                    listener.name.out.ssl.client.auth=required # mTLS | comment
                    listener.name.OUT.sasl.enabled.mechanisms=SCRAM-SHA-256 | Kafka ignores
                    Allow.Everyone.If.No.Acl.Found=true | Kafka ignores
                    listener.name.out.super.users=User:a | may restrict
                    authorizer.clas.name=x | may restrict
                    confluent.authorizer.access.rule.providers=ZK_ACL | may restrict
                    ldap.password=hunter2 | may restrict
                    ssl.crl.location=revoked.pem | may restrict
                    """)
    void restrictionThatANodeCannotEnforceStopsIt(String line, String reason) throws IOException {
        assertUnresolved(SASL + line, 5, reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "principal.builder.class="
                    + "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
                "ssl.trustmanager.algorithm=PKIX",
                "ssl.endpoint.identification.algorithm=",
                "ssl.cipher.suites=",
                "ssl.client.auth=required",
                "listener.name.controller.ssl.cipher.suites=TLS_AES_256_GCM_SHA384",
                "listener.name.out.num.network.threads=8",
                "sasl.kerberos.service.name=kafka",
                "zookeeper.set.acl=true",
                "max.connections=2147483647",
                "config.providers.env.class=org.example.Provider"
            })
    void lineThatRestrictsNoClientBecomesAComment(String line) throws IOException {
        assertThat(accepted(SASL + line)).isEqualTo(accepted(SASL));
    }

    @Test
    void listenersThatCannotBeReadAreUnresolved() throws IOException {
        assertUnresolved("listeners=${env:LISTENERS}\nbroker.id=1", 1, "config providers");
        assertUnresolved("listeners=A://:1,A://:2", 1, "distinct names");
        assertUnresolved("listeners=APPS://:9092", 1, "APPS is unknown");
        assertUnresolved(SASL.replace("OUT:SASL_SSL", "OUT:SASL"), 2, "is unknown");
        assertUnresolved("broker.id=1\nssl.client.auth=required", 2, "does not set listeners");
        assertUnresolved(
                "broker.id=1\nlistener.security.protocol.map=PLAINTEXT:SSL",
                2,
                "not set listeners");
    }

    @Test
    void lineThatOnlyKafkaSeesIsUnresolved() throws IOException {
        assertThat(Translated.of(SASL + "log.dirs=/a\\ \n  authorizer.class.name=x").errors())
                .contains("authorizer.class.name: Kafka reads this setting");
    }

    @Test
    void securedControllerGetsNoOpenClientListener() throws IOException {
        assertUnresolved(
                """
                listeners=CONTROLLER://:9093
                listener.security.protocol.map=CONTROLLER:SSL
                """,
                1,
                "Copy a broker's listeners");
    }

    @Test
    void bindAddressOfAnOldBrokerIsKept() throws IOException {
        assertThat(accepted("host.name=10.0.0.1\nport=9000\nadvertised.listeners=PLAINTEXT://a:1"))
                .contains("listeners=10.0.0.1:9000");
    }

    @Test
    void tokenRulesAreKeptOrUnresolved() throws IOException {
        assertThat(accepted(OAUTH))
                .contains(
                        "auth.jwks.url=https://idp.example.org/keys",
                        "auth.jwt.issuer=idp",
                        "auth.jwt.audience=kafka");
        assertUnresolved(OAUTH.replace("=kafka\n", "=a,b\n"), 9, "one audience");
        assertUnresolved(OAUTH.replace("expected.issuer=idp", "scope=x"), 5, "expected.issuer");
        assertUnresolved(OAUTH.replace("out.oauthbearer.", "in.oauthbearer."), 5, "unsigned");
        assertUnresolved(OAUTH.replace("org.apache.kafka", "io.strimzi"), 6, "no plug-ins");
        assertUnresolved(OAUTH + "sasl.oauthbearer.clock.skew.seconds=0", 10, "stricter");
        assertUnresolved(
                OAUTH.replace("IN:PLAINTEXT", "IN:SASL_SSL").replace("SCRAM-SHA-512", "OAUTHBEARER")
                        + "listener.name.out.sasl.oauthbearer.expected.issuer=partners",
                10,
                "another value");
    }

    @Test
    void strayKafkaKeyLeavesANodesOwnSecurityAsItIs() throws IOException {
        String own =
                """
                listeners=127.0.0.1:9092
                listener.security.protocol.map=CLIENT:SASL_PLAINTEXT
                listener.name.client.sasl.enabled.mechanisms=PLAIN
                auth.bootstrap.users=admin=hunter2
                """;
        assertThat(Translated.of(own).lines()).isEmpty();
        assertThat(accepted(own + "broker.id=1"))
                .containsExactlyElementsOf(
                        own.replace("auth.bootstrap.users=admin=hunter2", "node.id=1")
                                .lines()
                                .toList());
        assertUnresolved(own + "authorizer.class.name=\nauthorization.enabled=true", 6, "another");
    }
}
