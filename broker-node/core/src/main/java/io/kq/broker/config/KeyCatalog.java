package io.kq.broker.config;

import io.kq.metadata.image.MetadataImage.ClusterInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the node settings, which the {@code *Keys} classes define by area. */
public final class KeyCatalog {

    private static final List<ConfigKey<?>> LISTED =
            List.of(
                    NodeKeys.NODE_ID,
                    NodeKeys.NODE_ID_OFFSET,
                    NodeKeys.PROCESS_ROLES,
                    NodeKeys.RACK_ID,
                    NodeKeys.REPLICA_SELECTOR,
                    NodeKeys.DATA_DIRS,
                    DiskKeys.METADATA_DIR,
                    NodeKeys.LISTENERS,
                    NodeKeys.ADVERTISED_LISTENERS,
                    ListenerKeys.NAMED_LISTENERS,
                    ListenerKeys.ADVERTISED_NAMED_LISTENERS,
                    SecurityKeys.DEFAULT_LISTENER_NAME,
                    SecurityKeys.PROTOCOL_MAP,
                    ListenerKeys.KAFKA_ENABLED,
                    ListenerKeys.SOCKET_REQUEST_MAX_BYTES,
                    ListenerKeys.CONNECTIONS_MAX_IDLE,
                    NodeKeys.NODE_LISTENER,
                    NodeKeys.ADVERTISED_NODE_LISTENER,
                    NodeKeys.METADATA_LISTENER,
                    NodeKeys.METADATA_PEERS,
                    NodeKeys.METADATA_ELECTION_TIMEOUT,
                    NodeKeys.METADATA_ALLOW_ROLLBACK,
                    NodeKeys.COORDINATION_SHARDS,
                    NodeKeys.NETWORK_THREADS,
                    NodeKeys.OFFSETS_RETENTION,
                    BoundKeys.OFFSETS_EVICTION,
                    GroupKeys.INITIAL_REBALANCE_DELAY,
                    GroupKeys.MAX_SIZE,
                    GroupKeys.MIN_SESSION_TIMEOUT,
                    GroupKeys.MAX_SESSION_TIMEOUT,
                    GroupKeys.CONSUMER_ENABLED,
                    GroupKeys.CONSUMER_SESSION_TIMEOUT,
                    GroupKeys.CONSUMER_HEARTBEAT_INTERVAL,
                    GroupKeys.CONSUMER_ASSIGNMENT_INTERVAL,
                    GroupKeys.CONSUMER_OFFSET_RESET,
                    TransactionKeys.MAX_TIMEOUT,
                    TransactionKeys.ID_EXPIRATION,
                    TransactionKeys.VERSION,
                    NodeKeys.ADMIN_LISTENER,
                    NodeKeys.HTTP_ALLOWED_HOSTS,
                    NodeKeys.CONSOLE_ENABLED,
                    NodeKeys.CONSOLE_READONLY,
                    OidcKeys.ISSUER,
                    OidcKeys.CLIENT_ID,
                    OidcKeys.CLIENT_SECRET,
                    OidcKeys.SCOPES,
                    OidcKeys.PARAMETERS,
                    OidcKeys.GROUPS_REQUIRED,
                    OidcKeys.USER_CLAIM,
                    OidcKeys.CA,
                    SchemaKeys.ON_ADMIN_LISTENER,
                    SchemaKeys.LISTENER,
                    SchemaKeys.MAX_BYTES,
                    NodeKeys.METRICS_TOPIC_LABELS_MAX,
                    NodeKeys.METRICS_KAFKA_NAMES,
                    NodeKeys.METRICS_TOKEN_FILE,
                    NodeKeys.TLS_CERT,
                    NodeKeys.TLS_KEY,
                    NodeKeys.TLS_CA,
                    NodeKeys.TLS_CLIENT_AUTH,
                    NodeKeys.TLS_PROVIDER,
                    AccessKeys.TLS_LISTENER_CERT,
                    AccessKeys.TLS_LISTENER_KEY,
                    AccessKeys.SSL_ENABLED_PROTOCOLS,
                    SecurityKeys.CIPHER_SUITES,
                    SecurityKeys.KEYSTORE_LOCATION,
                    SecurityKeys.KEYSTORE_TYPE,
                    SecurityKeys.KEYSTORE_PASSWORD,
                    SecurityKeys.KEY_PASSWORD,
                    SecurityKeys.KEYSTORE_KEY,
                    SecurityKeys.KEYSTORE_CHAIN,
                    SecurityKeys.TRUSTSTORE_LOCATION,
                    SecurityKeys.TRUSTSTORE_TYPE,
                    SecurityKeys.TRUSTSTORE_PASSWORD,
                    SecurityKeys.TRUSTSTORE_CERTIFICATES,
                    SecurityKeys.CLIENT_AUTH,
                    SecurityKeys.PRINCIPAL_RULES,
                    SecurityKeys.SASL_MECHANISMS,
                    SecurityKeys.MAX_REAUTH,
                    KerberosKeys.KEYTAB,
                    KerberosKeys.SERVICE_NAME,
                    KerberosKeys.PRINCIPAL,
                    KerberosKeys.NAME_RULES,
                    KerberosKeys.KRB5_CONF,
                    NodeKeys.SECURITY_INSECURE,
                    AccessKeys.AUTH_CERTIFICATE_NAME,
                    AccessKeys.AUTH_JWKS_FILE,
                    AccessKeys.AUTH_JWKS_URL,
                    AccessKeys.AUTH_JWKS_CA,
                    AccessKeys.AUTH_JWT_ISSUER,
                    AccessKeys.AUTH_JWT_AUDIENCE,
                    AccessKeys.AUTH_JWT_AUDIENCE_CLAIM,
                    AccessKeys.AUTH_JWT_CLAIM,
                    AccessKeys.AUTH_JWT_GROUPS_CLAIM,
                    AccessKeys.AUTH_PASSWORD_ENABLED,
                    SecurityKeys.BOOTSTRAP_USERS_FILE,
                    SecurityKeys.BOOTSTRAP_USERS,
                    AccessKeys.AUTHORIZATION_ENABLED,
                    AccessKeys.AUTHORIZATION_GROUPS_ENABLED,
                    AccessKeys.AUTHORIZATION_RANGES_ENABLED,
                    AccessKeys.AUTHORIZATION_RESTORE_RESTRICTED,
                    AccessKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND,
                    AccessKeys.SUPER_USERS,
                    NodeKeys.NUM_PARTITIONS,
                    NodeKeys.DEFAULT_REPLICATION_FACTOR,
                    TopicKeys.POLICY_MIN_REPLICAS,
                    TopicKeys.POLICY_MAX_PARTITIONS,
                    TopicKeys.POLICY_NAME_PATTERN,
                    TopicKeys.DELETE_TOPICS,
                    TopicKeys.AUTO_CREATE_TOPICS,
                    TopicKeys.UNCLEAN_LEADER_ELECTION,
                    NodeKeys.REPLICA_LAG_TIME_MAX,
                    NodeKeys.REPLICATION_CATCHUP_RATE,
                    BalancerKeys.BOOTSTRAP_AUTOMATIC,
                    BalancerKeys.SETTLE_TIME,
                    BalancerKeys.DOWN_TIMEOUT,
                    BalancerKeys.MOVE_TIMEOUT,
                    BalancerKeys.TOLERANCE_PERCENT,
                    BalancerKeys.DISK_MAX_PERCENT,
                    BalancerKeys.MAX_MOVES,
                    BalancerKeys.MAX_MOVES_PER_BROKER,
                    BalancerKeys.RATE,
                    NodeKeys.LOG_SEGMENT_BYTES,
                    NodeKeys.LOG_RETENTION,
                    NodeKeys.LOG_RETENTION_BYTES,
                    NodeKeys.LOG_RETENTION_CHECK_INTERVAL,
                    NodeKeys.LOG_CLEANER_BACKOFF,
                    NodeKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE,
                    NodeKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND,
                    ScrubKeys.INTERVAL,
                    ScrubKeys.RATE,
                    MirrorKeys.CONFIG_DIR,
                    MirrorKeys.SYNC_INTERVAL,
                    ProducerKeys.PRODUCER_ID_EXPIRATION,
                    ProducerKeys.STRICT_RETRIES,
                    NodeKeys.MAX_MESSAGE_BYTES,
                    NodeKeys.FLUSH,
                    NodeKeys.DISK_RESERVE,
                    DiskKeys.STALL_FENCING,
                    DiskKeys.STALL_TIMEOUT,
                    DiskKeys.SLOW_DEMOTION,
                    KernelKeys.LOG_PREALLOCATE,
                    KernelKeys.LOG_DIRECT_READS,
                    DiskKeys.CHECK_CRCS,
                    KernelKeys.MEMORY_LOCK,
                    NodeKeys.MAX_INFLIGHT_BYTES,
                    BoundKeys.MAX_CONNECTIONS,
                    BoundKeys.MAX_CONNECTIONS_PER_IP,
                    BoundKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES,
                    BoundKeys.MAX_CONNECTION_CREATION_RATE,
                    BoundKeys.MAX_BROKER_PARTITIONS,
                    BoundKeys.MAX_PARTITIONS,
                    BoundKeys.MAX_STORE_BYTES,
                    NodeKeys.FORWARD_ENABLED,
                    NodeKeys.BROKER_SESSION_TIMEOUT,
                    NodeKeys.UNREACHABLE_FENCING,
                    NodeKeys.BROKER_HEARTBEAT_INTERVAL,
                    NodeKeys.DRAIN_TIMEOUT,
                    NodeKeys.REFLECTION_ENABLED,
                    NodeKeys.LOG_FORMAT,
                    NodeKeys.LOGGING_LEVEL,
                    NodeKeys.LOGGING_DIRECTORY);

