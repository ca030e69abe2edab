package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.health.NodeReport.Details;
import io.kq.broker.health.NodeReport.Directory;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionSummary;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.PartitionsPinned;
import io.kq.metadata.record.VoterSet;
import io.kq.metadata.record.VoterSet.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/** Three healthy voters with two shards, all led by node 0, until a test says otherwise. */
final class SampleCluster {

    static final int SHARDS = 2;
    static final List<Integer> ALL = List.of(0, 1, 2);

    private final HandMadeMetadata brokers = new HandMadeMetadata();
    private final Map<String, TopicImage> topics = new TreeMap<>();
    private final Map<Integer, Group> groups = new TreeMap<>();
    private final Map<Integer, UnaryOperator<NodeReport>> edits = new TreeMap<>();
    private final Set<Integer> unresponsive = new TreeSet<>();
    private final Set<Integer> drained = new TreeSet<>();
    private final List<MetadataRecord> pins = new ArrayList<>();
    private List<Voter> voters = ALL.stream().map(SampleCluster::voter).toList();
    private Predicate<String> visible = topic -> true;
    private boolean votersWritten = true;

    /** A Raft group; {@code unheard} are the voters that its leader does not hear. */
    private record Group(int leader, List<Voter> voters, Set<Integer> unheard, long lag) {}

    SampleCluster() {
        ALL.forEach(this::broker);
        voters(voters);
    }

    static Voter voter(int id) {
        return new Voter(id, new UUID(0, id), "kq-" + id, 9093);
    }

    /** The voter of the same node after {@code replace-voter}. */
    static Voter successor(int id) {
        return new Voter(id, new UUID(1, id), "kq-" + id, 9093);
    }

    SampleCluster broker(int id) {
        brokers.broker(id, 9092, 1);
        return this;
    }

    /** The voters of all groups. */
    SampleCluster voters(List<Voter> all) {
        IntStream.range(0, SHARDS)
                .forEach(shard -> groups.put(shard, new Group(0, all, Set.of(), 0)));
        return metadataVoters(all);
    }

    /** A change that the shards have not followed. */
    SampleCluster metadataVoters(List<Voter> changed) {
        voters = changed;
        groups.put(RaftView.METADATA, new Group(0, changed, Set.of(), 0));
        return this;
    }

    /** The metadata does not list the voters yet, so no shard has started. */
    SampleCluster justBootstrapped() {
        votersWritten = false;
        groups.keySet().retainAll(Set.of(RaftView.METADATA));
        return this;
    }

    SampleCluster leader(int group, int leader) {
        return change(group, old -> new Group(leader, old.voters(), old.unheard(), old.lag()));
    }

    SampleCluster unheard(int group, int node) {
        return change(group, old -> new Group(old.leader(), old.voters(), Set.of(node), old.lag()));
    }

    SampleCluster lag(long lag) {
        return change(
                RaftView.METADATA,
                old -> new Group(old.leader(), old.voters(), old.unheard(), lag));
    }

    private SampleCluster change(int group, UnaryOperator<Group> change) {
        groups.put(group, change.apply(Objects.requireNonNull(groups.get(group))));
        return this;
    }

    /** Stopped, and nothing has noticed yet. */
    SampleCluster unresponsive(int node) {
        unresponsive.add(node);
        return this;
    }

    /** Stopped and fenced. */
    SampleCluster down(int node) {
        brokers.down(node);
        return unresponsive(node);
    }

    SampleCluster drained(int node) {
        drained.add(node);
        return this;
    }

    /** Runs a version that reports its directories only. */
    SampleCluster older(int node) {
        edits.put(node, report -> new NodeReport(node, report.directories(), Optional.empty()));
        return this;
    }

    SampleCluster remote(int node, RemoteReport remote) {
        edits.put(
                node,
                report ->
                        new NodeReport(
                                report.nodeId(),
                                report.directories(),
                                report.details(),
                                report.stores(),
                                report.queueProblems(),
                                remote,
                                List.of()));
        return this;
    }

    SampleCluster directory(int node, DiskHealth state, int quarantined, boolean indexMissing) {
        Directory directory = new Directory("/data", state, "I/O error", quarantined, indexMissing);
        edits.put(node, report -> new NodeReport(node, List.of(directory), report.details()));
        return this;
    }

    SampleCluster details(int node, UnaryOperator<Details> change) {
        edits.put(
                node,
                report -> new NodeReport(node, report.directories(), report.details().map(change)));
        return this;
    }

