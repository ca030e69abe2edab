package io.kq.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.LiveChange;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.StartRefusedException;
import io.kq.metadata.image.QuotasImage;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.rpc.netty.ConnectionGate;
import io.kq.runtime.ManualClock;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePMap;

/** The expected delays and bursts are those of Kafka's ConnectionQuotas at its default windows. */
class ConnectionLimitsTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final ManualClock clock = new ManualClock();
    private QuotasImage quotas = QuotasImage.EMPTY;
    private LiveSettings settings = settings();

    private static LiveSettings settings(String... lines) {
        return new LiveSettings(
                ConfigSources.ofNode().resolve(List.of(), Map.of(), List.of(lines)));
    }

    private ClientConnections start(String... lines) {
        settings = settings(lines);
        ClientConnections connections = ClientConnections.of(settings.now(), clock);
        connections.follow(settings, () -> quotas);
        return connections;
    }

    private void quota(String ip, double rate) {
        QuotaEntity entity = new QuotaEntity(Optional.empty(), Optional.empty(), Optional.of(ip));
        quotas =
                new QuotasImage(
                        quotas.byEntity()
                                .plus(
                                        entity,
                                        TreePMap.singleton("connection_creation_rate", rate)));
    }

    private static InetSocketAddress from(String address) {
        return new InetSocketAddress(address, 1);
    }

    /** How many of 100 connections at the same instant get in. */
    private static long admitted(ConnectionGate gate, String address) {
        return IntStream.range(0, 100).filter(i -> gate.admit(from(address)).isEmpty()).count();
    }

    /** How long a listener takes to accept connections that are all waiting. */
    private double secondsToAccept(ConnectionGate gate, int count) {
        long begun = clock.nanoTime();
        for (int i = 0; i < count; i++) {
            clock.advance(Duration.ofNanos(gate.acceptDelayNanos()));
        }
        return Math.round((clock.nanoTime() - begun) / 1e7) / 100.0;
    }

    @Test
    void theLowerOfTheNodesAndTheListenersRateApplies() {
        ClientConnections node =
                start(
                        "max.connection.creation.rate=10",
                        "listener.name.out.max.connection.creation.rate=2");

        assertThat(secondsToAccept(node.on("IN"), 100)).isZero();
        assertThat(secondsToAccept(node.on("IN"), 50)).isEqualTo(5);
        assertThat(secondsToAccept(node.on("OUT"), 10)).isEqualTo(1);
        clock.advance(Duration.ofMinutes(1));
        assertThat(secondsToAccept(node.on("OUT"), 40)).isEqualTo(10);

        settings.set(Map.of("max.connection.creation.rate", "0"), Map.of());
        assertThat(secondsToAccept(node.on("IN"), 3)).isEqualTo(3);
    }

    @Test
    void eachAddressHasItsOwnQuotaOrTheDefault() {
        ConnectionGate gate = start().on("IN");
        quota("", 1);
        quota("::1", 5);

        assertThat(admitted(gate, "10.0.0.1")).isBetween(10L, 11L);
        assertThat(admitted(gate, "10.0.0.2")).isBetween(10L, 11L);
        assertThat(admitted(gate, "0:0:0:0:0:0:0:1")).isBetween(50L, 51L);
        assertThat(gate.admit(from("10.0.0.1")))
                .contains("too many new connections from 10.0.0.1 (connection_creation_rate=1)");
        assertThat(gate.rejectionDelayNanos(from("10.0.0.1"))).isBetween(1L, SECOND);

        clock.advance(Duration.ofSeconds(3));
        assertThat(admitted(gate, "10.0.0.1")).isEqualTo(3);
        quotas = QuotasImage.EMPTY;
        assertThat(admitted(gate, "10.0.0.1")).isEqualTo(100);
    }

    @Test
    void anAddressOverItsQuotaDoesNotUseUpTheNodesRate() {
        ConnectionGate gate = start("max.connection.creation.rate=5").on("IN");
        quota("10.0.0.1", 1);

        for (int i = 0; i < 1000; i++) {
            assertThat(gate.acceptDelayNanos()).isZero();
            assertThat(gate.admit(from("10.0.0.1")).isEmpty()).isEqualTo(i <= 10);
        }
    }

    @Test
    void overridesReplaceTheLimitPerAddress() {
        String overrides = "max.connections.per.ip.overrides";
        ClientConnections node =
                start("max.connections.per.ip=2", overrides + "=localhost:7,10.0.0.1:0,::2:4");

        assertThat(admitted(node, "127.0.0.1")).isEqualTo(7);
        assertThat(admitted(node, "10.0.0.1")).isZero();
        assertThat(admitted(node, "::2")).isEqualTo(4);
        assertThat(admitted(node, "10.0.0.2")).isEqualTo(2);
        assertThat(node.admit(from("10.0.0.1")))
                .contains("too many connections from 10.0.0.1 (" + overrides + " allows 0)");

        settings.set(Map.of(overrides, "10.0.0.1:3"), Map.of());
        assertThat(admitted(node, "10.0.0.1")).isEqualTo(3);
        settings.set(Map.of(), Map.of());
        node.closed(from("127.0.0.1"));
        assertThat(admitted(node, "127.0.0.1")).isEqualTo(1);
    }

    @Test
    void aRunningNodeTakesNeitherNamesNorALimitOfZero() {
        assertThatThrownBy(() ->
                        LiveChange.check(
                                "max.connections.per.ip.overrides", Optional.of("a.example:1")))
                .hasMessageContaining("has the host name a.example");
        for (String limit :
                new String[] {"max.connections.per.ip", "max.connection.creation.rate"}) {
            assertThatThrownBy(() -> LiveChange.check(limit, Optional.of("0")))
                    .hasMessageContaining("lock out");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"10.0.0.1", "10.0.0.1:-1", ":5", "a b:5", "10.0.0.1:2147483648", "a:1,,b:2"})
    void malformedOverridesStopTheNode(String text) {
        assertThatThrownBy(() -> start("max.connections.per.ip.overrides=" + text))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("is not a list such as");
    }
}
