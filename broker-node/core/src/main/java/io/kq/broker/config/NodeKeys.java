package io.kq.broker.config;

import io.kq.broker.config.HostPort.Peer;
import io.kq.runtime.heap.MemoryPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Every setting of a node. Nothing else in kq has defaults for these. */
public final class NodeKeys {

    private static final int NODE_ID_MAX = 1_000_000;
    private static final long MIB = 1 << 20;

    public static final ConfigKey<Optional<Integer>> NODE_ID =
            ConfigKey.absent(
                    "node.id",
                    ConfigType.nodeId(NODE_ID_MAX),
                    "required",
                    "The unique, permanent id of this node. `auto` (only in a pod): the ordinal at"
                            + " the end of the host name plus `node.id.offset`.");

    public static final ConfigKey<Integer> NODE_ID_OFFSET =
            ConfigKey.of(
                    "node.id.offset",
                    ConfigType.integer(0, NODE_ID_MAX),
                    "0",
                    "Added to the host name's ordinal when `node.id` is `auto`.");

    public static final ConfigKey<String> PROCESS_ROLES =
            ConfigKey.of(
                    "process.roles",
                    ConfigType.oneOf("auto", "broker", "broker,metadata", "controller"),
                    "auto",
                    "The roles of this node. `auto`: broker, and also metadata quorum voter if"
                        + " `metadata.peers` lists it. `controller`: never hosts partition"
                        + " replicas; it votes if `metadata.peers` lists it, or after `kq cluster"
                        + " add-voter`.");

    public static final ConfigKey<String> DATA_DIRS =
            ConfigKey.of(
                    "data.dirs",
                    ConfigType.text(),
                    "kq-data",
                    "Comma-separated data directories, one per disk. The first also stores the"
                            + " metadata and must stay first.");

    public static final ConfigKey<HostPort> LISTENERS =
            ConfigKey.of(
                    "listeners",
                    ConfigType.hostPort(),
                    "127.0.0.1:9092",
                    "The listener for gRPC and Kafka clients. Port 0 selects a free port.");

    public static final ConfigKey<HostPort> ADVERTISED_LISTENERS =
            ConfigKey.absent(
                    "advertised.listeners",
                    ConfigType.hostPort(),
                    "`listeners`, with this host's name if it listens on all addresses",
                    "The address advertised to clients.");

    public static final ConfigKey<HostPort> NODE_LISTENER =
            ConfigKey.of(
                    "node.listener",
                    ConfigType.hostPort(),
                    "127.0.0.1:9094",
                    "The listener for other nodes (gRPC). Port 0 selects a free port.");

    public static final ConfigKey<HostPort> ADVERTISED_NODE_LISTENER =
            ConfigKey.absent(
                    "advertised.node.listener",
                    ConfigType.hostPort(),
                    "this node's address in `metadata.peers`, else `node.listener`",
                    "The address advertised to other nodes.");

    public static final ConfigKey<HostPort> METADATA_LISTENER =
            ConfigKey.of(
                    "metadata.listener",
                    ConfigType.hostPort(),
                    "127.0.0.1:9093",
                    "The listener for the other quorum voters (Ratis). Port 0 selects a free port,"
                            + " only for a single voter or a non-voter.");

    public static final ConfigKey<List<Peer>> METADATA_PEERS =
            ConfigKey.absent(
                    "metadata.peers",
                    ConfigType.peers(),
                    "only this node",
                    "The initial voters and their node listeners, the same on all nodes:"
                        + " `0@a:9094,1@b:9094,2@c:9094`. Other nodes are brokers only. After"
                        + " cluster bootstrap it serves for discovery; change the voters with `kq"
                        + " cluster add-voter` and `remove-voter`.");

    public static final ConfigKey<Duration> METADATA_ELECTION_TIMEOUT =
            ConfigKey.of(
                    "metadata.election.timeout",
                    ConfigType.duration(
                            Duration.ofMillis(100), Duration.ofSeconds(60), "100ms .. 60s"),
                    "500ms",
                    "A voter starts an election after this long, or up to twice as long, without"
                            + " contact from the leader. Increase it if pauses are common.");

