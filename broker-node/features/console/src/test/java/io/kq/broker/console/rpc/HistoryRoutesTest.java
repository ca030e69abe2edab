package io.kq.broker.console.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.AnsweringChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.history.ClusterHistory;
import io.kq.broker.history.rpc.HistoryReader;
import io.kq.internal.v1.HistoryLine;
import io.kq.internal.v1.ReadHistoryResponse;
import io.kq.protocol.memory.HeapBudget;
import io.kq.runtime.ManualClock;
import io.kq.v1.ListGroupsRequest;
import io.kq.v1.ListGroupsResponse;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.ListTopicsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pages of a listing the current values cover. */
class HistoryRoutesTest {

    private final List<String> tokensRequested = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"history/topics", "history/groups"})
    void callWithoutParametersCoversEveryPage(String path) {
        get(path, "");
        assertThat(tokensRequested).containsExactly("", "+", "++");
    }

    @ParameterizedTest
    @ValueSource(strings = {"history/topics", "history/groups"})
    void callForOnePageReadsNoOther(String path) {
        get(path, "pageSize=100&pageToken=%2B");
        assertThat(tokensRequested).containsExactly("+");
    }

    private void get(String path, String query) {
        HistoryReader history =
                new HistoryReader(
                        0,
                        new ClusterHistory(),
                        new HandMadeMetadata(),
                        node -> Optional.empty(),
                        new ManualClock());
        JsonApi api =
                new JsonApi(
                        new AnsweringChannel(this::page),
                        history,
                        anyone -> Optional.empty(),
                        HeapBudget.unlimited(),
                        new ConsoleSettings("0.0.0", false, false, false, "none", false, false),
                        new ManualClock());
        Asker asker = new Asker(Optional.empty(), "127.0.0.1");
        ApiAnswer answer =
                api.answer(ApiCall.of("GET", ApiCall.PREFIX + path + "?" + query, asker, ""));
        assertThat(answer.status()).isEqualTo(200);
    }

    private Object page(Object request) {
        if (request instanceof ListTopicsRequest topics) {
            return ListTopicsResponse.newBuilder()
                    .setNextPageToken(next(topics.getPageToken()))
                    .build();
        }
        return ListGroupsResponse.newBuilder()
                .setNextPageToken(next(((ListGroupsRequest) request).getPageToken()))
                .build();
    }

    /** A listing has three pages. */
    private String next(String token) {
        tokensRequested.add(token);
        return token.length() < 2 ? token + "+" : "";
    }

    @Test
    void groupsHistoryOmitsHiddenTopicsAndTheirLag() {
        ReadHistoryResponse all =
                ReadHistoryResponse.newBuilder()
                        .addLines(line("", 3f, 12f))
                        .addLines(line("orders", 3f, 5f))
                        .addLines(line("payroll", Float.NaN, 7f))
                        .build();

        assertThat(HistoryRoutes.showing(all, Set.of("orders")::contains).getLinesList())
                .containsExactly(line("", 3f, 5f), line("orders", 3f, 5f));
        assertThat(HistoryRoutes.showing(all, Set.of("orders", "payroll")::contains))
                .isEqualTo(all);
    }

    private static HistoryLine line(String topic, Float... values) {
        return HistoryLine.newBuilder()
                .setTopic(topic)
                .setPartition(topic.isEmpty() ? -1 : 0)
                .addAllValues(List.of(values))
                .build();
    }
}
