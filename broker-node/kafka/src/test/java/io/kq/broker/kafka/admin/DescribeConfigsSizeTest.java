package io.kq.broker.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.request.TestPolicy;
import io.kq.kafka.shaded.common.message.DescribeConfigsRequestData;
import io.kq.kafka.shaded.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.kq.kafka.shaded.common.message.DescribeConfigsResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.protocol.ObjectSerializationCache;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A topic takes a few bytes in a request, and kilobytes in its response. */
class DescribeConfigsSizeTest {

    private static final int RESPONSE_BYTES_MAX = 256 << 10;
    private static final short VERSION = 4;

    private final ScriptedApis apis = new ScriptedApis();

    private DescribeConfigsResponseData describe(List<String> topics) {
        topics.stream().distinct().forEach(name -> apis.node.metadata.topic(name, Map.of(), 0));
        var request =
                new DescribeConfigsRequestData()
                        .setIncludeSynonyms(true)
                        .setIncludeDocumentation(true);
        for (String name : topics) {
            request.resources()
                    .add(
                            new DescribeConfigsResource()
                                    .setResourceType(ConfigCodes.TOPIC)
                                    .setResourceName(name));
        }
        var handler =
                new DescribeConfigsHandler(
                        apis.node.admin.configs(),
                        new BrokerConfigView(apis.node),
                        RESPONSE_BYTES_MAX);
        return new HandlerDriver(handler, apis.policy.context(TestPolicy.ROOT))
                .call(request, VERSION, DescribeConfigsResponseData.class);
    }

    @Test
    void aRepeatedResourceIsDescribedOnce() {
        assertThat(describe(Collections.nCopies(10_000, "t")).results())
                .singleElement()
                .satisfies(result -> assertThat(result.configs()).isNotEmpty());
    }

    @Test
    void resourcesBeyondTheLimitFailAndTheOthersAreComplete() {
        DescribeConfigsResponseData response =
                describe(IntStream.range(0, 300).mapToObj(i -> "t" + i).toList());

        assertThat(response.size(new ObjectSerializationCache(), VERSION))
                .isLessThan(RESPONSE_BYTES_MAX);
        int configCount = response.results().get(0).configs().size();
        assertThat(configCount).isPositive();
        assertThat(response.results())
                .hasSize(300)
                .allMatch(result ->
                        result.errorCode() == Errors.NONE.code()
                                ? result.configs().size() == configCount
                                : result.errorCode() == Errors.POLICY_VIOLATION.code()
                                        && result.configs().isEmpty());
        assertThat(response.results().get(299).errorMessage())
                .contains("more than " + RESPONSE_BYTES_MAX + " bytes");
    }
}
