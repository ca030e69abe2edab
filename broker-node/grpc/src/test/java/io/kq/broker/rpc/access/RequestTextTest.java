package io.kq.broker.rpc.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.v1.CreateTopicsRequest;
import org.junit.jupiter.api.Test;

class RequestTextTest {

    private static CreateTopicsRequest topics(int count) {
        CreateTopicsRequest.Builder request = CreateTopicsRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            request.addTopicsBuilder().setName("t" + i);
        }
        return request.build();
    }

    @Test
    void aShortRequestIsWrittenWhole() {
        assertThat(RequestText.of(topics(1), 100).strip()).isEqualTo("topics { name: \"t0\" }");
    }

    @Test
    void aLongOneEndsSoonAfterWhatIsWanted() {
        String beginning = RequestText.of(topics(1000), 100);

        assertThat(beginning).hasSizeBetween(101, 120);
        assertThat(RequestText.of(topics(1000), Integer.MAX_VALUE)).startsWith(beginning);
    }
}
