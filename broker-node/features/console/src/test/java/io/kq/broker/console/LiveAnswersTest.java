package io.kq.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.kq.broker.console.rpc.ConsoleSettings;
import io.kq.broker.console.rpc.JsonApi;
import io.kq.broker.doubles.AnsweringChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.history.ClusterHistory;
import io.kq.broker.history.rpc.HistoryReader;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.broker.rpc.http.HttpLimits;
import io.kq.broker.rpc.http.HttpPort;
import io.kq.broker.rpc.http.RawHttpClient;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The live views of a console whose services authenticate nobody. */
class LiveAnswersTest {

    private Console console;
    private HttpPort port;

    @BeforeEach
    void open() throws IOException {
        Clock clock = Clock.system();
        AnsweringChannel services =
                new AnsweringChannel(request -> {
                    throw new RejectedException(ErrorCode.UNAUTHENTICATED, "no token");
                });
        HistoryReader history =
                new HistoryReader(
                        0,
                        new ClusterHistory(),
                        new HandMadeMetadata(),
                        node -> Optional.empty(),
                        clock);
        JsonApi api =
                new JsonApi(
                        services,
                        history,
                        anyone -> Optional.empty(),
                        HeapBudget.unlimited(),
                        new ConsoleSettings("0.0.0", false, false, false, "none", false, false),
                        clock);
        console =
                new Console(
                        api,
                        Optional.empty(),
                        Optional.empty(),
                        new AllowedHosts(true, Set.of()),
                        session -> true,
                        clock);
        port =
                HttpPort.open(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Optional.empty(),
                        HttpLimits.of(4, Duration.ofMinutes(10), 0, clock),
                        console);
    }

    @AfterEach
    void close() {
        console.close();
        port.close();
    }

    @ParameterizedTest
    @CsvSource({"health, 401", "console, 200", "nothing, 404"})
    void anUnauthenticatedReaderGetsItsAnswerAndKeepsNoView(String call, int status)
            throws IOException {
        try (RawHttpClient client = new RawHttpClient(port.port())) {
            client.send(
                    "GET /api/v1/watch?call="
                            + call
                            + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");

            assertThat(assertTimeoutPreemptively(Duration.ofSeconds(30), client::rest))
                    .startsWith("HTTP/1.1 200")
                    .containsOnlyOnce("data: {\"call\":0,\"status\":" + status);
        }
    }
}
