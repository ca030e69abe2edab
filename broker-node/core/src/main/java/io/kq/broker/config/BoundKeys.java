package io.kq.broker.config;

import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.record.FeatureLevel;
import io.kq.runtime.heap.HeapShare;
import io.kq.runtime.heap.MemoryPlan;
import java.util.Optional;

/** Settings of how much clients may take of a node; part of {@link KeyCatalog#ALL}. */
public final class BoundKeys {

    /** Half of the files are left to the log and to other nodes. */
    public static final ConfigKey<Integer> MAX_CONNECTIONS =
            ConfigKey.absent(
                    "max.connections",
                    ConfigType.integer(1, 1_000_000),
                    "10000, or half of the open file limit if that is less",
                    "The maximum number of client connections to this node. Further connections are"
                        + " closed with an error that names the limit. Each HTTP port also keeps up"
                        + " to a quarter of this number alive.");

    public static final ConfigKey<Integer> MAX_CONNECTIONS_PER_IP =
            ConfigKey.absent(
                    "max.connections.per.ip",
                    ConfigType.integer(0, 1_000_000),
                    "half of `max.connections`",
                    "The maximum number of client connections from one IP address. Clients behind"
                            + " one gateway or proxy share this limit. 0 admits only the hosts of"
                            + " `max.connections.per.ip.overrides`, and cannot be set at runtime.");

    public static final ConfigKey<HostLimits> MAX_CONNECTIONS_PER_IP_OVERRIDES =
            ConfigKey.absent(
                    "max.connections.per.ip.overrides",
                    new ConfigType<>("host:count, ...", "", HostLimits::parse),
                    "none",
                    "Replaces `max.connections.per.ip` for these hosts. Names are resolved when the"
                            + " node starts, so a change at runtime takes only IP addresses.");

    public static final ConfigKey<Integer> MAX_CONNECTION_CREATION_RATE =
            ConfigKey.absent(
                    "max.connection.creation.rate",
                    ConfigType.integer(0, Integer.MAX_VALUE),
                    "no limit",
                    "The client connections that this node accepts per second. Further ones wait."
                            + " It can be changed at runtime. A listener's own value is a further"
                            + " limit, and needs a restart.");

    public static final ConfigKey<Integer> MAX_BROKER_PARTITIONS =
            ConfigKey.absent(
                    "max.broker.partitions",
                    ConfigType.integer(1, 100_000_000),
                    "one per 16 KiB of heap",
                    "The maximum number of partition replicas on this broker. The controller"
                            + " rejects new partitions and reassignments that would exceed it.");

    public static final ConfigKey<Integer> MAX_PARTITIONS =
            ConfigKey.absent(
                    "max.partitions",
                    ConfigType.integer(1, 100_000_000),
                    "one per 4 KiB of heap",
                    "The maximum number of partitions in the cluster. Every node keeps the metadata"
                        + " of all partitions in memory, so the lowest value of any node applies.");

    public static final ConfigKey<Long> MAX_STORE_BYTES =
            ConfigKey.absent(
                            "max.store.bytes",
                            ConfigType.bytesOrShare(
                                    MemoryPlan.PROCESS.heapBytes(),
                                    "the heap",
                                    1 << 20,
                                    "at least 1MiB"),
                            "The heap that partitions, groups, offsets, transactional ids, ACLs,"
                                + " schemas and the other stores may take together. Each also has a"
                                + " limit of its own.")
                    .defaultSince(
                            FeatureLevel.METADATA_0_3,
                            Long.toString(MemoryPlan.PROCESS.bytes(HeapShare.STORES)),
                            new DefaultChange.Note(
                                    "no limit",
                                    "3/8 of the heap",
                                    "Keeps all [stores](limits.md#stores) within the heap"
                                            + " together"));

    public static final ConfigKey<Boolean> OFFSETS_EVICTION =
            ConfigKey.absent(
                            "offsets.eviction.enable",
                            ConfigType.flag(),
                            "Whether a coordination shard that is above 90% of a limit deletes the"
                                + " empty groups that have been idle longest, with their offsets."
                                + " No group is deleted within 7 days of its last member or"
                                + " commit.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_3,
                            "Deletes groups that have been idle for seven days or more when their"
                                    + " store is nearly full");

    /** The partition limits of this node: as set, otherwise derived from its heap size. */
    public static BrokerCapacity capacity(Settings settings) {
        BrokerCapacity byHeap = BrokerCapacity.forHeap(MemoryPlan.PROCESS.heapBytes());
        return new BrokerCapacity(
                settings.find(MAX_BROKER_PARTITIONS).orElse(byHeap.replicasMax()),
                settings.find(MAX_PARTITIONS).orElse(byHeap.partitionsMax()));
    }

    /** Why the node would reject every client; empty if it would not. */
    static Optional<String> conflict(Settings settings) {
        return settings.find(MAX_CONNECTIONS_PER_IP)
                .filter(max ->
                        max == 0 && settings.find(MAX_CONNECTIONS_PER_IP_OVERRIDES).isEmpty())
                .map(max ->
                        "max.connections.per.ip=0 rejects every client, because"
                                + " max.connections.per.ip.overrides is not set");
    }

    /** Why a valid value cannot be set at runtime, as the end of a sentence; empty if it can. */
    static Optional<String> runtimeProblem(ConfigKey<?> key, Object value) {
        if ((key.equals(MAX_CONNECTIONS_PER_IP) || key.equals(MAX_CONNECTION_CREATION_RATE))
                && value.equals(0)) {
            return Optional.of(
                    "could lock out the clients that would undo it, so set it in kq.properties");
        }
        return value instanceof HostLimits limits
                ? limits.names().stream()
                        .findFirst()
                        .map(name ->
                                "has the host name "
                                        + name
                                        + ", and a running node takes only IP addresses")
                : Optional.empty();
    }

    private BoundKeys() {}
}
