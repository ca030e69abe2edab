package io.kq.system.migration;

import static io.kq.system.migration.Negotiate.withHost;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.grpc.StatusRuntimeException;
import io.kq.protocol.kerberos.KerberosTokens;
import io.kq.runtime.FreePorts;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Kdc;
import io.kq.system.harness.NodeProcess;
import io.kq.system.migration.GssapiConnection.Exchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import javax.security.auth.Subject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node without TLS accepts each Kerberos token once, in every protocol. It is a process, because
 * the JDK's own replay cache lasts as long as its JVM.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KerberosReplayIT {

    /** It shares the keys of localhost, as the names of one Active Directory account do. */
    private static final String ALIAS = "aliashost";

    private static final int KEYTAB_HEADER_BYTES = 2;

    private final int httpPort = FreePorts.next();

    private Kdc kdc;
    private Cluster cluster;
    private NodeProcess node;
    private Subject alice;
    private int port;

    /** All that a client sends to log in once with each protocol. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Logins(byte[] grpc, byte[] http, byte[] saslTicket, byte[] saslFinal) {}

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        kdc = new Kdc(directory);
        Path keytab = directory.resolve("node.keytab");
        kdc.create(keytab, "kafka/localhost", "HTTP/localhost");
        byte[] alias = withHost(Files.readAllBytes(keytab), ALIAS);
        Files.write(keytab, Arrays.copyOfRange(alias, KEYTAB_HEADER_BYTES, alias.length), APPEND);
        kdc.create(directory.resolve("alice.keytab"), "alice");
        alice = kdc.logIn(directory.resolve("alice.keytab"), "alice");

        cluster =
                Cluster.prepare(directory, 1, kdc.nodeSettings("SASL_PLAINTEXT", "GSSAPI", keytab));
        node = cluster.node(0);
        node.set("admin.listener", "127.0.0.1:" + httpPort);
        port = Integer.parseInt(node.address().replaceFirst(".*:", ""));
        cluster.startDeadNodes();
    }

    @AfterAll
    void stop() {
        kdc.close();
        cluster.close();
    }

    @Test
    void aUsedTokenIsRefusedUnderAnotherNameWithTheSameKey() throws Exception {
        assertRefused(logIn(token -> token), token -> withHost(token, ALIAS));
        assertRefused(logIn(token -> withHost(token, ALIAS)), token -> token);
    }

    @Test
    void aUsedTokenIsRefusedAfterAKillAndANewOneIsAccepted() throws Exception {
        Logins before = logIn(token -> token);
        node.kill();
        cluster.startDeadNodes();

        assertRefused(before, token -> token);
        assertRefused(logIn(token -> token), token -> token);
    }

    /** Asserts that each login succeeds, and returns its tokens as they were created. */
    private Logins logIn(UnaryOperator<byte[]> change) throws Exception {
        byte[] grpc = Negotiate.token(alice, "kafka", KerberosTokens.KERBEROS, true);
        assertThat(overGrpc(change.apply(grpc))).isEqualTo("OK");
        byte[] http = Negotiate.token(alice, "HTTP", KerberosTokens.SPNEGO, false);
        assertThat(overHttp(change.apply(http))).startsWith("HTTP/1.1 200");
        Exchange sasl = Exchange.of(alice, "kafka", null);
        try (GssapiConnection connection = new GssapiConnection(port, 1)) {
            var challenge = connection.authenticate(change.apply(sasl.ticket())).orElseThrow();
            byte[] last = sasl.client().evaluateChallenge(challenge.authBytes());
            assertThat(connection.authenticate(last).orElseThrow().errorCode()).isZero();
            assertThat(connection.topics()).isPresent();
            return new Logins(grpc, http, sasl.ticket(), last);
        }
    }

    private void assertRefused(Logins used, UnaryOperator<byte[]> change) {
        assertAll(
                () -> assertThat(overGrpc(change.apply(used.grpc()))).contains("replay"),
                () -> assertThat(overHttp(change.apply(used.http()))).contains(" 401", "replay"),
                () ->
                        assertThat(isServedAfter(change.apply(used.saslTicket()), used.saslFinal()))
                                .as("served after a repeated SASL exchange")
                                .isFalse());
    }

    private String overGrpc(byte[] token) {
        try {
            return Negotiate.callOverGrpc(port, Negotiate.header(token)) ? "OK" : "";
        } catch (StatusRuntimeException refused) {
            return refused.getStatus().toString();
        }
    }

    private String overHttp(byte[] token) {
        return kdc.shell()
                .run(
                        "curl -si --noproxy '*' -H 'Authorization: %s' http://127.0.0.1:%d/api/v1/topics"
                                .formatted(Negotiate.header(token), httpPort))
                .out();
    }

    /** The last message is wrapped with the session key, but depends on nothing from the node. */
    private boolean isServedAfter(byte[] ticket, byte[] last) throws IOException {
        try (GssapiConnection connection = new GssapiConnection(port, 1)) {
            return connection.authenticate(ticket).isPresent()
                    && connection.authenticate(last).isPresent()
                    && connection.topics().isPresent();
        }
    }
}
