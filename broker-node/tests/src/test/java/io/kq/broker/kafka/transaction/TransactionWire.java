package io.kq.broker.kafka.transaction;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.kafka.testing.TransactionMessages;
import io.kq.broker.request.RequestContext;
import io.kq.kafka.shaded.common.message.DescribeTransactionsResponseData;
import io.kq.kafka.shaded.common.message.InitProducerIdResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Calls handlers through the wire format, as one user. */
record TransactionWire(List<ApiHandler<?>> handlers, RequestContext context) {

    private static final Pattern ERROR_CODE = Pattern.compile("[eE]rrorCode=(-?\\d+)");

    /** A test of one version, with a name of its own for transactional ids and groups. */
    interface VersionTest {
        void run(short version, String name);
    }

    /** A new connection. */
    HandlerDriver driver(short apiKey) {
        return new HandlerDriver(
                handlers.stream()
                        .filter(one -> one.api().key().id == apiKey)
                        .findFirst()
                        .orElseThrow(),
                context);
    }

    Stream<DynamicTest> everyVersion(ApiKeys api, VersionTest test) {
        return driver(api.id).versions().stream()
                .map(version ->
                        DynamicTest.dynamicTest(
                                api.name + " v" + version,
                                () -> test.run(version, api.name + "-" + version)));
    }

    <R extends ApiMessage> R call(ApiMessage request, int version, Class<R> type) {
        return driver(request.apiKey()).call(request, version, type);
    }

    /** The error codes other than NONE at every level of the response, in order. */
    List<Errors> errors(ApiMessage request, int version) {
        ApiMessage response =
                call(
                        request,
                        version,
                        ApiKeys.forId(request.apiKey()).messageType.newResponse().getClass());
        return ERROR_CODE
                .matcher(response.toString())
                .results()
                .map(code -> Errors.forCode(Short.parseShort(code.group(1))))
                .filter(error -> error != Errors.NONE)
                .toList();
    }

    void succeed(ApiMessage request, int version) {
        assertThat(errors(request, version)).as("%s", request).isEmpty();
    }

    void fail(ApiMessage request, int version, Errors... expected) {
        assertThat(errors(request, version)).as("%s", request).containsExactly(expected);
    }

    /** A new producer instance. */
    TransactionMessages init(String id) {
        InitProducerIdResponseData response =
                call(TransactionMessages.init(id), 5, InitProducerIdResponseData.class);
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.NONE);
        return new TransactionMessages(id, response.producerId(), response.producerEpoch());
    }

    /** A new producer instance whose transaction has partition 0 of topic {@code a}. */
    TransactionMessages open(String id) {
        TransactionMessages producer = init(id);
        succeed(producer.addPartitions("a"), 3);
        return producer;
    }

    DescribeTransactionsResponseData.TransactionState describe(TransactionMessages producer) {
        return call(producer.describe(), 0, DescribeTransactionsResponseData.class)
                .transactionStates()
                .get(0);
    }

    void awaitState(TransactionMessages producer, String state) {
        eventually(
                "the state is " + state, () -> describe(producer).transactionState().equals(state));
    }
}
