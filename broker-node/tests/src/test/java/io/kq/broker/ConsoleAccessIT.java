package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.gson.JsonParser;
import com.google.protobuf.util.JsonFormat;
import io.kq.broker.access.AuditLog;
import io.kq.protocol.rpc.ScramCodec;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.FreePorts;
import io.kq.v1.AlterScramCredentialsRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The console of a node that requires client certificates, accepts passwords and applies ACLs. */
class ConsoleAccessIT {

    private static final Path PEM = Path.of("../../protocol/src/test/resources/pem");
    private static final int PORT = FreePorts.next();

    private static InJvmNode node;
    private static SSLContext certified;
    private static SSLContext anonymous;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
        Path ca = PEM.resolve("ca.pem");
        TlsFiles.Own own =
                new TlsFiles.Own(PEM.resolve("ec-client-only.pem"), PEM.resolve("ec-sec1.key"));
        certified = TlsCredentials.ofClient(new TlsFiles(ca, Optional.of(own))).forHttp();
        anonymous = TlsCredentials.ofClient(new TlsFiles(ca, Optional.empty())).toHttp();
        node =
                InJvmNode.start(
                        directory,
                        "admin.listener=0.0.0.0:" + PORT,
                        "coordination.shards=1",
                        "tls.ca=" + ca,
                        "tls.cert=" + PEM.resolve("rsa.pem"),
                        "tls.key=" + PEM.resolve("rsa-pkcs1.key"),
                        "tls.client.auth=required",
                        "auth.password.enabled=true",
                        "authorization.enabled=true",
                        "super.users=User:kq test");
        eventually("it is ready", () -> send(certified, "GET /readyz", "", "").startsWith("200"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** The response from its status on. */
    private static String send(SSLContext tls, String request, String authorization, String json) {
        try (Socket socket = tls.getSocketFactory().createSocket("localhost", PORT)) {
            socket.setSoTimeout(60_000);
            String head =
                    request
                            + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                            + (authorization.isEmpty()
                                    ? ""
                                    : "Authorization: " + authorization + "\r\n")
                            + "Content-Type: application/json\r\nContent-Length: "
                            + json.length();
            socket.getOutputStream().write((head + "\r\n\r\n" + json).getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .substring("HTTP/1.1 ".length());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String basic(String user, String password) {
        return "Basic "
                + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    /** As the super user, whom the certificate names. */
    private static void setPassword(String user, String password) throws IOException {
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
        ScramCredential credential = ScramCredential.ofPassword(mechanism, password, 4096);
        String json =
                JsonFormat.printer()
                        .print(
                                AlterScramCredentialsRequest.newBuilder()
                                        .setUser(user)
                                        .addChanges(
                                                ScramCodec.toProto(
                                                        mechanism, Optional.of(credential))));
        assertThat(send(certified, "POST /api/v1/users", "", json)).startsWith("200");
    }

    private static String signIn(String user, String password) {
        String response = send(certified, "POST /api/v1/session", basic(user, password), "");
        assertThat(response).startsWith("200");
        return JsonParser.parseString(response.substring(response.indexOf("\r\n\r\n")))
                .getAsJsonObject()
                .get("authorization")
                .getAsString();
    }

    @Test
    void aCertificateNamesTheCaller() {
        assertThat(send(certified, "GET /api/v1/console", "", "")).contains("kq test");
        assertThat(send(certified, "GET /api/v1/acls", "", "")).startsWith("200");
    }

    @Test
    void signingOutRevokesACopyOfTheSession() throws IOException {
        setPassword("erin", "secret");
        String session = signIn("erin", "secret");
        assertThat(send(certified, "GET /api/v1/cluster", session, "")).startsWith("200");
        assertThat(send(certified, "POST /api/v1/session/delete", session, "")).startsWith("200");
        assertThat(send(certified, "GET /api/v1/cluster", session, ""))
                .startsWith("401")
                .contains("signed out");
    }

    @Test
    void aPasswordDoesNotReplaceARequiredCertificate() throws IOException {
        setPassword("carol", "secret");
        for (String authorization :
                List.of("", basic("carol", "secret"), signIn("carol", "secret"))) {
            for (String request :
                    List.of(
                            "GET /api/v1/cluster",
                            "GET /api/v1/watch?call=cluster",
                            "POST /api/v1/topics")) {
                assertThat(send(anonymous, request, authorization, ""))
                        .startsWith("403")
                        .contains("certificate is required");
            }
        }
        assertThat(send(anonymous, "POST /api/v1/session", basic("carol", "secret"), ""))
                .startsWith("403");
        for (String open : List.of("/", "/api/v1/console", "/livez")) {
            assertThat(send(anonymous, "GET " + open, "", "")).startsWith("200");
        }
    }

    /** Both certificates have the super user's name. Later connections resume the session. */
    @Test
    void anUntrustedCertificateCountsAsNone() throws IOException, GeneralSecurityException {
        for (TlsFiles.Own own :
                List.of(
                        new TlsFiles.Own(PEM.resolve("public.pem"), PEM.resolve("public.pem")),
                        new TlsFiles.Own(
                                PEM.resolve("ec-server-only.pem"), PEM.resolve("ec-sec1.key")))) {
            SSLContext untrusted =
                    TlsCredentials.ofClient(new TlsFiles(PEM.resolve("ca.pem"), Optional.of(own)))
                            .forHttp();
            for (int round = 0; round < 2; round++) {
                assertThat(send(untrusted, "GET /api/v1/acls", "", ""))
                        .startsWith("403")
                        .contains("certificate is required");
                assertThat(send(untrusted, "GET /subjects", "", "")).startsWith("401");
                assertThat(send(untrusted, "GET /api/v1/console", "", ""))
                        .doesNotContain("kq test");
                assertThat(send(untrusted, "GET /metrics", "", "")).startsWith("200");
            }
        }
    }

    @Test
    void producedRecordsAreAuditedWithoutTheirContent() {
        assertThat(send(certified, "POST /api/v1/topics", "", "{\"name\":\"notes\"}"))
                .startsWith("200");
        String records =
                "{'records':[{'key':'c2VjcmV0','value':'c2VjcmV0'},{'key':'c2VjcmV0'}]}"
                        .replace('\'', '"');
        List<String> entries = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender =
                new AppenderBase<>() {
                    @Override
                    protected void append(ILoggingEvent event) {
                        entries.add(event.getFormattedMessage().replace('"', '\''));
                    }
                };
        appender.start();
        Logger audit = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER);
        audit.setLevel(Level.INFO);
        audit.addAppender(appender);
        try {
            eventually(
                    "they are written",
                    () -> {
                        String response =
                                send(
                                        certified,
                                        "POST /api/v1/topics/notes/records?partition=0",
                                        "",
                                        records);
                        return response.startsWith("200") && !response.contains("\"error\"");
                    });
        } finally {
            audit.detachAppender(appender);
            audit.setLevel(null);
        }

        assertThat(entries)
                .filteredOn(entry -> entry.contains("'result':'OK'"))
                .singleElement()
                .asString()
                .contains(
                        "'event':'change','principal':'User:kq test'",
                        "'client':'kq-console'",
                        "'operation':'WRITE','resources':['topic:notes']",
                        "'detail':'partition=0 records=2 tombstones=1 offset=")
                .doesNotContain("secret", "c2VjcmV0");
    }

    @Test
    void aSessionEndsWhenItsPasswordChanges() throws IOException {
        setPassword("alice", "first");
        String session = signIn("alice", "first");
        assertThat(send(certified, "GET /api/v1/cluster", session, "")).startsWith("200");

        setPassword("alice", "second");

        assertThat(send(certified, "GET /api/v1/cluster", session, "")).startsWith("401");
    }

    @Test
    void aUserWithoutAclsReadsAndChangesNothing() throws IOException {
        setPassword("bob", "secret");
        String session = signIn("bob", "secret");
        for (String request :
                List.of(
                        "GET /api/v1/acls",
                        "POST /api/v1/acls",
                        "POST /api/v1/acls/delete",
                        "GET /api/v1/users",
                        "POST /api/v1/users",
                        "GET /api/v1/clients",
                        "GET /api/v1/quotas",
                        "POST /api/v1/quotas",
                        "GET /api/v1/brokers/default/configs",
                        "POST /api/v1/brokers/0/configs",
                        "POST /api/v1/transactions/abort",
                        "POST /api/v1/subjects/check",
                        "POST /api/v1/subjects/register",
                        "POST /api/v1/subjects/config",
                        "POST /api/v1/subjects/delete")) {
            assertThat(send(certified, request, session, ""))
                    .as(request)
                    .contains("User:bob may not");
        }
    }
}
