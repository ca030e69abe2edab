package io.kq.cli.fake;

import io.kq.client.admin.AclsCreated;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigDescription.Source;
import io.kq.client.admin.ConfigDescription.Synonym;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.DeletionOutcome;
import io.kq.client.admin.ElectionOutcome;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.NewPartitions;
import io.kq.client.admin.PlacementWish;
import io.kq.client.admin.ProbeStep;
import io.kq.client.admin.ReassignmentDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What operators do to a {@link FakeCluster}: partitions and configs are really changed, the rest
 * is answered as a test asked for. Everything asked is written down.
 */
public final class FakeOperator {

    private final FakeCluster cluster;
    private final List<ProbeStep> probeSteps = new ArrayList<>();
    private volatile Optional<HealthReport> healthReport = Optional.empty();
    private final List<String> asked = new ArrayList<>();
    private final List<ElectionOutcome> elections = new ArrayList<>();
    private final Map<TopicPartition, List<Integer>> plan = new TreeMap<>();
    private final Deque<TopicPartition> deleted = new ArrayDeque<>();
    private String deletedOnceBegun = "";
    private final List<List<ReassignmentDescription>> ongoing = new ArrayList<>();
    private final Map<TopicPartition, Long> logStarts = new TreeMap<>();
    private final Map<TopicPartition, RejectedException> deletionRefusals = new TreeMap<>();
    private AclRules acls = AclRules.NONE;
    private final FakeQuotas quotas = new FakeQuotas();
    private final FakeUsers users = new FakeUsers();
    private final FakeBalancer balancer = new FakeBalancer();

    /** What brokers write to their logs, by id; of all under the empty name. */
    private final Map<String, String> levels = new TreeMap<>();

    private int remainingLeaders;
    private boolean neededByWrites;
    private boolean tooManyElectionResults;

    FakeOperator(FakeCluster cluster) {
        this.cluster = cluster;
    }

    public FakeBalancer balancer() {
        return balancer;
    }

    /** What was asked, in short. */
    public List<String> asked() {
        return asked;
    }

    /** Deleting records of this partition is refused. */
    public void refuseDeletion(TopicPartition partition, RejectedException why) {
        deletionRefusals.put(partition, why);
    }

    long logStart(TopicPartition partition) {
        return logStarts.getOrDefault(partition, 0L);
    }

    DeletionOutcome deleteBefore(TopicPartition partition, long offset) {
        asked.add("delete " + partition + " before " + offset);
        RejectedException refusal = deletionRefusals.get(partition);
        if (refusal != null) {
            return DeletionOutcome.refused(refusal);
        }
        return DeletionOutcome.done(logStarts.merge(partition, offset, Math::max));
    }

    /** The next election comes to this. */
    public void electionComesTo(ElectionOutcome outcome) {
        elections.add(outcome);
    }

    /** The results of an election for all partitions do not fit in a message. */
    public void hasTooManyElectionResults() {
        tooManyElectionResults = true;
    }

    /** A plan has this. */
    public void plans(TopicPartition partition, List<Integer> replicas) {
        plan.put(partition, replicas);
    }

    /** So many plans have this too, of a topic that is deleted when one wants to begin. */
    public void plansWhatIsDeleted(TopicPartition partition, int plans) {
        deleted.addAll(Collections.nCopies(plans, partition));
    }

    /** The topic is deleted as soon as anything is moved. */
    public void deletesOnceBegun(String topic) {
        deletedOnceBegun = topic;
    }

    /** Asked once for what is under way, it is this; after the last of them nothing is. */
    public void isUnderWay(ReassignmentDescription... reassignments) {
        ongoing.add(List.of(reassignments));
    }

    /** Without any one broker partitions would refuse writes. */
    public void needsAllForWrites() {
        neededByWrites = true;
    }

    /** A drained broker leads on so many. */
    public void leavesLeaders(int count) {
        remainingLeaders = count;
    }

    TopicDescription createPartitions(NewPartitions partitions) {
        asked.add(
                "partitions "
                        + partitions.topic()
                        + " "
                        + partitions.partitionCount()
                        + " "
                        + partitions.assignments());
        return cluster.grow(partitions.topic(), partitions.partitionCount());
    }

    List<ConfigDescription> describeConfigs(ConfigResource resource) {
        if (resource.type() == ConfigResource.Type.GROUP) {
            return List.of(
                    described(
                            List.of(
                                    new Synonym(
                                            "consumer.session.timeout.ms", "9000", Source.GROUP)),
                            false),
                    described(
                            List.of(
                                    new Synonym(
                                            "consumer.heartbeat.interval.ms", "500", Source.NODE)),
                            false));
        }
        if (resource.type() == ConfigResource.Type.BROKER) {
            return describedBroker(resource.name());
        }
        Map<String, String> set = cluster.topic(resource.name()).configs();
        return Arrays.stream(TopicConfig.values())
                .sorted(Comparator.comparing(TopicConfig::key))
                .map(config -> described(config, set.get(config.key())))
                .toList();
    }

    /** Its id, and what was set for it, for all, and by default. */
    private List<ConfigDescription> describedBroker(String name) {
        List<Synonym> level = new ArrayList<>();
        if (!name.isEmpty() && levels.containsKey(name)) {
            level.add(new Synonym("logging.level", levels.get(name), Source.BROKER));
        }
        if (levels.containsKey("")) {
            level.add(new Synonym("logging.level", levels.get(""), Source.ALL_BROKERS));
        }
        level.add(new Synonym("logging.level", "info", Source.DEFAULT));
        ConfigDescription logging = described(level, false);
        return name.isEmpty()
                ? List.of(logging)
                : List.of(
                        logging,
                        described(List.of(new Synonym("node.id", name, Source.NODE)), true));
    }

