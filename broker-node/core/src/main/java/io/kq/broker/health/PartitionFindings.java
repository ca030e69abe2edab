package io.kq.broker.health;

import io.kq.broker.health.Assessment.PartitionCounts;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.decision.ElectionDecisions;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Findings about partitions. Pure. */
final class PartitionFindings {

    private static final String UNCLEAN_ELECTION = "kq leaders --elect --election-type unclean ";

    private final HealthFacts facts;
    private final Tally undecided = new Tally();
    private final Tally offline = new Tally();
    private final Tally underMinIsr = new Tally();
    private final Tally minIsrTooHigh = new Tally();
    private final Tally underReplicated = new Tally();

    /** Under-replicated because a broker is down, and out of the balancer's reach. */
    private final Tally pinnedOnDown = new Tally();

    /** Whether an offline partition has no leader at all, rather than an unresponsive one. */
    private boolean leaderless;

    /** Unlike {@link #underMinIsr}, this includes offline and misconfigured partitions. */
    private int underMinIsrTotal;

    /** Partitions with the same fault, and the nodes that they need. */
    private final class Tally {
        private final List<TopicPartition> visible = new ArrayList<>();
        private final Set<Integer> nodes = new HashSet<>();
        private final Set<Integer> replicas = new HashSet<>();
        private int count;

        /** Those of {@link #nodes} that have a leader to fetch from. */
        private final Set<Integer> following = new HashSet<>();

        private boolean anyOffline;

        void add(TopicPartition partition, PartitionImage state, Stream<Integer> needed) {
            count++;
            replicas.addAll(state.replicas());
            boolean led = state.hasLeader() && !facts.unresponsive().contains(state.leader());
            anyOffline |= !led;
            needed.forEach(node -> {
                nodes.add(node);
                if (led) {
                    following.add(node);
                }
            });
            if (visible.size() < Phrases.NAMES_MAX
                    && facts.topicVisible().test(partition.topic())) {
                visible.add(partition);
            }
        }

        String problem(String singularVerb, String pluralVerb, String rest) {
            return Phrases.count(count, "partition", singularVerb, pluralVerb)
                    + " "
                    + rest
                    + Phrases.listing(visible, count);
        }

        List<Integer> nodes(Predicate<Integer> wanted) {
            return nodes.stream().filter(wanted).sorted().toList();
        }

        /** The command lists the partitions that have no leader, and asks before it elects. */
        String uncleanElection() {
            return count > 1 ? UNCLEAN_ELECTION + "--all-topic-partitions" : uncleanElectionOfOne();
        }

        String uncleanElectionOfOne() {
            return UNCLEAN_ELECTION
                    + (visible.isEmpty()
                            ? "(with --topic and --partition)"
                            : String.format(
                                    Locale.ROOT,
                                    "--topic %s --partition %s",
                                    visible.get(0).topic(),
                                    visible.get(0).partition()));
        }
    }

    PartitionFindings(HealthFacts facts) {
        this.facts = facts;
        // A partition that is intact in the metadata is affected only if its leader hangs.
        boolean leaderMayHang = facts.unresponsive().stream().anyMatch(facts.image()::isUp);
        (leaderMayHang ? facts.census().all() : facts.census().degraded())
                .forEach(partition -> add(partition.topic(), partition.name(), partition.state()));
    }

    private void add(TopicImage topic, TopicPartition id, PartitionImage partition) {
        int minIsr = topic.minIsr(partition);
        boolean belowMinIsr = partition.isr().size() < minIsr;
        underMinIsrTotal += belowMinIsr ? 1 : 0;
        if (partition.isUnderReplicated()) {
            underReplicated.add(
                    id, partition, partition.replicas().stream().filter(partition::misses));
            addIfPinned(topic, id, partition);
        }
        if (ElectionDecisions.waitsForUnclean(partition)) {
            undecided.add(id, partition, partition.replicas().stream());
        } else if (!partition.hasLeader()) {
            leaderless = true;
            offline.add(
                    id,
                    partition,
                    Stream.concat(partition.isr().stream(), partition.elr().stream()));
        } else if (facts.unresponsive().contains(partition.leader())) {
            offline.add(id, partition, Stream.of(partition.leader()));
        } else if (partition.replicas().size() < minIsr) {
            minIsrTooHigh.add(id, partition, Stream.empty());
        } else if (belowMinIsr) {
            underMinIsr.add(id, partition, partition.replicas().stream().filter(partition::misses));
        }
    }

    private void addIfPinned(TopicImage topic, TopicPartition id, PartitionImage partition) {
        if (facts.image().balancer().pinned().of(topic.id()).test(id.partition())) {
            List<Integer> down =
                    partition.replicas().stream()
                            .filter(node -> partition.misses(node) && !facts.isUp(node))
                            .toList();
            if (!down.isEmpty()) {
                pinnedOnDown.add(id, partition, down.stream());
            }
        }
    }

