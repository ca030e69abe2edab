package io.kq.client.admin;

import java.util.List;

/**
 * The clients that are connected to the cluster, or were within the last day.
 *
 * @param clients the most recently active first
 * @param truncated whether more clients match than fit in a response
 * @param incompleteNodeIds the nodes whose clients may be missing
 * @param trackedSinceMillis clients that disconnected before this time may be missing
 */
public record ClientList(
        List<Client> clients,
        boolean truncated,
        List<Integer> incompleteNodeIds,
        long trackedSinceMillis) {

    /**
     * Selects clients. An empty text selects all.
     *
     * @param topic a topic that they produced to or consumed
     * @param search a part of their principal, address, client id or {@code software/version}
     */
    public record Filter(String topic, String search, boolean connectedOnly) {
        /** Selects all clients. */
        public static final Filter ALL = new Filter("", "", false);
    }

    /**
     * All connections that agree in the first six components. The client chooses its id, software
     * and version, so escape them before you show them.
     *
     * @param protocol {@code kafka} or {@code grpc}
     * @param connections 0 if the client has disconnected
     * @param receivedBytes the size of its requests
     * @param sentBytes the size of the responses to it
     * @param moreTopics whether it used further topics, which are not tracked
     */
    public record Client(
            String principal,
            String address,
            String clientId,
            String protocol,
            String software,
            String softwareVersion,
            List<Integer> nodeIds,
            int connections,
            long receivedBytes,
            long sentBytes,
            long lastActiveMillis,
            List<String> producedTopics,
            List<String> consumedTopics,
            boolean moreTopics) {}
}
