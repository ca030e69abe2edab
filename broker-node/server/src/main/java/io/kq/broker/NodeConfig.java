package io.kq.broker;

import static io.kq.broker.config.StartRefusedException.config;

import io.kq.broker.access.AccessConfig;
import io.kq.broker.config.DiskKeys;
import io.kq.broker.config.Host;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.NamedListeners;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.RemoteKeys;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A node's settings, checked against each other.
 *
 * @param rack empty: none
 * @param settings all of them, and where each came from
 * @param dataDirectories never empty; the first one holds the metadata too
 */
public record NodeConfig(
        int nodeId,
        String rack,
        List<Path> dataDirectories,
        Listeners listeners,
        Quorum quorum,
        Topics topics,
        Sessions sessions,
        Serving serving,
        AccessConfig access,
        Own own,
        Settings settings) {

    public NodeConfig {
        dataDirectories = List.copyOf(dataDirectories);
    }

    /** Holds the Raft logs. */
    public Path metadataDirectory() {
        return ownMetadataDirectory(settings).orElse(dataDirectory());
    }

    private static Optional<Path> ownMetadataDirectory(Settings settings) {
        return settings.find(DiskKeys.METADATA_DIR)
                .filter(text -> !text.isBlank())
                .map(text -> Path.of(text.strip()).toAbsolutePath().normalize());
    }

    /** The one that says who this node is. */
    public Path dataDirectory() {
        return dataDirectories.get(0);
    }

    /** Whether this node must never host a partition replica. */
    public boolean controllerOnly() {
        return settings.get(NodeKeys.PROCESS_ROLES).equals("controller");
    }

    /**
     * Where the node listens and what it tells others.
     *
     * @param advertisedClient empty: as it listens
     * @param advertisedNode empty: as it listens
     */
    public record Listeners(
            HostPort client,
            Optional<HostPort> advertisedClient,
            HostPort node,
            Optional<HostPort> advertisedNode,
            HostPort metadata,
            boolean insecure,
            NamedListeners named) {}

    /**
     * The metadata quorum.
     *
     * @param peers the voters by their node ports; never empty
     */
    public record Quorum(List<Peer> peers, boolean isVoter, Duration electionTimeout) {
        public Quorum {
            peers = List.copyOf(peers);
        }
    }

    /** What topics are created with where nobody says otherwise. */
    public record Topics(int partitionCount, int replicationFactor) {}

    /** Sessions of brokers. */
    public record Sessions(
            Duration sessionTimeout, Duration heartbeatInterval, Duration drainTimeout) {}

    /** What the services allow. */
    public record Serving(long inflightBytesMax, boolean forwards, boolean reflection) {}

    /** This process' own log. */
    public record Own(boolean jsonLog, String logLevel, Optional<Path> logDirectory) {}

    /**
     * Puts the settings together.
     *
     * @throws io.kq.broker.config.StartRefusedException they contradict each other
     */
    public static NodeConfig from(Settings settings, Host host) {
        int nodeId = nodeId(settings, host);
        Listeners listeners = listeners(settings, nodeId);
        AccessConfig access = AccessConfig.of(settings);
        if (!listeners.insecure()) {
            ExposedPorts.of(settings, access.listeners()).forEach(NodeConfig::refuseExposed);
        }
        RemoteKeys.check(settings);
        Quorum quorum = quorum(settings, nodeId, listeners);
        Sessions sessions =
                new Sessions(
                        settings.get(NodeKeys.BROKER_SESSION_TIMEOUT),
                        settings.get(NodeKeys.BROKER_HEARTBEAT_INTERVAL),
                        settings.get(NodeKeys.DRAIN_TIMEOUT));
        if (sessions.heartbeatInterval().multipliedBy(2).compareTo(sessions.sessionTimeout()) > 0) {
            throw config(
                    "INVALID_CONFIG",
                    "broker.heartbeat.interval is more than half of broker.session.timeout, so one"
                            + " late heartbeat would end the session",
                    "set it to a third of broker.session.timeout or less");
        }
        return new NodeConfig(
                nodeId,
                settings.find(NodeKeys.RACK_ID).orElse(""),
                dataDirectories(settings),
                listeners,
                quorum,
                new Topics(
                        settings.get(NodeKeys.NUM_PARTITIONS),
                        settings.get(NodeKeys.DEFAULT_REPLICATION_FACTOR)),
                sessions,
                new Serving(
                        settings.get(NodeKeys.MAX_INFLIGHT_BYTES),
                        settings.get(NodeKeys.FORWARD_ENABLED),
                        settings.get(NodeKeys.REFLECTION_ENABLED)),
                access,
                new Own(
                        settings.get(NodeKeys.LOG_FORMAT).equals("json"),
                        settings.get(NodeKeys.LOGGING_LEVEL),
                        settings.find(NodeKeys.LOGGING_DIRECTORY).map(Path::of)),
                settings);
    }

    private static int nodeId(Settings settings, Host host) {
        Optional<Integer> given =
                settings.find(NodeKeys.NODE_ID)
                        .orElseThrow(() ->
                                config(
                                        "MISSING_CONFIG",
                                        "node.id is not set",
                                        "give each node a unique number, 0 or greater"));
        if (given.isPresent()) {
            return given.get();
        }
        if (!host.inPod()) {
            throw config(
                    "INVALID_CONFIG",
                    "node.id=auto outside of a pod: only a pod's host name provides a stable"
                            + " ordinal",
                    "set node.id to a number");
        }
        int ordinal =
                host.ordinal()
                        .orElseThrow(() ->
                                config(
                                        "INVALID_CONFIG",
                                        "node.id=auto, but the host name '"
                                                + host.name()
                                                + "' does not end with a number",
                                        "run it in a StatefulSet, or set node.id"));
        return ordinal + settings.get(NodeKeys.NODE_ID_OFFSET);
    }

    private static List<Path> dataDirectories(Settings settings) {
        List<Path> directories = new ArrayList<>();
        for (String text : settings.get(NodeKeys.DATA_DIRS).split(",", -1)) {
            if (text.isBlank()) {
                throw config(
                        "INVALID_CONFIG",
                        "data.dirs contains an empty entry",
                        "separate directories with a single comma");
            }
            Path directory = Path.of(text.strip()).toAbsolutePath().normalize();
            for (Path other : directories) {
                if (directory.startsWith(other) || other.startsWith(directory)) {
                    throw config(
                            "INVALID_CONFIG",
                            "data.dirs lists " + other + " and " + directory + ", which overlap",
                            "list one separate directory per disk");
                }
            }
            directories.add(directory);
        }
        ownMetadataDirectory(settings)
                .filter(own -> !own.equals(directories.get(0)))
                .ifPresent(own -> refuseOverlap(own, directories));
        return directories;
    }

    private static void refuseOverlap(Path metadata, List<Path> directories) {
        for (Path other : directories) {
            if (metadata.startsWith(other) || other.startsWith(metadata)) {
                throw config(
                        "INVALID_CONFIG",
                        "metadata.dir " + metadata + " overlaps the data directory " + other,
                        "name a directory on another volume, or remove metadata.dir");
            }
        }
    }

    private static Listeners listeners(Settings settings, int nodeId) {
        Listeners listeners =
                new Listeners(
                        settings.get(NodeKeys.LISTENERS),
                        settings.find(NodeKeys.ADVERTISED_LISTENERS),
                        settings.get(NodeKeys.NODE_LISTENER),
                        settings.find(NodeKeys.ADVERTISED_NODE_LISTENER)
                                .or(() -> ownAddress(settings, nodeId)),
                        settings.get(NodeKeys.METADATA_LISTENER),
                        settings.get(NodeKeys.SECURITY_INSECURE),
                        NamedListeners.of(settings));
        Map<String, HostPort> all = new HashMap<>(listeners.named().bySetting());
        all.putAll(
                Map.of(
                        NodeKeys.LISTENERS.name(), listeners.client(),
                        NodeKeys.NODE_LISTENER.name(), listeners.node(),
                        NodeKeys.METADATA_LISTENER.name(), listeners.metadata(),
                        NodeKeys.ADMIN_LISTENER.name(), settings.get(NodeKeys.ADMIN_LISTENER)));
        Optional<HostPort> registry = settings.find(SchemaKeys.LISTENER);
        registry.ifPresent(address -> all.put(SchemaKeys.LISTENER.name(), address));
        refuseOnePortTwice(all);
        return listeners;
    }

    /** The second one to be opened would be told that another process has it. */
    private static void refuseOnePortTwice(Map<String, HostPort> listeners) {
        Map<HostPort, String> taken = new HashMap<>();
        new TreeMap<>(listeners)
                .forEach((key, listener) -> {
                    String other = taken.put(listener, key);
                    if (other != null && listener.port() != 0) {
                        throw config(
                                "INVALID_CONFIG",
                                other + " and " + key + " are both " + listener,
                                "use a different port for each");
                    }
                });
    }

    private static void refuseExposed(String key, HostPort listener) {
        throw config(
                "INSECURE_LISTENER",
                key + "=" + listener + " is reachable from outside, without TLS",
                "set tls.cert, tls.key and tls.ca, or listen on 127.0.0.1, or set"
                        + " security.insecure=true in a network you trust");
    }

    private static Optional<HostPort> ownAddress(Settings settings, int nodeId) {
        return settings.find(NodeKeys.METADATA_PEERS).stream()
                .flatMap(List::stream)
                .filter(peer -> peer.nodeId() == nodeId)
                .map(Peer::address)
                .findFirst();
    }

    private static Quorum quorum(Settings settings, int nodeId, Listeners listeners) {
        List<Peer> peers =
                settings.find(NodeKeys.METADATA_PEERS)
                        .orElseGet(() -> List.of(new Peer(nodeId, listeners.node())));
        boolean isVoter = peers.stream().anyMatch(peer -> peer.nodeId() == nodeId);
        String roles = settings.get(NodeKeys.PROCESS_ROLES);
        // A controller that joins a running cluster starts as a non-voter.
        if (roles.startsWith("broker") && isVoter != roles.contains("metadata")) {
            throw config(
                    "INVALID_CONFIG",
                    "process.roles="
                            + roles
                            + ", but metadata.peers "
                            + (isVoter ? "names" : "does not name")
                            + " node "
                            + nodeId,
                    "remove process.roles: it is derived from metadata.peers");
        }
        boolean othersNeedPorts = isVoter && peers.size() > 1;
        if (othersNeedPorts && (listeners.node().port() == 0 || listeners.metadata().port() == 0)) {
            throw config(
                    "INVALID_CONFIG",
                    "node.listener and metadata.listener need fixed ports in a quorum with several"
                            + " voters",
                    "set port numbers; port 0 is only for a single voter");
        }
        for (Peer peer : peers) {
            boolean self = peer.nodeId() == nodeId;
            if (!self && (peer.address().port() == 0 || peer.address().isWildcard())) {
                throw config(
                        "INVALID_CONFIG",
                        "metadata.peers contains an address that nodes cannot connect to: " + peer,
                        "use the host and node port at which other nodes reach it");
            }
        }
        return new Quorum(peers, isVoter, settings.get(NodeKeys.METADATA_ELECTION_TIMEOUT));
    }
}
