package io.kq.broker.config;

import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;
import java.time.Duration;
import java.util.SortedMap;

/** Settings of named listeners and Kafka connections; part of {@link KeyCatalog#ALL}. */
public final class ListenerKeys {

    private static final long MIB = 1 << 20;
    private static final long REQUEST_BYTES_DEFAULT = 100 * MIB;

    public static final ConfigKey<SortedMap<String, HostPort>> NAMED_LISTENERS =
            ConfigKey.absent(
                    "named.listeners",
                    NamedListeners.type(),
                    "none",
                    "Further client listeners, such as `EXTERNAL://0.0.0.0:9095`. A client is told"
                            + " each broker's address on the listener that it connected to.");

    public static final ConfigKey<SortedMap<String, HostPort>> ADVERTISED_NAMED_LISTENERS =
            ConfigKey.absent(
                    "advertised.named.listeners",
                    NamedListeners.type(),
                    "`named.listeners`, with this host's name if it listens on all addresses",
                    "The addresses advertised to the Kafka clients of `named.listeners`.");

    public static final ConfigKey<Boolean> KAFKA_ENABLED =
            ConfigKey.of(
                    "kafka.enabled",
                    ConfigType.flag(),
                    "true",
                    "Whether the client listeners serve the Kafka protocol as well as gRPC.");

    /** A size of 256 MiB or more could not be told from the first bytes of other protocols. */
    public static final ConfigKey<Long> SOCKET_REQUEST_MAX_BYTES =
            ConfigKey.absent(
                    "socket.request.max.bytes",
                    ConfigType.bytes(1024, 255 * MIB, "1KiB .. 255MiB"),
                    "100MiB, or half of the heap if that is less",
                    "The maximum size of a Kafka request. A larger one closes the connection.");

    public static final ConfigKey<Duration> CONNECTIONS_MAX_IDLE =
            ConfigKey.of(
                    "connections.max.idle.ms",
                    ConfigType.duration(Duration.ofSeconds(1), Duration.ofDays(365), "1s .. 365d"),
                    "10m",
                    "A Kafka connection is closed after this long without a request, or without"
                            + " the client reading its response. So is an idle HTTP connection.");

    /** The largest Kafka request: as set, otherwise derived from the heap size. */
    public static int requestBytesMax(Settings settings) {
        long byHeap =
                Math.min(
                        REQUEST_BYTES_DEFAULT,
                        MemoryPlan.PROCESS.limit(HeapLimit.KAFKA_FRAME_BYTES));
        return Math.toIntExact(settings.find(SOCKET_REQUEST_MAX_BYTES).orElse(byHeap));
    }

    private ListenerKeys() {}
}
