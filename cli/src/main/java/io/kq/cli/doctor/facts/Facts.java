package io.kq.cli.doctor.facts;

import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.Quorum;
import io.kq.client.admin.ClusterDescription.Voter;
import io.kq.client.admin.TopicDescription;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All that was found out, within one deadline: parts of it may be missing.
 *
 * @param nowMillis this machine's clock
 * @param quorum as the metadata leader sees it
 * @param addresses that were given, and those that nodes advertise
 * @param certificates that this command was told to use
 * @param local the node of a settings file, if one was given
 */
public record Facts(
        long nowMillis,
        Learned<ClusterDescription> cluster,
        Learned<Quorum> quorum,
        Learned<List<TopicDescription>> topics,
        Learned<GroupFacts> groups,
        List<AddressFacts> addresses,
        List<CertificateFile> certificates,
        Optional<LocalNode> local) {

    public Facts {
        addresses = List.copyOf(addresses);
        certificates = List.copyOf(certificates);
    }

    /** Whether nodes were asked, and none answered. */
    public boolean nobodyAnswers() {
        return !addresses.isEmpty() && addresses.stream().noneMatch(a -> a.answer().isKnown());
    }

    /** Those that are known. */
    public List<BrokerDescription> nodes() {
        return cluster.value().map(ClusterDescription::brokers).orElse(List.of());
    }

    /** Whether a node that counts as up answers neither this machine nor the others. */
    public boolean isGone(BrokerDescription node) {
        return node.up() && answersNobody(node);
    }

    /** Also one that is fenced: that can come seconds before its vote is missed. */
    private boolean answersNobody(BrokerDescription node) {
        return node.directories().isEmpty()
                && addresses.stream()
                        .filter(address -> !address.answer().isKnown())
                        .anyMatch(address -> address.advertisedBy().orElse(-1) == node.id());
    }

    /**
     * The metadata quorum: as its leader sees it, else as the node does that was asked. Without a
     * majority that answers there is no leader, also while who was one has not found out yet.
     */
    public Optional<Quorum> votes() {
        return quorum.value()
                .or(() -> cluster.value().map(ClusterDescription::quorum))
                .map(this::withoutTheGone);
    }

    private Quorum withoutTheGone(Quorum told) {
        Set<Integer> gone =
                nodes().stream()
                        .filter(this::answersNobody)
                        .map(BrokerDescription::id)
                        .collect(Collectors.toSet());
        List<Voter> voters =
                told.voters().stream()
                        .map(voter -> gone.contains(voter.id()) ? down(voter) : voter)
                        .toList();
        long up = voters.stream().filter(Voter::up).count();
        return up > voters.size() / 2
                ? told
                : new Quorum(-1, told.term(), told.committedIndex(), voters);
    }

    private static Voter down(Voter voter) {
        return new Voter(voter.id(), voter.address(), -1, false, voter.directoryId());
    }
}
