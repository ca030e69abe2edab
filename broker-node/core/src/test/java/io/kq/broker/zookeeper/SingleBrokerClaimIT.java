package io.kq.broker.zookeeper;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.runtime.Clock;
import io.kq.runtime.FreePorts;
import io.kq.runtime.text.Property;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without ZooKeeper's consent no broker starts. A real one runs in the container checks. */
class SingleBrokerClaimIT {
    @TempDir private Path directory;

    private void claim(String connect) {
        Clock fast =
                new Clock() {
                    @Override
                    public long nanoTime() {
                        return Clock.system().nanoTime() * 1000;
                    }

                    @Override
                    public long epochMillis() {
                        return 0;
                    }
                };
        new SingleBrokerClaim(
                        new ZooKeeperBroker(Property.of("zookeeper.connect", connect), true),
                        directory,
                        fast)
                .acquire();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "/kafka/east"})
    void evenTheFirstBrokerStopsWhileZooKeeperIsDown(String chroot) {
        assertThatThrownBy(() -> claim("127.0.0.1:" + FreePorts.next() + chroot))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("cannot ask ZooKeeper");
    }

    @ParameterizedTest
    @ValueSource(strings = {":2181", "127.0.0.1:99999", "127.0.0.1:port", "'127.0.0.1:1'"})
    void aMalformedAddressIsNamed(String connect) {
        assertThatThrownBy(() -> claim(connect))
                .hasMessageContaining("zookeeper.connect: it is not HOST:PORT");
    }
}
