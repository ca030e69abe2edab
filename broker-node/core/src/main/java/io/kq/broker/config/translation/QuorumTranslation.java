package io.kq.broker.config.translation;

import io.kq.broker.config.translation.Endpoints.Address;
import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates cluster membership. A node without {@code metadata.peers} bootstraps a cluster of its
 * own, so that setting is left out only if the file is that of a single node.
 */
final class QuorumTranslation {

    private static final String FIRST_CONTAINER = "1";

    private static final String PEERS = "metadata.peers";
    private static final String VOTERS = "controller.quorum.voters";
    private static final String BOOTSTRAP = "controller.quorum.bootstrap.servers";
    private static final String ZOOKEEPER = "zookeeper.connect";
    private static final String ROLES = "process.roles";
    private static final String OFFSETS_REPLICAS = "offsets.topic.replication.factor";

    private static final Pattern VOTER = Pattern.compile("(\\d+)@(.+):\\d+");

    /** Each needs as many brokers as its value. */
    private static final List<String> REPLICA_COUNTS =
            List.of(
                    "min.insync.replicas",
                    "default.replication.factor",
                    OFFSETS_REPLICAS,
                    "transaction.state.log.replication.factor",
                    "transaction.state.log.min.isr");

    private final KafkaFile file;
    private final KafkaListeners listeners;
    private final Draft draft;
    private final SettingsSource source;

    QuorumTranslation(
            KafkaFile file, KafkaListeners listeners, Draft draft, SettingsSource source) {
        this.source = source;
        this.file = file;
        this.listeners = listeners;
        this.draft = draft;
    }

    void run() {
        List<Property> sources = membershipLines(file);
        if (sources.isEmpty()) {
            withoutQuorum();
            return;
        }
        Property line = sources.get(0);
        draft.noteRest(sources.subList(1, sources.size()), line.key() + " overrides it");
        switch (line.key()) {
            case VOTERS -> voters(line);
            case BOOTSTRAP -> requireSingleNode(line, "it has no node ids", otherController(line));
            case ZOOKEEPER -> requireSingleNode(line, "kq has no ZooKeeper", otherBroker(line));
            default -> {}
        }
    }

    private void withoutQuorum() {
        String why = "no line names the voters";
        // A single role is also a node's own setting, which the node checks against its peers.
        if (GeneralTranslation.hasCombinedRoles(file)) {
            Property roles = file.find(ROLES).orElseThrow();
            requireSingleNode(roles, why, Optional.empty());
            draft.set(roles, ROLES, "auto");
        } else if (source != SettingsSource.PROPERTIES_FILE) {
            // A properties file without these lines may be a node's own.
            lineOfSeveralNodes()
                    .ifPresent(line -> refuse(line, "it needs several nodes, and " + why));
        }
    }

    private void voters(Property line) {
        List<String> peers = new ArrayList<>();
        Set<String> hosts = new HashSet<>();
        for (String entry : KafkaFile.list(line.value())) {
            Matcher voter = VOTER.matcher(entry);
            if (!voter.matches()) {
                refuse(line, "it is not a list of ID@HOST:PORT");
                return;
            }
            if (!hosts.add(voter.group(2))) {
                refuse(line, "two voters share a host, so each needs a node.listener of its own");
                return;
            }
            peers.add(voter.group(1) + "@" + voter.group(2) + ":" + listeners.nodePort());
        }
        draft.note(line, "each port is that voter's node.listener");
        draft.set(line, PEERS, String.join(",", peers));
    }

    private void requireSingleNode(Property line, String why, Optional<String> signOfOthers) {
        signOfOthers
                .or(() -> lineOfSeveralNodes().map(sign -> sign.key() + " needs several nodes"))
                .ifPresentOrElse(
                        sign -> refuse(line, why + ", and " + sign),
                        () ->
                                draft.note(
                                        line,
                                        why
                                                + "; this is taken for a single node, which needs"
                                                + " no "
                                                + PEERS));
    }

