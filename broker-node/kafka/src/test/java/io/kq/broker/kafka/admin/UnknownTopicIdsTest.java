package io.kq.broker.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.TestPolicy;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.kq.kafka.shaded.common.message.DeleteTopicsResponseData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData.MetadataRequestTopic;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Topics without a name have equal keys in a response's hash table, which takes minutes if it has
 * to grow. The responses are not decoded here, because that would take as long.
 */
class UnknownTopicIdsTest {

    private static final int COUNT = 10_000;

    private final ScriptedApis apis = new ScriptedApis();

    private static Stream<Uuid> ids() {
        return IntStream.range(0, COUNT).mapToObj(i -> new Uuid(7, i));
    }

    private <R> R reply(ApiMessage request, int version, Class<R> type) {
        return type.cast(
                apis.driver(TestPolicy.ROOT, request)
                        .start(request, version)
                        .orTimeout(1, TimeUnit.MINUTES)
                        .join()
                        .body()
                        .orElseThrow());
    }

    private static MetadataRequestData metadata() {
        return new MetadataRequestData()
                .setTopics(
                        ids().map(id -> new MetadataRequestTopic().setName(null).setTopicId(id))
                                .toList());
    }

    @Test
    void metadataListsEach() {
        assertThat(reply(metadata(), 13, MetadataResponseData.class).topics())
                .hasSize(COUNT)
                .allMatch(topic -> topic.errorCode() == Errors.UNKNOWN_TOPIC_ID.code());
    }

    @Test
    void metadataRejectsEachAtAVersionWithoutIdLookup() {
        assertThat(reply(metadata(), 11, MetadataResponseData.class).topics())
                .hasSize(COUNT)
                .allMatch(topic -> topic.errorCode() == Errors.INVALID_REQUEST.code());
    }

    @Test
    void deleteTopicsListsEach() {
        var request =
                new DeleteTopicsRequestData()
                        .setTopics(ids().map(id -> new DeleteTopicState().setTopicId(id)).toList());

        assertThat(reply(request, 6, DeleteTopicsResponseData.class).responses())
                .hasSize(COUNT)
                .allMatch(topic -> topic.errorCode() == Errors.UNKNOWN_TOPIC_ID.code());
    }
}
