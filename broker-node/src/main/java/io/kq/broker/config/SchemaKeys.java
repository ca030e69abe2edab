package io.kq.broker.config;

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
                        + " metrics. It uses TLS if the node does, and follows `tls.client.auth`.");

    public static final ConfigKey<Long> MAX_BYTES =
            ConfigKey.of(
                    "schema.registry.max.bytes",
                    ConfigType.bytes(1 << 10, Long.MAX_VALUE, "at least 1KiB"),
                    "128MiB",
                    "The heap that the schema registry may take on each node that uses it. Beyond"
                            + " that, new schemas are rejected. Set the same value on all nodes.");

    private SchemaKeys() {}
}
