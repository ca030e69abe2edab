package io.kq.broker.config;

import io.kq.metadata.record.FeatureLevel;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;

/** Settings of the schema registry; part of {@link KeyCatalog#ALL}. */
public final class SchemaKeys {

    public static final ConfigKey<Boolean> ON_ADMIN_LISTENER =
            ConfigKey.of(
                    "schema.registry.on.admin.listener",
                    ConfigType.flag(),
                    "true",
                    "Whether `admin.listener` serves the schema registry's REST API. With"
                            + " `console.readonly` it serves only reads.");

    public static final ConfigKey<HostPort> LISTENER =
            ConfigKey.absent(
                    "schema.registry.listener",
                    ConfigType.hostPort(),
                    "none",
                    "An HTTP listener that serves only the schema registry, without the console and"
                            + " metrics. It uses TLS if the node does, with the settings of client"
                            + " listeners.");

    /** The default in a cluster that was bootstrapped before 0.3.0. */
    public static final long MAX_BYTES_BEFORE_0_3 = 128L << 20;

    public static final ConfigKey<Long> MAX_BYTES =
            ConfigKey.absent(
                            "schema.registry.max.bytes",
                            ConfigType.bytes(1 << 10, Long.MAX_VALUE, "at least 1KiB"),
                            "The heap that stored schemas may take on each node that uses the"
                                + " registry. Beyond the lowest value of any node, new schemas are"
                                + " rejected.")
                    .defaultSince(
                            FeatureLevel.METADATA_0_3,
                            Long.toString(
                                    MemoryPlan.PROCESS.limit(HeapLimit.SCHEMA_REGISTRY_BYTES)),
                            new DefaultChange.Note(
                                    "128MiB",
                                    "1/16 of the heap",
                                    "Limits the registry. A small heap may not hold 128 MiB: use at"
                                            + " most 1/16 of the smallest heap."));

    /** The value of {@link #MAX_BYTES} in effect. */
    public static long bytesMax(Settings settings) {
        return settings.find(MAX_BYTES).orElse(MAX_BYTES_BEFORE_0_3);
    }

    private SchemaKeys() {}
}