    SampleCluster topic(String name, Map<String, String> configs, PartitionImage partition) {
        topics.put(
                name,
                new TopicImage(
                        new UUID(7, topics.size()), name, List.of(partition), configs, false, 0));
        return this;
    }

    /** A topic of one partition with three replicas and min.insync.replicas=2. */
    SampleCluster topic(String name, int leader, List<Integer> isr) {
        return topic(
                name,
                Map.of("min.insync.replicas", "2"),
                new PartitionImage(ALL, isr, List.of(), leader, 1, 1));
    }

    /** The topic's one partition has an explicit assignment. */
    SampleCluster pinned(String topic) {
        pins.add(
                new PartitionsPinned(
                        Objects.requireNonNull(topics.get(topic)).id(), List.of(0), true));
        return this;
    }

    SampleCluster visible(Predicate<String> topic) {
        visible = topic;
        return this;
    }

    NodeReport report(int node) {
        List<RaftView> views = new ArrayList<>();
        groups.forEach((number, group) -> {
            if (voters.stream().anyMatch(v -> v.nodeId() == node && group.voters().contains(v))) {
                views.add(view(node, number, group));
            }
        });
        int controller = Objects.requireNonNull(groups.get(RaftView.METADATA)).leader();
        NodeReport report =
                new NodeReport(
                        node,
                        List.of(),
                        Optional.of(new Details(controller, views, Map.of(), 0, List.of())));
        return edits.getOrDefault(node, UnaryOperator.identity()).apply(report);
    }

    private static RaftView view(int node, int number, Group group) {
        boolean leads = group.leader() == node;
        List<RaftView.Member> members = new ArrayList<>();
        for (Voter voter : group.voters()) {
            int id = voter.nodeId();
            boolean up = leads ? !group.unheard().contains(id) : id == node || id == group.leader();
            long lag = id == node ? 0 : leads ? group.lag() : -1;
            members.add(new RaftView.Member(id, voter.directoryId(), up, lag));
        }
        return new RaftView(number, group.leader(), 3, members);
    }

    MetadataImage image() {
        MetadataImage base = brokers.image();
        Map<Integer, BrokerImage> all = new TreeMap<>(base.brokers());
        drained.forEach(id ->
                all.put(
                        id,
                        new BrokerImage(
                                id,
                                new UUID(id, 1),
                                1,
                                List.of(),
                                "",
                                List.of(),
                                false,
                                true,
                                true,
                                "test",
                                0,
                                false,
                                false)));
        PMap<UUID, String> names = HashTreePMap.empty();
        for (TopicImage topic : topics.values()) {
            names = names.plus(topic.id(), topic.name());
        }
        MetadataImage unpinned =
                new MetadataImage(
                        base.index(),
                        base.term(),
                        new MetadataImage.ClusterInfo(
                                "sample", 0, SHARDS, TreePMap.empty(), 0, List.of()),
                        TreePMap.from(all),
                        TreePMap.from(topics),
                        names,
                        PartitionSummary.of(topics),
                        0,
                        votersWritten ? new VoterSet(1, voters) : VoterSet.EMPTY,
                        base.coordination(),
                        base.acls(),
                        base.brokerConfigs(),
                        base.groupConfigs(),
                        base.quotas(),
                        base.users(),
                        base.balancer(),
                        base.tiers(),
                        base.mirrors(),
                        base.requests());
        return pins.isEmpty() ? unpinned : ImageTransition.applyStrictly(unpinned, pins).after();
    }

    /** As {@code GetHealth} sees it through {@code node}. */
    Assessment askedAt(int node) {
        MetadataImage image = image();
        Map<Integer, NodeReport> reports = new TreeMap<>();
        image.brokers().keySet().stream()
                .filter(id -> !unresponsive.contains(id))
                .forEach(id -> reports.put(id, report(id)));
        return HealthModel.assess(new HealthFacts(node, image, reports, unresponsive, visible));
    }

    /** As the metrics of {@code node} see it. */
    Assessment localTo(int node) {
        return HealthModel.assess(
                new HealthFacts(node, image(), Map.of(node, report(node)), Set.of(), visible));
    }

    List<FindingKind> kinds() {
        return askedAt(0).findings().stream().map(Finding::kind).toList();
    }

    Finding finding(FindingKind kind) {
        List<Finding> found =
                askedAt(0).findings().stream().filter(one -> one.kind() == kind).toList();
        assertThat(found).as("%s among %s", kind, kinds()).hasSize(1);
        return found.get(0);
    }
}
