package io.kq.cli.nodes;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.Voter;
import io.kq.protocol.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Which node is meant: by its number, or the one that answers. */
final class NodeArgument {

    private static final String SELF = "self";

    @Parameters(
            paramLabel = "ID",
            arity = "0..1",
            description = "The node id, or self for the node at --bootstrap-server.")
    @Nullable String id;

    @Option(names = "--id", paramLabel = "ID", hidden = true)
    @Nullable String option;

    boolean isGiven() {
        return id != null || option != null;
    }

    /**
     * The node.
     *
     * @throws CommandFailure none is named, or there is none
     */
    BrokerDescription of(Session session, ClusterDescription cluster) {
        return named(text(), session, cluster);
    }

    /** The ids of the nodes in a comma-separated list, in order and each once. */
    List<Integer> idsOf(Session session, ClusterDescription cluster) {
        return Stream.of(text().split(",", -1))
                .map(name -> named(name, session, cluster).id())
                .distinct()
                .sorted()
                .toList();
    }

    private String text() {
        String name = id == null ? option : id;
        if (name == null || (id != null && option != null)) {
            throw CommandFailure.usage("exactly one node id is required");
        }
        return name;
    }

    private static BrokerDescription named(
            String name, Session session, ClusterDescription cluster) {
        int number = name.equals(SELF) ? self(session, cluster) : number(name);
        return cluster.brokers().stream()
                .filter(broker -> broker.id() == number)
                .findFirst()
                .orElseThrow(() ->
                        CommandFailure.of(
                                        ErrorCode.BROKER_NOT_FOUND,
                                        "No broker has the id " + number + ".")
                                .next("kq cluster brokers (lists the brokers)"));
    }

    private static int self(Session session, ClusterDescription cluster) {
        if (session.settings().client().bootstrapServers().size() != 1) {
            throw CommandFailure.usage("self requires a single address in --bootstrap-server");
        }
        return cluster.answeredBy();
    }

    private static int number(String name) {
        try {
            return Integer.parseUnsignedInt(name);
        } catch (NumberFormatException e) {
            throw CommandFailure.usage("'" + name + "' is not a valid node id")
                    .next("kq cluster brokers (lists the node ids)");
        }
    }

    /** What its going means to the metadata; empty if it has no vote. */
    static Optional<String> voteWarning(int node, ClusterDescription cluster) {
        int voters = cluster.quorum().voters().size();
        boolean votes = cluster.quorum().voters().stream().anyMatch(v -> v.id() == node);
        long others =
                cluster.quorum().voters().stream()
                        .filter(voter -> voter.id() != node)
                        .filter(Voter::up)
                        .count();
        return votes
                ? Optional.of(
                        "WARNING: node "
                                + node
                                + " remains one of the "
                                + voters
                                + " metadata voters after it is unregistered. The quorum then needs"
                                + " "
                                + (voters / 2 + 1)
                                + " of the other voters up; currently up: "
                                + others
                                + ". (kq cluster remove-voter "
                                + node
                                + " removes it from the quorum.)")
                : Optional.empty();
    }
}
