package io.kq.broker.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.kq.broker.doubles.AnsweringChannel;
import io.kq.runtime.Bugs;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.ListOffsetsResponse;
import io.kq.v1.LogServiceGrpc;
import org.junit.jupiter.api.Test;

class ListenerGuardTest {

    @Test
    void reportsABugInTheHandlerOfAResponse() {
        Bugs.Watch bugs = new Bugs.Watch();
        Channel peer = new AnsweringChannel(request -> ListOffsetsResponse.getDefaultInstance());
        ClientCall<ListOffsetsRequest, ListOffsetsResponse> call =
                new ListenerGuard()
                        .interceptCall(
                                LogServiceGrpc.getListOffsetsMethod(), CallOptions.DEFAULT, peer);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(ListOffsetsResponse response) {
                        throw new IllegalStateException("planted");
                    }
                },
                new Metadata());
        call.request(1);

        assertThatThrownBy(
                        () -> {
                            call.sendMessage(ListOffsetsRequest.getDefaultInstance());
                            call.halfClose();
                        })
                .hasMessage("planted");
        assertThat(bugs.latest().orElseThrow().what()).contains("ListOffsets");
    }
}
