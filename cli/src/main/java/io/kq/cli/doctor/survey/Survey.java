package io.kq.cli.doctor.survey;

import io.kq.cli.doctor.facts.AddressFacts;
import io.kq.cli.doctor.facts.CertificateFile;
import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.GroupFacts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.doctor.facts.LocalNode;
import io.kq.cli.doctor.facts.TransactionFacts;
import io.kq.cli.shell.Clients;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.TopicDescription;
import io.kq.client.metadata.NodeAddress;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Finds out all there is to know about a cluster from here. First every address that was given is
 * tried, then all questions go to one that answers, while the addresses are tried that nodes
 * advertise. One thread; whatever blocks does so on others.
 */
public final class Survey {

    private static final int THREADS = 32;
    private static final int WAITING_MAX = 10_000;

    /** Of the time that is left: what a client has to say must be heard before it is over. */
    private static final Duration MARGIN = Duration.ofMillis(200);

    private final Clients clients;
    private final ClientConfig config;
    private final Clock clock;
    private final SurveyLimits limits;
    private final Deadline deadline;
    private final ExecutorService threads = Threads.bounded("kq-doctor", THREADS, WAITING_MAX);

    /** What was asked at one address. */
    private record Asked(
            Learned<ClusterDescription> cluster,
            Learned<HealthReport> health,
            Learned<List<TopicDescription>> topics,
            Learned<GroupFacts> groups,
            Learned<TransactionFacts> transactions) {

        static Asked nobody(String problem) {
            return new Asked(
                    Learned.unknown(problem),
                    Learned.unknown(problem),
                    Learned.unknown(problem),
                    Learned.unknown(problem),
                    Learned.unknown(problem));
        }
    }

    /**
     * Of the cluster of {@code config}, whose request timeout is the time that all of it may take.
     */
    public Survey(Clients clients, ClientConfig config, Clock clock, SurveyLimits limits) {
        this.limits = limits;
        this.clients = clients;
        this.config = config;
        this.clock = clock;
        this.deadline = Deadline.in(config.requestTimeout(), clock);
    }

    /**
     * Looks at everything.
     *
     * @param settingsFile of a node on this machine
     * @throws io.kq.cli.failure.CommandFailure that file cannot be read
     */
    public Facts take(Optional<Path> settingsFile, Map<String, String> environment) {
        Optional<CompletableFuture<LocalNode>> local =
                settingsFile
                        .map(file -> LocalSurvey.read(file, environment))
                        .map(node -> CompletableFuture.supplyAsync(node::look, threads));
        List<CertificateFile> certificates =
                config.tls().map(CertificateFiles::of).orElse(List.of());
        boolean usable = certificates.stream().allMatch(file -> file.problem().isEmpty());
        Map<String, CompletableFuture<AddressFacts>> probes = new LinkedHashMap<>();
        Asked asked = Asked.nobody("the TLS files cannot be used");
        if (usable) {
            config.bootstrapServers().forEach(text -> probe(text, probes));
            asked =
                    deadline.await(firstThatAnswers(probes.values()))
                            .value()
                            .flatMap(first -> first)
                            .map(address -> ask(address, probes))
                            .orElseGet(() -> Asked.nobody("no node answers"));
        }
        List<AddressFacts> addresses = new ArrayList<>();
        probes.forEach((address, probe) -> addresses.add(await(address, probe)));
        Optional<LocalNode> node = local.flatMap(look -> deadline.await(look).value());
        threads.shutdown();
        return new Facts(
                clock.epochMillis(),
                asked.cluster(),
                asked.health(),
                asked.topics(),
                asked.groups(),
                asked.transactions(),
                withOwners(addresses, asked.cluster()),
                certificates,
                node);
    }

    private void probe(String text, Map<String, CompletableFuture<AddressFacts>> probes) {
        NodeAddress address = NodeAddress.parse(text);
        AddressProbe probe = new AddressProbe(clients, config, clock);
        probes.computeIfAbsent(
                address.toString(),
                name -> CompletableFuture.supplyAsync(() -> probe.of(address), threads));
    }

    /** Empty once all have failed. */
    private static CompletableFuture<Optional<String>> firstThatAnswers(
            Collection<CompletableFuture<AddressFacts>> probes) {
        CompletableFuture<Optional<String>> first = new CompletableFuture<>();
        List<CompletableFuture<Void>> done = new ArrayList<>();
        for (CompletableFuture<AddressFacts> probe : probes) {
            done.add(
                    probe.thenAccept(facts -> {
                        if (facts.answer().isKnown()) {
                            first.complete(Optional.of(facts.address()));
                        }
                    }));
        }
        var _ =
                CompletableFuture.allOf(done.toArray(CompletableFuture[]::new))
                        .whenComplete((all, failure) -> first.complete(Optional.empty()));
        return first;
    }

    private Asked ask(String address, Map<String, CompletableFuture<AddressFacts>> probes) {
        Duration time = deadline.left().minus(MARGIN);
        ClientConfig there =
                config.to(List.of(address), time.compareTo(MARGIN) > 0 ? time : MARGIN);
        try (KqAdmin admin = clients.admin(there)) {
            var cluster = admin.describeCluster();
            var health = admin.healthReport();
            var topics = limits.topics(admin);
            var groups = admin.listGroups();
            TransactionSurvey transactions =
                    new TransactionSurvey(admin, deadline, clock.epochMillis());
            Learned<ClusterDescription> known = deadline.await(cluster);
            known.value().stream()
                    .flatMap(description -> limits.brokers(description.brokers()).stream())
                    .forEach(node -> probe(node.address(), probes));
            Learned<List<TopicDescription>> described = deadline.await(topics);
            GroupSurvey readers = new GroupSurvey(admin, deadline, clock.epochMillis());
            Learned<GroupFacts> read = readers.of(deadline.await(groups), described);
            return new Asked(
                    known, deadline.await(health), described, read, transactions.of(described));
        }
    }

    private AddressFacts await(String address, CompletableFuture<AddressFacts> probe) {
        Learned<AddressFacts> facts = deadline.await(probe);
        return facts.value().orElseGet(() -> AddressFacts.silent(address, facts.problem()));
    }

    /** An address that was given may be one that a node advertises. */
    private static List<AddressFacts> withOwners(
            List<AddressFacts> addresses, Learned<ClusterDescription> cluster) {
        Map<String, Integer> owners = new HashMap<>();
        cluster.value().stream()
                .flatMap(description -> description.brokers().stream())
                .forEach(node ->
                        owners.put(NodeAddress.parse(node.address()).toString(), node.id()));
        return addresses.stream()
                .map(address -> {
                    Integer owner = owners.get(address.address());
                    return owner == null ? address : address.of(owner);
                })
                .toList();
    }
}