    PartitionCounts counts() {
        return new PartitionCounts(
                facts.census().partitionCount(),
                offline.count + undecided.count,
                underReplicated.count,
                underMinIsrTotal);
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (undecided.count > 0) {
            findings.add(undecided());
        }
        if (offline.count > 0) {
            findings.add(offline());
        }
        if (underMinIsr.count > 0) {
            findings.add(underMinIsr());
        }
        if (minIsrTooHigh.count > 0) {
            findings.add(minIsrTooHigh());
        }
        if (underReplicated.count > 0) {
            findings.add(underReplicated());
        }
        facts.reports().keySet().forEach(node -> halted(node).ifPresent(findings::add));
        singleReplica().ifPresent(findings::add);
        return findings;
    }

    private Finding undecided() {
        List<Integer> missing = undecided.nodes(node -> !facts.isUp(node));
        List<String> steps = new ArrayList<>();
        if (missing.isEmpty()) {
            steps.add("all replicas are up: wait until their logs are open and compared");
            steps.add(
                    "if it stays offline, no readable log has all committed records (see the active"
                            + " controller's log): repair the disk or restore the newest copy of"
                            + " the data");
        } else {
            steps.add("start " + Phrases.nodes(missing) + ", so that the logs can be compared");
        }
        steps.add("kq topics --describe --unavailable-partitions");
        steps.add(undecided.uncleanElection() + " (last resort: acknowledged records may be lost)");
        return new Finding(
                FindingKind.PARTITION_UNDECIDED,
                undecided.count,
                undecided.problem("is", "are", "offline until a complete replica is found"),
                "A replica came back with older data or may have lost unsynced writes, and"
                        + " electing it could lose acknowledged records. All files are kept.",
                steps);
    }

    private Finding offline() {
        List<Integer> missing = offline.nodes(node -> !facts.isUp(node));
        List<Integer> others =
                offline.replicas.stream()
                        .filter(node -> !facts.isUp(node) && !missing.contains(node))
                        .toList();
        List<String> steps = new ArrayList<>();
        steps.add(
                missing.isEmpty()
                        ? "read the log of " + Phrases.nodes(offline.nodes)
                        : "start " + Phrases.nodes(missing));
        if (!others.isEmpty()) {
            steps.add(
                    "start "
                            + Phrases.nodes(others)
                            + " too: after an unclean restart, the logs of all replicas are"
                            + " compared");
        }
        steps.add("kq topics --describe --unavailable-partitions");
        // The controller elects uncleanly only where the metadata names no leader.
        if (leaderless) {
            steps.add(
                    offline.uncleanElection()
                            + " (last resort, if the disks are lost: acknowledged records may be"
                            + " lost)");
        }
        return new Finding(
                FindingKind.PARTITION_OFFLINE,
                offline.count,
                offline.problem("is", "are", "offline"),
                "Without a responding leader, a partition can be neither read nor written.",
                steps);
    }

    private Finding underMinIsr() {
        List<String> steps = stepsToRejoin(underMinIsr);
        steps.add("do not lower min.insync.replicas: the next failure would lose records");
        steps.add("kq topics --describe --under-min-isr-partitions");
        return new Finding(
                FindingKind.UNDER_MIN_ISR,
                underMinIsr.count,
                underMinIsr.problem("is", "are", "below min.insync.replicas"),
                "All writes are rejected, except those of Kafka clients with acks 0 or 1. Reads"
                        + " continue.",
                steps);
    }

    private Finding minIsrTooHigh() {
        return Finding.of(
                FindingKind.MIN_ISR_TOO_HIGH,
                minIsrTooHigh.count,
                minIsrTooHigh.problem("has", "have", "fewer replicas than min.insync.replicas"),
                "The setting can never be met, so writes are rejected. Reads continue.",
                "kq configs --alter --topic "
                        + minIsrTooHigh.visible.stream()
                                .map(TopicPartition::topic)
                                .findFirst()
                                .orElse("T")
                        + " --delete-config min.insync.replicas");
    }

    private Finding underReplicated() {
        List<String> steps = stepsToRejoin(underReplicated);
        if (pinnedOnDown.count > 0) {
            steps.add(stepToRepairPinned());
        }
        steps.add("kq topics --describe --under-replicated-partitions");
        return new Finding(
                FindingKind.UNDER_REPLICATED,
                underReplicated.count,
                underReplicated.problem("is", "are", "under-replicated"),
                "Replicas on "
                        + Phrases.nodes(underReplicated.nodes)
                        + " are out of sync. One more failure may stop writes.",
                steps);
    }