    public static final ConfigKey<Boolean> METADATA_ALLOW_ROLLBACK =
            ConfigKey.of(
                    "metadata.allow.rollback",
                    ConfigType.flag(),
                    "false",
                    "Lets a voter vote from an older copy of its volume when no intact majority is"
                        + " left, and a node start with metadata that is older than its data. Can"
                        + " lose metadata, group offsets and records; set it for one start.");

    public static final ConfigKey<Integer> COORDINATION_SHARDS =
            ConfigKey.of(
                    "coordination.shards",
                    ConfigType.integer(1, 64),
                    "4",
                    "The number of Raft logs that store consumer groups and offsets. Applies only"
                            + " at cluster bootstrap, when it must match on all voters.");

    public static final ConfigKey<Integer> NETWORK_THREADS =
            ConfigKey.absent(
                    "num.network.threads",
                    ConfigType.integer(1, 1024),
                    "one per processor and 256 MiB of memory, at least 2",
                    "The number of threads that serve clients and append produced batches. As many"
                            + " again serve other nodes.");

    public static final ConfigKey<Duration> OFFSETS_RETENTION =
            ConfigKey.of(
                    "offsets.retention",
                    ConfigType.duration(
                            Duration.ofMillis(-1), Duration.ofMillis(Long.MAX_VALUE), "-1 or more"),
                    "-1",
                    "A consumer group with no members and no commits for this long is deleted with"
                        + " its offsets; -1: never. In clusters created by 0.6.0 or later, so are"
                        + " older offsets of topics that a group no longer reads. Set the same"
                        + " value on all voters.");

    public static final ConfigKey<HostPort> ADMIN_LISTENER =
            ConfigKey.of(
                    "admin.listener",
                    ConfigType.hostPort(),
                    "127.0.0.1:8080",
                    "The HTTP listener for `/metrics`, `/livez`, `/readyz` and the console. If"
                            + " unset and the port is in use, the node starts without it.");

    public static final ConfigKey<Set<String>> HTTP_ALLOWED_HOSTS =
            ConfigKey.of(
                    "http.allowed.hosts",
                    ConfigType.hostNames(),
                    "*",
                    "The names by which clients may reach the console, `/metrics` and the schema"
                            + " registry. Beyond loopback, `*` is any, and IP addresses and names"
                            + " without a dot always work. A list prevents DNS rebinding.");

    public static final ConfigKey<Boolean> CONSOLE_ENABLED =
            ConfigKey.of(
                    "console.enabled",
                    ConfigType.flag(),
                    "true",
                    "Whether `admin.listener` serves the web console and its API.");

    public static final ConfigKey<Boolean> CONSOLE_READONLY =
            ConfigKey.of(
                    "console.readonly",
                    ConfigType.flag(),
                    "false",
                    "Whether the console is read-only and rejects all changes.");

    public static final ConfigKey<Integer> METRICS_TOPIC_LABELS_MAX =
            ConfigKey.of(
                    "metrics.topic.labels.max",
                    ConfigType.integer(0, 100_000),
                    "1000",
                    "The maximum number of individual partitions, topics and groups, of each kind,"
                            + " that `/metrics` reports. The most significant are selected, and"
                            + " `kq_metrics_omitted` counts the others.");

    public static final ConfigKey<Boolean> METRICS_KAFKA_NAMES =
            ConfigKey.of(
                    "metrics.kafka.names.enable",
                    ConfigType.flag(),
                    "false",
                    "Whether `/metrics` also has the `kafka_*` series that dashboards for"
                            + " kafka_exporter and Strimzi read. Set it on all nodes.");

    public static final ConfigKey<String> METRICS_TOKEN_FILE =
            ConfigKey.absent(
                    "metrics.token.file",
                    ConfigType.text(),
                    "none: no authentication",
                    "A file with the bearer token that requests to `/metrics` must send. A replaced"
                            + " file takes effect immediately.");