    private void refuse(Property line, String why) {
        draft.refuse(
                line,
                why
                        + ". Set "
                        + (source == SettingsSource.CONTAINER ? "KQ_CONF_METADATA_PEERS" : PEERS)
                        + " to ID@HOST:"
                        + listeners.nodePort()
                        + " of 1, 3 or 5 voters, or each node forms a cluster of its own");
    }

    private Optional<Property> lineOfSeveralNodes() {
        return file.lines().stream()
                .filter(line ->
                        REPLICA_COUNTS.contains(line.key())
                                ? exceedsOne(line.key())
                                : listsVoters(line))
                .findFirst();
    }

    /** Whatever its key: Bitnami's {@code initial.controllers}, or a misspelt one. */
    private static boolean listsVoters(Property line) {
        return KafkaFile.list(line.value()).stream().filter(VOTER.asPredicate()).count() > 1;
    }

    private boolean exceedsOne(String key) {
        return KafkaFile.number(file.value(key)).orElse(0L) > 1;
    }

    private Optional<String> otherController(Property line) {
        return KafkaFile.list(line.value()).stream().allMatch(this::isOwnController)
                ? Optional.empty()
                : Optional.of("it lists an address that is not this node's");
    }

    private boolean isOwnController(String entry) {
        Address listed = Endpoints.addresses("C://" + entry).get("C");
        Address own = listeners.controllerAddress().orElse(null);
        if (listed == null || own == null || listed.port() != own.port()) {
            return false;
        }
        Set<String> hosts = new HashSet<>(Set.of(own.host()));
        Endpoints.addresses(file.value("advertised.listeners"))
                .values()
                .forEach(address -> hosts.add(address.host()));
        if (own.host().matches("|0\\.0\\.0\\.0|\\[::]|localhost|127\\.0\\.0\\.1")) {
            hosts.addAll(Set.of("localhost", "127.0.0.1"));
        }
        return hosts.contains(listed.host());
    }

    /**
     * Such a file names no other broker. A container asks ZooKeeper. Of a cluster's files at most
     * one passes, because ids are unique: 0 as in Kafka's sample.
     */
    private Optional<String> otherBroker(Property line) {
        if (KafkaFile.list(line.value()).size() > 1) {
            return Optional.of("an ensemble suggests several brokers");
        }
        if (source == SettingsSource.PROPERTIES_FILE && !brokerId(file).equals("0")) {
            return Optional.of("it may have other brokers (if not, remove this setting)");
        }
        boolean isLocal = KafkaFile.value(line).matches("(localhost|127\\.0\\.0\\.1)([:/].*)?");
        return isLocal || KafkaFile.number(file.value(OFFSETS_REPLICAS)).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "the default of "
                                + OFFSETS_REPLICAS
                                + " needs three brokers (for a single broker, set it to 1)");
    }

    private static String brokerId(KafkaFile file) {
        return file.value("broker.id").isEmpty() ? file.value("node.id") : file.value("broker.id");
    }

    /** Present if {@code zookeeper.connect} decides the membership. */
    static Optional<ZooKeeperBroker> zooKeeperBroker(KafkaFile file) {
        return membershipLines(file).stream()
                .findFirst()
                .filter(line -> line.key().equals(ZOOKEEPER))
                .map(line ->
                        new ZooKeeperBroker(
                                line, brokerId(file).equals(FIRST_CONTAINER), identity(file)));
    }

    /** ZooKeeper would generate a missing id, so then only the address tells brokers apart. */
    private static String identity(KafkaFile file) {
        String id = brokerId(file);
        return id.matches("\\d+") ? "id=" + id : "advertised=" + file.value("advertised.listeners");
    }

    /** The first overrides the others. */
    static List<Property> membershipLines(KafkaFile file) {
        return Stream.of(PEERS, VOTERS, BOOTSTRAP, ZOOKEEPER)
                .filter(key -> !file.value(key).isEmpty())
                .flatMap(key -> file.find(key).stream())
                .toList();
    }
}
