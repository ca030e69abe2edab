package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.AddressFacts;
import io.kq.cli.doctor.facts.CertificateFile;
import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.GroupFacts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.doctor.facts.LocalNode;
import io.kq.cli.doctor.facts.TransactionFacts;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.DirectoryDescription;
import io.kq.client.admin.ClusterDescription.DirectoryState;
import io.kq.client.admin.ClusterDescription.Health;
import io.kq.client.admin.ClusterDescription.Quorum;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.NodeAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Three nodes that are well, until a test says otherwise. */
final class SampleFacts {

    static final long NOW_MILLIS = 1_795_335_609_407L;
    static final String CLUSTER = "7Jq-sample";

    private final Map<Integer, BrokerDescription> nodes = new TreeMap<>();
    private final Map<String, AddressFacts> addresses = new TreeMap<>();
    private HealthReport health = HealthReport.of(new Health(true, List.of(), 0, 0, 0, 0));
    private Learned<GroupFacts> groups = Learned.of(new GroupFacts(List.of(), 0, Map.of()));
    private TransactionFacts transactions = TransactionFacts.NONE;
    private List<CertificateFile> certificates = List.of();
    private Optional<LocalNode> local = Optional.empty();

    SampleFacts() {
        for (int id = 0; id < 3; id++) {
            node(id, true, false, Duration.ofHours(1), 4, directory(80));
            answers(id, id, Duration.ZERO);
        }
    }

    static String address(int id) {
        return "kq-" + id + ":9092";
    }

    static DirectoryDescription directory(int freePercent) {
        return new DirectoryDescription(
                "/data", DirectoryState.WRITABLE, "", 4, 0, 1L << 20, freePercent << 20, 100 << 20);
    }

    /** A node; without directories it answers no other one. */
    SampleFacts node(
            int id,
            boolean up,
            boolean draining,
            Duration since,
            int leaders,
            DirectoryDescription... directories) {
        nodes.put(
                id,
                new BrokerDescription(
                        id,
                        address(id),
                        "",
                        up,
                        draining,
                        NOW_MILLIS - since.toMillis(),
                        "0.1.0",
                        leaders,
                        12,
                        0,
                        directories.length == 0 ? -1 : 1L << 20,
                        List.of(directories)));
        return this;
    }

    SampleFacts version(int id, String version) {
        BrokerDescription old = Objects.requireNonNull(nodes.get(id));
        nodes.put(
                id,
                new BrokerDescription(
                        id,
                        old.address(),
                        "",
                        old.up(),
                        false,
                        old.stateSinceMillis(),
                        version,
                        old.leaderCount(),
                        old.replicaCount(),
                        0,
                        old.diskUsedBytes(),
                        old.directories()));
        return this;
    }

    /** Killed: the cluster knows, and nobody answers. */
    SampleFacts down(int id) {
        return node(id, false, false, Duration.ofSeconds(42), 0).silent(id, "connection refused");
    }

    /** What the cluster's health model reports. */
    SampleFacts health(boolean stale, HealthReport.Finding... findings) {
        health = new HealthReport(health.summary(), List.of(findings), List.of(), stale);
        return this;
    }

    /** At the address of one node another one may answer, with a clock of its own. */
    SampleFacts answers(int id, int answeringId, Duration ahead) {
        addresses.put(
                address(id),
                new AddressFacts(
                        address(id),
                        OptionalInt.of(id),
                        Learned.of(new NodeAnswer(answeringId, CLUSTER, 0, 12, NOW_MILLIS)),
                        ahead,
                        OptionalLong.empty()));
        return this;
    }

    SampleFacts silent(int id, String why) {
        addresses.put(address(id), AddressFacts.silent(address(id), why).of(id));
        return this;
    }

    SampleFacts address(AddressFacts facts) {
        addresses.put(facts.address(), facts);
        return this;
    }

    SampleFacts groups(GroupFacts facts) {
        groups = Learned.of(facts);
        return this;
    }

    SampleFacts transactions(TransactionFacts facts) {
        transactions = facts;
        return this;
    }

    SampleFacts certificates(CertificateFile... files) {
        certificates = List.of(files);
        return this;
    }

    SampleFacts local(LocalNode node) {
        local = Optional.of(node);
        return this;
    }

    Facts facts() {
        Quorum quorum = new Quorum(0, 7, 40_112, List.of());
        return new Facts(
                NOW_MILLIS,
                Learned.of(
                        new ClusterDescription(
                                CLUSTER, 0, 12, List.copyOf(nodes.values()), quorum, 0)),
                Learned.of(health),
                Learned.of(List.of()),
                groups,
                Learned.of(transactions),
                List.copyOf(addresses.values()),
                certificates,
                local);
    }

    /** What all checks find, a line each: {@code WARNING Node 2 ...}. */
    List<String> problems() {
        return Checks.found(Checks.all(facts())).stream()
                .map(finding -> finding.severity() + " " + finding.problem())
                .toList();
    }

    /** The only thing that is found. */
    Finding only() {
        List<Finding> found = Checks.found(Checks.all(facts()));
        if (found.size() != 1) {
            throw new AssertionError("not one finding: " + problems());
        }
        return found.get(0);
    }
}