    public static final ConfigKey<String> RACK_ID =
            ConfigKey.absent(
                    "rack.id",
                    ConfigType.text(),
                    "none",
                    "The rack or availability zone of this node. Replicas are spread across"
                            + " racks.");

    public static final ConfigKey<String> REPLICA_SELECTOR =
            ConfigKey.of(
                    "replica.selector",
                    ConfigType.oneOf("rack", "leader"),
                    "rack",
                    "Where a consumer that names its rack reads: `rack`, from an in-sync replica in"
                        + " that rack if there is one; `leader`, always from the leader. Use the"
                        + " same value on all nodes.");

    public static final ConfigKey<Integer> NUM_PARTITIONS =
            ConfigKey.of(
                    "num.partitions",
                    ConfigType.integer(1, 10_000),
                    "1",
                    "The default number of partitions of a new topic.");

    public static final ConfigKey<Integer> DEFAULT_REPLICATION_FACTOR =
            ConfigKey.of(
                    "default.replication.factor",
                    ConfigType.integerOrAuto(100),
                    "auto",
                    "The default replication factor of a new topic. `auto`: the number of brokers,"
                            + " at most three.");

    public static final ConfigKey<Duration> REPLICA_LAG_TIME_MAX =
            ConfigKey.of(
                    "replica.lag.time.max",
                    ConfigType.duration(Duration.ofMillis(200), Duration.ofHours(1), "200ms .. 1h"),
                    "10s",
                    "A follower that lags behind its leader for this long is removed from the ISR,"
                        + " so acks=all writes stop waiting for it. A follower that does not"
                        + " contact its leader at all is removed after `broker.session.timeout`, if"
                        + " that is less.");

    public static final ConfigKey<Long> REPLICATION_CATCHUP_RATE =
            ConfigKey.of(
                    "replication.catchup.rate",
                    ConfigType.bytes(0, Long.MAX_VALUE / 2, "0 or more"),
                    "0",
                    "The replication throttle: total bytes per second that out-of-sync replicas"
                            + " far behind, such as new ones, may fetch from this node, on top of"
                            + " what is written to their partitions. 0: unlimited.");

    public static final ConfigKey<Long> LOG_SEGMENT_BYTES =
            ConfigKey.of(
                    "log.segment.bytes",
                    ConfigType.bytes(14, Integer.MAX_VALUE, "14 .. 2147483647"),
                    "1GiB",
                    "The maximum size of a segment file before it is rolled. The topic config"
                            + " `segment.bytes` overrides it.");

    public static final ConfigKey<Duration> LOG_RETENTION =
            ConfigKey.of(
                    "log.retention",
                    ConfigType.duration(
                            Duration.ofMillis(-1), Duration.ofMillis(Long.MAX_VALUE), "-1 or more"),
                    "7d",
                    "How long records are retained; -1: forever. A topic's `retention.ms` overrides"
                        + " it. Keep it equal on all brokers: the longest applies, but in a cluster"
                        + " created before 0.4.0 each applies its own. Also accepted as"
                        + " `log.retention.ms`.");

    public static final ConfigKey<Long> LOG_RETENTION_BYTES =
            ConfigKey.of(
                    "log.retention.bytes",
                    ConfigType.bytes(Long.MIN_VALUE, Long.MAX_VALUE, ""),
                    "-1",
                    "How many bytes of each partition are retained; negative: unlimited. The topic"
                            + " config `retention.bytes` overrides it.");

    public static final ConfigKey<Duration> LOG_RETENTION_CHECK_INTERVAL =
            ConfigKey.of(
                    "log.retention.check.interval.ms",
                    ConfigType.duration(Duration.ofMillis(1), Duration.ofDays(365), "1ms .. 365d"),
                    "5m",
                    "How often logs are checked for records to delete under `retention.ms` and"
                            + " `retention.bytes`.");