    private static ConfigDescription described(List<Synonym> synonyms, boolean readOnly) {
        Synonym first = synonyms.get(0);
        return new ConfigDescription(
                first.name(), first.value(), first.source(), readOnly, false, "", synonyms);
    }

    private static ConfigDescription described(TopicConfig config, @Nullable String set) {
        List<Synonym> synonyms = new ArrayList<>();
        if (set != null) {
            synonyms.add(new Synonym(config.key(), set, Source.TOPIC));
        }
        synonyms.add(new Synonym(config.key(), config.defaultValue(), Source.DEFAULT));
        return new ConfigDescription(
                config.key(),
                synonyms.get(0).value(),
                synonyms.get(0).source(),
                false,
                false,
                config.doc(),
                synonyms);
    }

    List<String> alterConfigs(
            ConfigResource resource, Map<String, Optional<String>> changes, boolean validateOnly) {
        if (resource.type() == ConfigResource.Type.GROUP) {
            throw new RejectedException(ErrorCode.UNKNOWN_CONFIG, "No such group config.");
        }
        if (resource.type() == ConfigResource.Type.BROKER) {
            if (!changes.keySet().equals(Set.of("logging.level"))) {
                throw new RejectedException(ErrorCode.INVALID_CONFIG, "It needs a restart.");
            }
            changes.getOrDefault("logging.level", Optional.empty())
                    .ifPresentOrElse(
                            level -> levels.put(resource.name(), level),
                            () -> levels.remove(resource.name()));
            return List.of();
        }
        Map<String, String> set = new TreeMap<>();
        changes.forEach((key, value) -> value.ifPresent(text -> set.put(key, text)));
        TopicConfig.checkAll(set);
        asked.add("configs " + resource.name() + " " + new TreeMap<>(changes));
        if (!validateOnly) {
            cluster.configure(resource.name(), changes);
        }
        return TopicConfig.warnings(set);
    }

    List<ElectionOutcome> electLeaders(boolean unclean, List<TopicPartition> partitions) {
        asked.add("elect " + (unclean ? "unclean " : "preferred ") + partitions);
        if (partitions.isEmpty() && tooManyElectionResults) {
            throw new RejectedException(ErrorCode.MESSAGE_TOO_LARGE, "exceeds maximum size");
        }
        return List.copyOf(elections);
    }

    int alterReplicas(Map<TopicPartition, Optional<List<Integer>>> targets, boolean validateOnly) {
        targets.keySet().forEach(id -> cluster.topic(id.topic()));
        asked.add((validateOnly ? "check " : "replicas ") + new TreeMap<>(targets));
        if (!validateOnly) {
            plan.keySet().removeAll(targets.keySet());
            targets.forEach((id, replicas) -> replicas.ifPresent(ids -> cluster.place(id, ids)));
            boolean _ = cluster.removeTopic(deletedOnceBegun);
        }
        return targets.size();
    }

    List<ReassignmentDescription> listReassignments() {
        return ongoing.isEmpty() ? List.of() : ongoing.remove(0);
    }

    SortedMap<TopicPartition, List<Integer>> planReassignments(PlacementWish wish) {
        asked.add("plan " + wish);
        SortedMap<TopicPartition, List<Integer>> answer = new TreeMap<>(plan);
        if (!deleted.isEmpty()) {
            answer.put(deleted.remove(), List.of(0));
        }
        return answer;
    }

    int drain(int brokerId, boolean force) {
        asked.add("drain " + brokerId);
        cluster.requireBroker(brokerId);
        if (neededByWrites && !force) {
            throw new RejectedException(
                    ErrorCode.BROKER_IN_USE,
                    "10 partitions would refuse writes without broker " + brokerId + ".");
        }
        cluster.setDraining(brokerId, true);
        return remainingLeaders;
    }

    void resume(int brokerId) {
        asked.add("resume " + brokerId);
        cluster.requireBroker(brokerId);
        cluster.setDraining(brokerId, false);
    }

    /** The SCRAM users. */
    public FakeUsers users() {
        return users;
    }

    FakeQuotas quotas() {
        return quotas;
    }

    AclsCreated createAcls(Collection<AclBinding> bindings, boolean validateOnly) {
        for (AclBinding binding : bindings) {
            binding.problem()
                    .ifPresent(problem -> {
                        throw new RejectedException(ErrorCode.INVALID_ARGUMENT, problem);
                    });
        }
        AclRules after = acls.with(bindings, List.of());
        int count = after.bindings().size() - acls.bindings().size();
        acls = validateOnly ? acls : after;
        return new AclsCreated(count, List.of());
    }

    List<AclBinding> deleteAcls(Collection<AclFilter> filters, boolean validateOnly) {
        List<AclBinding> chosen = listAcls(filters);
        acls = validateOnly ? acls : acls.with(List.of(), chosen);
        return chosen;
    }

    public List<AclBinding> listAcls(Collection<AclFilter> filters) {
        return acls.bindings().stream()
                .filter(binding ->
                        filters.isEmpty() || filters.stream().anyMatch(each -> each.test(binding)))
                .toList();
    }

    void unregister(int brokerId) {
        asked.add("unregister " + brokerId);
        if (cluster.requireBroker(brokerId).up()) {
            throw new RejectedException(ErrorCode.BROKER_IN_USE, "Broker " + brokerId + " is up.");
        }
        cluster.removeBroker(brokerId);
    }

    /** What the cluster's health model finds from now on. */
    public void reports(HealthReport report) {
        healthReport = Optional.of(report);
    }

    Optional<HealthReport> healthReport() {
        return healthReport;
    }

    /** What a probe returns. Tests add to it. */
    public List<ProbeStep> probeSteps() {
        return probeSteps;
    }
}
