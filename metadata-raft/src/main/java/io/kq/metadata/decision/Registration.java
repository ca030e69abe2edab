package io.kq.metadata.decision;

import io.kq.metadata.image.BrokerImage;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * A broker's registration request.
 *
 * @param cleanShutdown whether all its data directories were closed cleanly
 * @param previousBrokerEpoch the epoch of the incarnation that closed them (KIP-966), or empty if
 *     the broker reports none, as version 0.1.0 does not
 * @param controllerOnly whether the node must never host a partition replica
 */
public record Registration(
        int brokerId,
        UUID incarnationId,
        String clusterId,
        List<BrokerImage.Endpoint> endpoints,
        String rack,
        List<UUID> directoryIds,
        boolean cleanShutdown,
        OptionalLong previousBrokerEpoch,
        String version,
        boolean controllerOnly) {
    public Registration {
        endpoints = List.copyOf(endpoints);
        directoryIds = List.copyOf(directoryIds);
    }
}
