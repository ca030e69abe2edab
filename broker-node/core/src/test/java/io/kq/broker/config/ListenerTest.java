package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.BindException;
import org.junit.jupiter.api.Test;

/** The cause of a failed bind is found without English text. */
class ListenerTest {

    private static String refusal(String address, IOException failure) {
        return new Listener("listeners", HostPort.parse(address)).refusal(failure).forPeople();
    }

    @Test
    void privilegedPortIsNamed() {
        assertThat(refusal("127.0.0.1:92", new BindException("Keine Berechtigung")))
                .contains("[PERMISSION_DENIED]");
    }

    @Test
    void addressOfAnotherMachineIsNamed() {
        IOException epoll = new IOException("bind(..) failed with error(-99): Adresse unbekannt");
        assertThat(refusal("192.0.2.1:9092", new IOException("Failed to bind", epoll)))
                .contains("[ADDRESS_UNKNOWN]");
    }

    @Test
    void unrelatedFailureIsPassedOn() {
        assertThat(refusal("127.0.0.1:92", new IOException("other"))).contains("[LISTENER_FAILED]");
    }
}
