package io.kq.broker.rpc.http;

import static io.kq.broker.rpc.http.RawHttpClient.get;
import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A port with one keep-alive connection and the smallest budgets. Calls for /held stay open. */
class HttpPortIT {

    private static final byte[] OK = "ok".getBytes(US_ASCII);

    private final HttpLimits limits = HttpLimits.of(4, Duration.ofMinutes(10), 0, Clock.system());
    private final List<HttpCall> held = new CopyOnWriteArrayList<>();
    private final List<RawHttpClient> clients = new ArrayList<>();
    private HttpPort port;

    @BeforeEach
    void open() throws IOException {
        port = open(limits);
    }

    private HttpPort open(HttpLimits chosen) throws IOException {
        return HttpPort.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional.empty(),
                chosen,
                call -> {
                    if (call.path().equals("/held")) {
                        held.add(call);
                    } else {
                        call.answer(200, Map.of(), OK);
                    }
                });
    }

    @AfterEach
    void close() throws IOException {
        port.close();
        for (RawHttpClient client : clients) {
            client.close();
        }
    }

    private RawHttpClient sending(String text) throws IOException {
        RawHttpClient client = new RawHttpClient(port.port());
        clients.add(client);
        client.send(text);
        return client;
    }

    private static String post(String path, int bytes) {
        return "POST %s HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(path, bytes, "x".repeat(bytes));
    }

    @Test
    void clientsBeyondTheKeepAliveLimitAreServedOnce() throws IOException {
        RawHttpClient first = sending(get("/"));
        assertThat(first.response()).doesNotContain("connection: close");
        assertThat(sending(get("/")).rest()).contains("connection: close").endsWith("ok");
        first.send(get("/"));
        assertThat(first.response()).endsWith("ok");
    }

    @Test
    void aFullPortEvictsOnlyConnectionsThatNeverSentARequest() throws IOException {
        RawHttpClient idle = sending(get("/"));
        assertThat(idle.response()).endsWith("ok");
        RawHttpClient waiting = sending(get("/held"));
        RawHttpClient silent = sending("");
        for (int i = 0; i < HttpLimits.SINGLE_USE_MAX + 50; i++) {
            RawHttpClient _ = sending("");
        }
        assertThat(sending(get("/")).response()).endsWith("ok");
        assertThat(silent.rest()).isEmpty();

        held.get(0).answer(200, Map.of(), OK);
        assertThat(waiting.response()).endsWith("ok");
        idle.send(get("/"));
        assertThat(idle.response()).endsWith("ok");
    }

    @Test
    void anIdleConnectionIsClosed() throws IOException {
        port.close();
        port = open(HttpLimits.of(4, Duration.ofMillis(10), 0, Clock.system()));
        assertThat(sending(get("/")).rest()).doesNotContain("connection: close").endsWith("ok");
    }

    @Test
    void largeRequestsShareABudgetThatSmallOnesBypass() throws IOException {
        for (int count = 1; count <= 2; count++) {
            RawHttpClient _ = sending(post("/held", 2_000_000));
            int expected = count;
            eventually("the request has arrived", () -> held.size() == expected);
        }
        assertThat(sending(post("/", 1_000_000)).response()).startsWith("HTTP/1.1 503");
        assertThat(sending(post("/", 1_000)).response()).endsWith("ok");

        held.forEach(HttpCall::close);
        eventually("the memory is released", () -> limits.requests().usedBytes() == 0);
        assertThat(sending(post("/", 1_000_000)).response()).endsWith("ok");
    }

    @Test
    void aPipelinedRequestEndsTheConnectionAfterTheFirstResponse() throws IOException {
        assertThat(sending(get("/") + get("/")).rest()).containsOnlyOnce("200").endsWith("ok");
    }

    @Test
    void tooManyHeadersAndABrokenChunkAreRejected() throws IOException {
        for (String request :
                List.of(
                        "GET / HTTP/1.1\r\n" + "a:\r\n".repeat(201) + "\r\n",
                        "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n")) {
            assertThat(sending(request).response()).startsWith("HTTP/1.1 400");
        }
    }

    @Test
    void headGetsTheLengthWithoutTheContentAndExpectIsHonoured() throws IOException {
        RawHttpClient client = sending("HEAD / HTTP/1.1\r\n\r\n");
        assertThat(client.head()).contains("content-length: 2");
        client.send("PUT / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n");
        assertThat(client.head()).startsWith("HTTP/1.1 100");
        client.send("x");
        assertThat(client.response()).startsWith("HTTP/1.1 200").endsWith("ok");
    }
}