    private String stepToRepairPinned() {
        String pinned =
                pinnedOnDown.problem(
                        "is",
                        "are",
                        "pinned, so the balancer does not repair "
                                + (pinnedOnDown.count == 1 ? "it" : "them"));
        return "if "
                + Phrases.nodes(pinnedOnDown.nodes)
                + " will not return: kq cluster balance --unpin "
                + pinnedOnDown.visible.stream().map(TopicPartition::topic).findFirst().orElse("T")
                + ", or kq reassign ("
                + pinned.substring(0, pinned.length() - 1)
                + ")";
    }

    private List<String> stepsToRejoin(Tally tally) {
        List<String> steps = new ArrayList<>();
        List<Integer> down = tally.nodes(node -> !facts.isUp(node));
        if (!down.isEmpty()) {
            steps.add("start " + Phrases.nodes(down));
        }
        tally.nodes(node -> facts.isUp(node) && !facts.image().isActive(node)).stream()
                .limit(Phrases.IDS_MAX)
                .forEach(drained -> steps.add("kq node undrain " + drained + " (it is drained)"));
        if (tally.anyOffline) {
            steps.add(
                    "bring the offline partitions back first: no replica catches up without a"
                            + " leader");
        }
        List<Integer> fetching =
                tally.nodes(node ->
                        facts.isUp(node)
                                && facts.image().isActive(node)
                                && tally.following.contains(node));
        List<Integer> faulty = fetching.stream().filter(this::hasStorageFault).toList();
        if (!faulty.isEmpty()) {
            steps.add(
                    "repair the storage of "
                            + Phrases.nodes(faulty)
                            + " (see the other findings): a replica there may be unable to catch"
                            + " up");
        }
        List<Integer> behind = fetching.stream().filter(node -> !faulty.contains(node)).toList();
        if (!behind.isEmpty()) {
            steps.add(
                    "wait for "
                            + Phrases.nodes(behind)
                            + " to catch up; if it takes long, check the disk and network");
        }
        return steps;
    }

    private boolean hasStorageFault(int node) {
        NodeReport report = facts.reports().get(node);
        return report != null
                && (report.directories().stream()
                                .anyMatch(one -> one.state() != DiskHealth.WRITABLE)
                        || report.details()
                                .filter(own -> !own.haltedReplicas().isEmpty())
                                .isPresent());
    }

    private Optional<Finding> halted(int node) {
        Tally halted = new Tally();
        for (TopicPartition id :
                facts.details(node).map(NodeReport.Details::haltedReplicas).orElse(List.of())) {
            facts.image()
                    .topic(id.topic())
                    .filter(topic -> id.partition() < topic.partitions().size())
                    .map(topic -> topic.partitions().get(id.partition()))
                    .ifPresent(
                            partition -> halted.add(id, partition, partition.replicas().stream()));
        }
        if (halted.count == 0) {
            return Optional.empty();
        }
        List<Integer> missing = halted.nodes(other -> !facts.isUp(other));
        List<String> steps = new ArrayList<>();
        steps.add("copy these partitions' directories on node " + node + " to a safe place first");
        if (!missing.isEmpty()) {
            steps.add("start " + Phrases.nodes(missing) + ", which may have the records too");
        }
        steps.add(
                "to give these records up: stop node "
                        + node
                        + ", delete the partition's directory there, and start it");
        steps.add(
                halted.uncleanElectionOfOne()
                        + " (last resort, with the partition's other replicas stopped and a"
                        + " majority of the voters up: keeps the records on node "
                        + node
                        + " and loses those written to the current leader since)");
        return Optional.of(
                new Finding(
                        FindingKind.REPLICA_HALTED,
                        halted.count,
                        halted.problem("has", "have", "stopped replicating on broker " + node),
                        "The leader lacks committed records that this replica has. The replica"
                                + " keeps them instead of truncating its log.",
                        steps));
    }

    private Optional<Finding> singleReplica() {
        List<String> topics =
                facts.image().topics().values().stream()
                        .filter(topic -> topic.replicationFactor() == 1)
                        .map(TopicImage::name)
                        .toList();
        if (topics.isEmpty() || facts.image().replicaHosts().size() < 2) {
            return Optional.empty();
        }
        List<String> visible = topics.stream().filter(facts.topicVisible()).toList();
        return Optional.of(
                Finding.of(
                        FindingKind.SINGLE_REPLICA,
                        topics.size(),
                        Phrases.count(topics.size(), "topic", "has", "have")
                                + " one replica"
                                + Phrases.listing(visible, topics.size()),
                        "A partition is offline while its broker is down, and lost with its disk.",
                        String.format(
                                Locale.ROOT,
                                "kq reassign --execute --topic %s --replication-factor %s --wait",
                                visible.isEmpty() ? "T" : visible.get(0),
                                Math.min(3, facts.image().replicaHosts().size()))));
    }
}