    public static final ConfigKey<Duration> LOG_CLEANER_BACKOFF =
            ConfigKey.of(
                    "log.cleaner.backoff.ms",
                    ConfigType.duration(Duration.ofMillis(1), Duration.ofDays(1), "1ms .. 1d"),
                    "15s",
                    "How long the log cleaner waits before it checks partitions with"
                            + " `cleanup.policy=compact` again when none needed compaction.");

    public static final ConfigKey<Long> LOG_CLEANER_DEDUPE_BUFFER_SIZE =
            ConfigKey.of(
                    "log.cleaner.dedupe.buffer.size",
                    ConfigType.bytes(MIB, 16 * 1024 * MIB, "1MiB .. 16GiB"),
                    "64MiB",
                    "The maximum memory for the keys of one compaction pass, at 36 bytes per key,"
                        + " allocated as needed. Keys that do not fit are left for the next pass.");

    public static final ConfigKey<Long> LOG_CLEANER_IO_MAX_BYTES_PER_SECOND =
            ConfigKey.of(
                    "log.cleaner.io.max.bytes.per.second",
                    ConfigType.bytes(64 * 1024, Long.MAX_VALUE, "at least 64KiB"),
                    "64MiB",
                    "The compaction throttle: bytes read plus bytes written per second.");

    public static final ConfigKey<Long> MAX_MESSAGE_BYTES =
            ConfigKey.of(
                    "max.message.bytes",
                    ConfigType.bytes(1, Integer.MAX_VALUE, "1 .. 2147483647"),
                    "1048588",
                    "The maximum record batch size; above 50 MiB it acts as 50 MiB. A topic's"
                            + " `max.message.bytes` overrides it. Also accepted as"
                            + " `message.max.bytes`.");

    public static final ConfigKey<String> FLUSH =
            ConfigKey.of(
                    "flush",
                    ConfigType.oneOf("os", "fsync"),
                    "os",
                    "The durability of an acknowledged write. `os`: it is in the page cache and"
                        + " survives a process crash. `fsync`: it is on disk and survives a power"
                        + " failure. The topic config `flush` overrides it.");

    public static final ConfigKey<Long> DISK_RESERVE =
            ConfigKey.absent(
                    "disk.reserve",
                    ConfigType.bytes(0, Long.MAX_VALUE, "0 or more"),
                    "5% of the file system, from 32MiB to 1GiB",
                    "The free space reserved on each data directory's file system for the metadata,"
                        + " the index and a clean shutdown. Appends that would use it are rejected"
                        + " with DISK_FULL until space is freed.");

    public static final ConfigKey<Long> MAX_INFLIGHT_BYTES =
            ConfigKey.of(
                    "max.inflight.bytes",
                    ConfigType.bytesOrShare(
                            MemoryPlan.PROCESS.heapBytes(), "the heap", MIB, "at least 1MiB"),
                    "25%",
                    "The maximum bytes of requests and responses that this node holds in memory."
                            + " Above it, requests are rejected with OVERLOADED.");

    public static final ConfigKey<Boolean> FORWARD_ENABLED =
            ConfigKey.of(
                    "forward.enabled",
                    ConfigType.flag(),
                    "true",
                    "Whether this node forwards requests for partitions that it does not lead to"
                            + " their leaders. If not, it returns NOT_LEADER.");

    public static final ConfigKey<Duration> BROKER_SESSION_TIMEOUT =
            ConfigKey.of(
                    "broker.session.timeout",
                    ConfigType.duration(
                            Duration.ofMillis(200), Duration.ofMinutes(10), "200ms .. 10m"),
                    "3s",
                    "A broker that sends no heartbeat for this long is fenced. The active"
                            + " controller's value applies.");

    public static final ConfigKey<Boolean> UNREACHABLE_FENCING =
            ConfigKey.of(
                    "broker.unreachable.fencing.enable",
                    ConfigType.flag(),
                    "true",
                    "Whether the controller fences a node that sends heartbeats but cannot be"
                            + " called, or that applies no metadata for five times"
                            + " `broker.session.timeout`. The active controller's value applies.");

