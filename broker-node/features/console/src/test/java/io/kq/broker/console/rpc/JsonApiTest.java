package io.kq.broker.console.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.kq.broker.doubles.AnsweringChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.history.ClusterHistory;
import io.kq.broker.history.rpc.HistoryReader;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.runtime.ManualClock;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.GetGroupRequest;
import io.kq.v1.GetGroupResponse;
import io.kq.v1.GetHealthResponse;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GroupSummary;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.ListOffsetsResponse;
import io.kq.v1.OffsetQuery;
import io.kq.v1.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonApiTest {

    private static final Asker ASKER = new Asker(Optional.of("Bearer x.y.z"), "10.0.0.7");

    private final HeapBudget parsing = HeapBudget.forRequests(64 << 20);
    private final List<Object> asked = new ArrayList<>();
    private final List<Metadata> headers = new ArrayList<>();

    private JsonApi api(boolean readOnly) {
        Channel services =
                ClientInterceptors.intercept(
                        new AnsweringChannel(request -> {
                            asked.add(request);
                            return answer(request);
                        }),
                        new Eavesdropper());
        HistoryReader history =
                new HistoryReader(
                        0,
                        new ClusterHistory(),
                        new HandMadeMetadata(),
                        node -> Optional.empty(),
                        new ManualClock());
        return new JsonApi(
                services,
                history,
                anyone -> Optional.empty(),
                parsing,
                new ConsoleSettings("0.0.0", readOnly, false, false, "none", false, false),
                new ManualClock());
    }

    private static Object answer(Object request) {
        if (request instanceof CreateTopicRequest create) {
            return CreateTopicResponse.newBuilder()
                    .setTopic(Topic.newBuilder().setName(create.getName()))
                    .setCreated(true)
                    .build();
        }
        if (request instanceof GetTopicRequest get && get.getName().equals("hidden")) {
            throw new RejectedException(ErrorCode.PERMISSION_DENIED, "not allowed");
        }
        if (request instanceof GetTopicRequest get) {
            throw new RejectedException(ErrorCode.TOPIC_NOT_FOUND, "no <b>" + get.getName())
                    .with("suggestion", "orders");
        }
        if (request instanceof ListOffsetsRequest) {
            return ListOffsetsResponse.getDefaultInstance();
        }
        if (request instanceof GetGroupRequest get && get.getGroup().equals("lagging")) {
            GetGroupResponse.Builder group = GetGroupResponse.newBuilder();
            group.addOffsetsBuilder().setTopic("orders");
            return group.build();
        }
        if (request instanceof GetGroupRequest get) {
            return GetGroupResponse.newBuilder()
                    .setSummary(GroupSummary.newBuilder().setGroup(get.getGroup()))
                    .build();
        }
        return GetHealthResponse.newBuilder().setHealthy(true).build();
    }

    /** Hears what a call says beside its message. */
    private final class Eavesdropper implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<A> listener, Metadata said) {
                    headers.add(said);
                    super.start(listener, said);
                }
            };
        }
    }

    private static ApiCall call(String method, String path, String body) {
        return ApiCall.of(method, "/api/v1/" + path, ASKER, body);
    }

    @Test
    void answersAreTheMessagesOfTheServices() {
        ApiAnswer answer = api(false).answer(call("GET", "health", ""));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.json())
                .startsWith("{\"healthy\":true,\"problems\":[],\"partitionCount\":0")
                .doesNotContain("\n");
    }

    @Test
    void whoAsksIsPassedOnToWhoDecides() {
        ApiAnswer answer = api(false).answer(call("GET", "health", ""));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(headers)
                .singleElement()
                .satisfies(said -> {
                    assertThat(said.get(ascii("authorization"))).isEqualTo("Bearer x.y.z");
                    assertThat(said.get(ascii("kq-client-id"))).isEqualTo("kq-console");
                });
    }

    private static Metadata.Key<String> ascii(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    @Test
    void aBodyBecomesTheRequest() {
        ApiAnswer answer =
                api(false)
                        .answer(
                                call(
                                        "POST",
                                        "topics",
                                        "{\"name\":\"t\",\"partitionCount\":3,"
                                                + "\"configs\":{\"a\":\"b\"}}"));
        assertThat(answer.json()).contains("\"name\":\"t\"", "\"created\":true");
        assertThat(asked)
                .containsExactly(
                        CreateTopicRequest.newBuilder()
                                .setName("t")
                                .setPartitionCount(3)
                                .putConfigs("a", "b")
                                .build());
    }

    @Test
    void namesMayHoldAnything() {
        ApiAnswer answer = api(false).answer(call("GET", "groups/a%2Fb%20%22c%22+%C3%BC", ""));
        assertThat(answer.json()).contains("\"group\":\"a/b \\\"c\\\"+ü\"");
    }

    @Test
    void aNameThatBrowsersRemoveFromAPathIsAParameter() {
        assertThat(api(false).answer(call("GET", "groups/-?name=..", "")).json())
                .contains("\"group\":\"..\"");
        assertThat(api(false).answer(call("GET", "groups/-", "")).json())
                .contains("\"group\":\"-\"");
    }

    @Test
    void refusalsKeepTheirReason() {
        ApiAnswer answer = api(false).answer(call("GET", "topics/ordres", ""));
        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.json())
                .startsWith("{\"error\":{\"reason\":\"TOPIC_NOT_FOUND\"")
                .contains("no \\u003cb\\u003eordres", "\"suggestion\":\"orders\"");
    }

    @Test
    void whatCannotBeReadIsRefused() {
        assertThat(api(false).answer(call("POST", "topics", "{\"name\":")).status()).isEqualTo(400);
        ApiAnswer unknown = api(false).answer(call("POST", "topics", "{\"partitons\":3}"));
        assertThat(unknown.status()).isEqualTo(400);
        assertThat(unknown.json()).contains("partitons");
        assertThat(api(false).answer(call("GET", "nothing", "")).status()).isEqualTo(404);
        assertThat(api(false).answer(call("GET", "brokers/-1/configs", "")).status())
                .isEqualTo(400);
        assertThat(api(false).answer(call("POST", "health", "{}")).status()).isEqualTo(405);
        assertThat(asked).isEmpty();
        assertThatThrownBy(() -> call("GET", "topics/%zz", ""))
                .isInstanceOf(RejectedException.class);
    }

    @Test
    void aConsoleThatOnlyShowsChangesNothing() {
        JsonApi api = api(true);
        ApiAnswer refused = api.answer(call("POST", "topics", "{\"name\":\"t\"}"));
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.json()).contains("console.readonly");
        assertThat(asked).isEmpty();
        assertThat(api.answer(call("GET", "health", "")).status()).isEqualTo(200);
        assertThat(api.answer(call("GET", "console", "")).json()).contains("\"readOnly\":true");
    }

    @Test
    void theEndOfTheRecordsExcludesTrailingMarkers() {
        ApiCall call =
                ApiCall.watched(
                                "watch?call=groups%2Flagging%2Foffsets%3Fposition%3Drecords_end",
                                ASKER)
                        .get(0);

        assertThat(api(false).answer(call).status()).isEqualTo(200);
        OffsetQuery query = ((ListOffsetsRequest) asked.get(1)).getQueries(0);
        assertThat(query.getLatest()).isTrue();
        assertThat(query.getSkipTrailingMarkers()).isTrue();
    }

    @Test
    void watchedCallsHaveQueriesOfTheirOwn() {
        List<ApiCall> calls =
                ApiCall.watched(
                        "watch?call=health&call=topics%2Fa%252Fb%2Foffsets%3Fposition%3Dearliest",
                        ASKER);
        assertThat(calls).hasSize(2);
        assertThat(calls.get(1).path()).containsExactly("topics", "a/b", "offsets");
        assertThat(calls.get(1).query()).containsEntry("position", "earliest");
        assertThatThrownBy(() -> ApiCall.watched("", ASKER)).isInstanceOf(RejectedException.class);
    }

    /** Who sends it has not said yet who he is. */
    @Test
    void bodiesThatTakeLongToReadAreRefused() {
        String digits = "1".repeat(1_000_000);
        for (String body :
                List.of(
                        "{\"partitionCount\":" + digits + "}",
                        "{\"partitionCount\":\"" + digits + "\"}",
                        "{\"partitionCount\":1e999999999}",
                        "[".repeat(1_000_000),
                        "{\"configs\":".repeat(100_000))) {
            ApiAnswer answer =
                    assertTimeoutPreemptively(
                            Duration.ofSeconds(3),
                            () -> api(false).answer(call("POST", "topics", body)));
            assertThat(answer.status()).isEqualTo(400);
        }
    }

    @Test
    void aBodyIsChargedByItsElementsBeforeItIsParsed() {
        String body = "{\"offsets\":[" + "{},".repeat(690_000) + "{}]}";
        assertThat(api(false).answer(call("POST", "groups/g/offsets", body)).json())
                .contains("INVALID_ARGUMENT", "bytes of memory that this node has for such work");
        assertThat(parsing.usedBytes()).isZero();
    }

    /** A body that was parsed would be reported as malformed. */
    @Test
    void aLargeBodyIsNotParsedForACallerWhoMayNotSeeTheTopic() {
        ApiCall call = call("POST", "topics/hidden/records", "x".repeat(20_000));
        assertThat(api(false).answer(call).status()).isEqualTo(403);
    }
}
