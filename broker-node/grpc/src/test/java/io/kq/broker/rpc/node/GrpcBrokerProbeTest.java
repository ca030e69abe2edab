package io.kq.broker.rpc.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class GrpcBrokerProbeTest {

    private static Answer after(Throwable cause) {
        return GrpcBrokerProbe.failed(Status.UNAVAILABLE.withCause(cause).asRuntimeException());
    }

    private static ConnectException epoll(int errno) {
        return new ConnectException("finishConnect(..) failed with error(" + errno + "): Fehler");
    }

    @Test
    void refusalIsRecognizedInAnyLanguage() {
        assertThat(after(epoll(-111))).isEqualTo(Answer.REFUSED);
        assertThat(after(new ConnectException("Verbindungsaufbau abgelehnt")))
                .isEqualTo(Answer.REFUSED);
    }

    @Test
    void otherConnectFailuresProveNothing() {
        assertThat(after(epoll(-110))).isEqualTo(Answer.SILENT);
        assertThat(after(epoll(-1))).isEqualTo(Answer.SILENT);
        assertThat(after(new ConnectTimeoutException("too long"))).isEqualTo(Answer.SILENT);
    }
}
