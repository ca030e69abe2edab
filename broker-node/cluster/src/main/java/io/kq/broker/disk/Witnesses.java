package io.kq.broker.disk;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.VoterSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The nodes that one node compares its disks with.
 *
 * @param voters all of them, possibly including the node itself
 * @param peers a few other unfenced nodes of the same role, whose disks have a similar load
 */
record Witnesses(List<Integer> voters, List<Integer> peers) {
    private static final int PEERS_MAX = 5;

    static Witnesses of(int nodeId, MetadataImage image) {
        return new Witnesses(
                image.voters().voters().stream().map(VoterSet.Voter::nodeId).toList(),
                image.allBrokers().stream()
                        .filter(node -> node.id() != nodeId && !node.fenced())
                        .filter(node -> node.controllerOnly() == image.isControllerOnly(nodeId))
                        .map(BrokerImage::id)
                        // The next ids, so that not all nodes ask the same ones.
                        .sorted(Comparator.comparingLong(id -> Integer.toUnsignedLong(id - nodeId)))
                        .limit(PEERS_MAX)
                        .toList());
    }

    Stream<Integer> all() {
        return Stream.concat(voters.stream(), peers.stream()).distinct();
    }

    boolean mostVoters(Map<Integer, DiskLatency> responses, Predicate<DiskLatency> test) {
        return most(voters, responses, test);
    }

    boolean mostPeers(Map<Integer, DiskLatency> responses, Predicate<DiskLatency> test) {
        return most(peers, responses, test);
    }

    private static boolean most(
            List<Integer> ids, Map<Integer, DiskLatency> responses, Predicate<DiskLatency> test) {
        return 2 * ids.stream().map(responses::get).filter(Objects::nonNull).filter(test).count()
                > ids.size();
    }
}