    private static final List<ConfigKey<?>> LISTED_LIVE =
            List.of(
                    GroupKeys.CONSUMER_ENABLED,
                    GroupKeys.CONSUMER_ASSIGNMENT_INTERVAL,
                    GroupKeys.CONSUMER_OFFSET_RESET,
                    TopicKeys.AUTO_CREATE_TOPICS,
                    TopicKeys.UNCLEAN_LEADER_ELECTION,
                    TopicKeys.POLICY_MIN_REPLICAS,
                    TopicKeys.POLICY_MAX_PARTITIONS,
                    TopicKeys.POLICY_NAME_PATTERN,
                    NodeKeys.REPLICATION_CATCHUP_RATE,
                    BalancerKeys.SETTLE_TIME,
                    TieringKeys.BACKUP_ENABLE,
                    TieringKeys.BACKUP_KEEP_DELETED,
                    TieringKeys.BACKUP_COMPACTION_WAIT,
                    BalancerKeys.DOWN_TIMEOUT,
                    BalancerKeys.MOVE_TIMEOUT,
                    BalancerKeys.TOLERANCE_PERCENT,
                    BalancerKeys.DISK_MAX_PERCENT,
                    BalancerKeys.MAX_MOVES,
                    BalancerKeys.MAX_MOVES_PER_BROKER,
                    BalancerKeys.RATE,
                    NodeKeys.LOG_SEGMENT_BYTES,
                    NodeKeys.LOG_RETENTION,
                    NodeKeys.LOG_RETENTION_BYTES,
                    NodeKeys.LOG_CLEANER_BACKOFF,
                    NodeKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE,
                    NodeKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND,
                    ScrubKeys.INTERVAL,
                    ScrubKeys.RATE,
                    NodeKeys.MAX_MESSAGE_BYTES,
                    NodeKeys.FLUSH,
                    NodeKeys.DISK_RESERVE,
                    NodeKeys.MAX_INFLIGHT_BYTES,
                    BoundKeys.MAX_CONNECTIONS_PER_IP,
                    BoundKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES,
                    BoundKeys.MAX_CONNECTION_CREATION_RATE,
                    BoundKeys.MAX_STORE_BYTES,
                    BoundKeys.OFFSETS_EVICTION,
                    NodeKeys.UNREACHABLE_FENCING,
                    DiskKeys.STALL_FENCING,
                    DiskKeys.STALL_TIMEOUT,
                    DiskKeys.SLOW_DEMOTION,
                    ShareGroupKeys.RETENTION_HOLD,
                    ShareGroupKeys.STRICT_RETENTION,
                    ProducerKeys.STRICT_RETRIES,
                    NodeKeys.LOGGING_LEVEL);

