package io.kq.broker.admin;

import io.kq.broker.net.ClientConnections;
import io.kq.broker.net.NodeTls;
import io.kq.runtime.Clock;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/** All meters of the connections to this node, and of the certificate that it shows there. */
final class ConnectionMetrics {

    private ConnectionMetrics() {}

    static void register(
            MeterRegistry registry, ScrapedMeters meters, ClientConnections connections) {
        Gauge.builder("kq.connections", connections, ClientConnections::count)
                .description("Open client connections")
                .strongReference(true)
                .register(registry);
        meters.counter(
                "kq_connections_refused_total",
                "Connections rejected by max.connections and related limits",
                connections::refusedCount);
        meters.counter(
                "kq_connections_delayed_total",
                "Connections delayed by max.connection.creation.rate",
                connections::delayedCount);
    }

    static void register(
            MeterRegistry registry, Supplier<NodeTls.Status> certificate, Clock clock) {
        Gauge.builder(
                        "kq.certificate.left",
                        () -> (certificate.get().endsAtMillis() - clock.epochMillis()) / 1000.0)
                .description("Time until the node's certificate expires; negative once it has")
                .baseUnit("seconds")
                .register(registry);
        Gauge.builder("kq.certificate.unusable", () -> certificate.get().refusesNewer() ? 1 : 0)
                .description(
                        "1 if the updated certificate files are unusable and the node keeps using"
                                + " the previous ones")
                .register(registry);
    }
}