    public static final ConfigKey<Duration> BROKER_HEARTBEAT_INTERVAL =
            ConfigKey.of(
                    "broker.heartbeat.interval",
                    ConfigType.duration(Duration.ofMillis(20), Duration.ofMinutes(1), "20ms .. 1m"),
                    "500ms",
                    "How often a broker sends a heartbeat. Keep it well below"
                            + " `broker.session.timeout`.");

    public static final ConfigKey<Duration> DRAIN_TIMEOUT =
            ConfigKey.of(
                    "drain.timeout",
                    ConfigType.duration(Duration.ZERO, Duration.ofMinutes(10), "0 .. 10m"),
                    "20s",
                    "How long a controlled shutdown waits for partition leadership to move to other"
                            + " brokers, and for a demoted broker to take its place in the ISRs. A"
                            + " single node does not wait.");

    public static final ConfigKey<Boolean> REFLECTION_ENABLED =
            ConfigKey.of(
                    "reflection.enabled",
                    ConfigType.flag(),
                    "false",
                    "gRPC server reflection on the client port, for tools without the .proto"
                            + " files.");

    public static final ConfigKey<String> TLS_CERT =
            ConfigKey.absent(
                    "tls.cert",
                    ConfigType.text(),
                    "none: connections are not encrypted",
                    "This node's certificate chain (PEM), with its URI (`kq://node/7`) and the host"
                        + " names that clients use. Enables TLS on all listeners, except an admin"
                        + " listener on loopback.");

    public static final ConfigKey<String> TLS_KEY =
            ConfigKey.absent(
                    "tls.key",
                    ConfigType.text(),
                    "none",
                    "The private key of `tls.cert`: unencrypted PEM (PKCS #8, PKCS #1 or SEC 1), of"
                            + " type RSA, ECDSA or EdDSA. May be the same file as `tls.cert`.");

    public static final ConfigKey<String> TLS_CA =
            ConfigKey.absent(
                    "tls.ca",
                    ConfigType.text(),
                    "none",
                    "The CA certificates for node and client certificates (PEM). Replaced files are"
                            + " reloaded within ten seconds.");

    public static final ConfigKey<String> TLS_CLIENT_AUTH =
            ConfigKey.of(
                    "tls.client.auth",
                    ConfigType.oneOf("none", "requested", "required"),
                    "none",
                    "Whether client certificates (mutual TLS) are requested or required.");

    public static final ConfigKey<String> TLS_PROVIDER =
            ConfigKey.of(
                    "tls.provider",
                    ConfigType.oneOf("auto", "jdk"),
                    "auto",
                    "The TLS implementation of the client listeners. `auto` uses BoringSSL where it"
                            + " accepts the same clients as the JDK.");

    public static final ConfigKey<Boolean> SECURITY_INSECURE =
            ConfigKey.of(
                    "security.insecure",
                    ConfigType.flag(),
                    "false",
                    "Allows non-loopback listeners without TLS. Anyone who can reach them can read,"
                            + " write and delete all data.");

    public static final ConfigKey<String> LOG_FORMAT =
            ConfigKey.of(
                    "log.format",
                    ConfigType.oneOf("text", "json"),
                    "text",
                    "The format of the node's log output.");

    public static final ConfigKey<String> LOGGING_LEVEL =
            ConfigKey.of(
                    "logging.level",
                    ConfigType.oneOf("error", "warn", "info", "debug", "trace"),
                    "info",
                    "The minimum level of kq's log messages.");

    public static final ConfigKey<String> LOGGING_DIRECTORY =
            ConfigKey.absent(
                    "logging.directory",
                    ConfigType.text(),
                    "standard error",
                    "The directory for the node's log files: `kq.log`, and `audit.log` for denied"
                        + " requests and changes made by clients. Each is rolled at 50 MiB, and ten"
                        + " older files are kept.");

    private NodeKeys() {}
}
