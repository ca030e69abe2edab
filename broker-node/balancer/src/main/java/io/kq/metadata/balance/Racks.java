package io.kq.metadata.balance;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which brokers share a failure domain. A broker without a rack is a rack of its own. */
final class Racks {

    private final Map<Integer, Integer> byBroker = new HashMap<>();
    private final Set<Integer> available = new HashSet<>();

    Racks(MetadataImage image, List<Integer> eligible) {
        Map<String, Integer> byName = new HashMap<>();
        for (BrokerImage broker : image.replicaHosts()) {
            if (!broker.rack().isEmpty()) {
                byBroker.put(
                        broker.id(), byName.computeIfAbsent(broker.rack(), name -> broker.id()));
            }
        }
        eligible.forEach(id -> available.add(of(id)));
    }

    /** A rack is known by the lowest id of its brokers. */
    int of(int brokerId) {
        return byBroker.getOrDefault(brokerId, brokerId);
    }

    /** How many of the replicas are in the rack of {@code brokerId}. */
    int use(List<Integer> replicas, int brokerId) {
        int rack = of(brokerId);
        int count = 0;
        for (int id : replicas) {
            count += of(id) == rack ? 1 : 0;
        }
        return count;
    }

    /** Whether the replicas are spread at least as well after this move. */
    boolean allows(List<Integer> replicas, int from, int to) {
        return of(from) == of(to) || use(replicas, to) < use(replicas, from);
    }

    /** Whether one rack has two replicas more than another that has an eligible broker. */
    boolean isCrowded(List<Integer> replicas) {
        if (byBroker.isEmpty() || available.size() < 2) {
            return false;
        }
        int most = 0;
        for (int id : replicas) {
            most = Math.max(most, use(replicas, id));
        }
        if (most < 2) {
            return false;
        }
        for (int rack : available) {
            if (use(replicas, rack) <= most - 2) {
                return true;
            }
        }
        return false;
    }
}
