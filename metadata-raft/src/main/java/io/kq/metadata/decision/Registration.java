package io.kq.metadata.decision;

import io.kq.metadata.image.BrokerImage;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What a broker says of itself.
 *
 * @param cleanShutdown all its data directories were closed in good order
 * @param previousBrokerEpoch of the incarnation that closed them (KIP-966); empty if the broker
 *     does not report one, as 0.1.0 does not
 * @param controllerOnly it must never get a partition replica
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
