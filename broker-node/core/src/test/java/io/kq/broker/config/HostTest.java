package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HostTest {

    @Test
    void resolvesOnceAndOnlyForANameThatTheEnvironmentLacks() {
        AtomicInteger lookups = new AtomicInteger();
        Host host =
                Host.local(
                        Map.of("HOSTNAME", "kq-2.example", "KUBERNETES_SERVICE_HOST", "api"),
                        () -> {
                            lookups.incrementAndGet();
                            return InetAddress.getLoopbackAddress();
                        });

        assertThat(host.inPod()).isTrue();
        assertThat(host.ordinal()).contains(2);
        assertThat(lookups).hasValue(0);

        assertThat(host.qualifiedName()).isEqualTo(host.qualifiedName());
        assertThat(lookups).hasValue(1);
    }
}