    /** All settings, in the order of the reference. */
    public static final List<ConfigKey<?>> ALL =
            Stream.of(
                            LISTED,
                            StreamsGroupKeys.ALL,
                            ShareGroupKeys.ALL,
                            RemoteKeys.ALL,
                            TopicDefaultKeys.ALL)
                    .flatMap(List::stream)
                    .toList();

    /** The settings that can be changed while a node runs. */
    public static final List<ConfigKey<?>> LIVE =
            Stream.concat(LISTED_LIVE.stream(), TopicDefaultKeys.LIVE.stream()).toList();

    /** The settings whose default depends on the release that created the cluster. */
    public static final List<ConfigKey<?>> WITH_CHANGED_DEFAULT =
            ALL.stream().filter(key -> key.defaultChange().isPresent()).toList();

    private KeyCatalog() {}

    /** The changed defaults that a node of this cluster adds to its settings. */
    public static Map<ConfigKey<?>, String> changedDefaultsOf(ClusterInfo cluster) {
        Map<ConfigKey<?>, String> defaults = new HashMap<>();
        for (ConfigKey<?> key : WITH_CHANGED_DEFAULT) {
            key.defaultChange()
                    .filter(change -> !change.appliedByReader() && change.appliesTo(cluster))
                    .ifPresent(change -> defaults.put(key, change.value()));
        }
        return defaults;
    }

    /** The setting of this name, which may have a listener's prefix. */
    public static Optional<ConfigKey<?>> find(String name) {
        return ALL.stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .or(() -> SecurityKeys.ofListener(name));
    }
}
