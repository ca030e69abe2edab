package io.kq.metadata.image;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The registration and state of a node, which is a broker or a controller-only node. Immutable.
 *
 * @param incarnationId identifies the process, and is new at each start
 * @param brokerEpoch assigned at registration. Requests with any other epoch are rejected
 * @param endpoints its addresses, one per listener
 * @param fenced it leads no partition, and is in an ISR only as the last member
 * @param shuttingDown it is in a controlled shutdown or drained. It joins no ISR, and is the last
 *     choice as a leader, until it registers again or is resumed
 * @param cleanShutdown whether the shutdown before this registration was clean
 * @param stateSinceMillis when it registered, or {@code fenced} or {@code shuttingDown} last
 *     changed
 * @param controllerOnly it never hosts a partition replica; see {@link MetadataImage#replicaHosts}
 * @param demoted its disk is slow, so it leads or stays in an ISR only where it is needed
 */
public record BrokerImage(
        int id,
        UUID incarnationId,
        long brokerEpoch,
        List<Endpoint> endpoints,
        String rack,
        List<UUID> directoryIds,
        boolean fenced,
        boolean shuttingDown,
        boolean cleanShutdown,
        String version,
        long stateSinceMillis,
        boolean controllerOnly,
        boolean demoted) {

    public BrokerImage {
        endpoints = List.copyOf(endpoints);
        directoryIds = List.copyOf(directoryIds);
    }

    /** The name of the listener for clients, by default on port 9092. */
    public static final String CLIENT_LISTENER = "CLIENT";

    /** The name of the listener for other nodes, by default on port 9094. */
    public static final String NODE_LISTENER = "NODE";

    /** Returns a copy that was fenced or unfenced at {@code atMillis}. */
    BrokerImage withFenced(boolean nowFenced, long atMillis) {
        return with(nowFenced, shuttingDown, demoted, atMillis);
    }

    /** Returns a copy that started shutting down, or was resumed, at {@code atMillis}. */
    BrokerImage withShuttingDown(boolean now, long atMillis) {
        return with(fenced, now, demoted, atMillis);
    }

    BrokerImage withDemoted(boolean now) {
        return with(fenced, shuttingDown, now, stateSinceMillis);
    }

    private BrokerImage with(
            boolean nowFenced, boolean nowShuttingDown, boolean nowDemoted, long atMillis) {
        return new BrokerImage(
                id,
                incarnationId,
                brokerEpoch,
                endpoints,
                rack,
                directoryIds,
                nowFenced,
                nowShuttingDown,
                cleanShutdown,
                version,
                atMillis,
                controllerOnly,
                nowDemoted);
    }

    /** The endpoint of a listener, if the broker has it. */
    public Optional<Endpoint> endpoint(String listener) {
        return endpoints.stream().filter(e -> e.listener().equals(listener)).findFirst();
    }

    /** Where one listener of a broker can be reached. */
    public record Endpoint(String listener, String host, int port, String protocol) {

        /** Converts from the form in a metadata record. */
        public static Endpoint of(io.kq.metadata.record.Endpoint endpoint) {
            return new Endpoint(
                    endpoint.listener(), endpoint.host(), endpoint.port(), endpoint.protocol());
        }

        /** Converts to the form in a metadata record. */
        public io.kq.metadata.record.Endpoint toRecord() {
            return new io.kq.metadata.record.Endpoint(listener, host, port, protocol);
        }
    }
}
