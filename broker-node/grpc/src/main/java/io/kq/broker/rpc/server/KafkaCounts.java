package io.kq.broker.rpc.server;

import io.kq.broker.net.KafkaTraffic;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts Kafka's traffic among the calls of the client port: a request as a call of {@code
 * kafka/<API>}, and a connection as a stream of {@code kafka/connection}. Any thread.
 */
final class KafkaCounts implements KafkaTraffic {

    private static final String PREFIX = "kafka/";

    private final CallCounts calls;
    private final MethodCounts connections;
    private final Map<String, MethodCounts> byApi = new ConcurrentHashMap<>();

    KafkaCounts(CallCounts calls) {
        this.calls = calls;
        this.connections = calls.named(PREFIX + "connection", true);
    }

    @Override
    public void connected() {
        connections.begin();
    }

    @Override
    public void disconnected(@Nullable String failure) {
        connections.end(0, failure);
    }

    @Override
    public void completed(String api, long nanos, @Nullable String failure) {
        MethodCounts counts = byApi.computeIfAbsent(api, name -> calls.named(PREFIX + name, false));
        counts.begin();
        counts.end(nanos, failure);
    }
}
