package io.kq.broker.rpc.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.admin.ControllerRequest;
import org.junit.jupiter.api.Test;

class GrpcRemoteControllerTest {

    @Test
    void everyRequestRecordHasACodec() {
        assertThat(ControllerRequest.class.getPermittedSubclasses())
                .filteredOn(kind -> !GrpcRemoteController.Codecs.BY_KIND.containsKey(kind))
                .as("only Submit is looked up by its operation")
                .containsExactly(ControllerRequest.Submit.class);
    }
}
