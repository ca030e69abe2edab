package io.kq.broker.rpc.survey;

import io.kq.broker.clients.ClientKey;
import io.kq.broker.clients.KnownClient.Snapshot;
import io.kq.broker.clients.KnownClients.Listing;
import io.kq.v1.ClientSummary;
import io.kq.v1.ListClientsRequest;
import io.kq.v1.ListClientsResponse;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Filters a node's clients, and merges the lists of several nodes. Pure. */
final class ClientLists {

    private static final int BYTES_MAX = 3 << 20;

    private ClientLists() {}

    static int bytesMax(ListClientsRequest request) {
        return request.getMaxBytes() > 0 ? Math.min(request.getMaxBytes(), BYTES_MAX) : BYTES_MAX;
    }

    static ListClientsResponse ofNode(int nodeId, Listing listing, ListClientsRequest request) {
        ListClientsResponse.Builder response =
                ListClientsResponse.newBuilder().setTrackedSinceMs(listing.sinceMillis());
        if (!listing.complete()) {
            response.addIncompleteNodeIds(nodeId);
        }
        return fill(
                response,
                listing.clients()
                        .filter(client -> matches(client, request))
                        .map(client -> summary(nodeId, client)),
                request);
    }

    /** A client with untracked topics may use any topic, so it is never ruled out. */
    private static boolean matches(Snapshot client, ListClientsRequest request) {
        ClientKey key = client.key();
        String topic = request.getTopic();
        String search = request.getSearch().toLowerCase(Locale.ROOT);
        return (client.connections() > 0 || !request.getConnectedOnly())
                && (topic.isEmpty()
                        || client.moreTopics()
                        || client.produced().contains(topic)
                        || client.consumed().contains(topic))
                && Stream.of(
                                "User:" + key.principal(),
                                key.address(),
                                key.clientId(),
                                key.software())
                        .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }

    private static ClientSummary summary(int nodeId, Snapshot client) {
        ClientKey key = client.key();
        String[] software = key.software().split("/", 2);
        return ClientSummary.newBuilder()
                .setPrincipal("User:" + key.principal())
                .setAddress(key.address())
                .setClientId(key.clientId())
                .setProtocol(key.protocol())
                .setSoftware(software[0])
                .setSoftwareVersion(software.length > 1 ? software[1] : "")
                .addNodeIds(nodeId)
                .setConnections(client.connections())
                .setReceivedBytes(client.receivedBytes())
                .setSentBytes(client.sentBytes())
                .setLastActiveMs(client.lastActiveMillis())
                .addAllProducedTopics(union(client.produced(), List.of()))
                .addAllConsumedTopics(union(client.consumed(), List.of()))
                .setMoreTopics(client.moreTopics())
                .build();
    }

    static ListClientsResponse merged(List<ListClientsResponse> nodes, ListClientsRequest request) {
        ListClientsResponse.Builder response = ListClientsResponse.newBuilder();
        Map<List<String>, ClientSummary> clients = new HashMap<>();
        for (ListClientsResponse node : nodes) {
            response.setTruncated(response.getTruncated() || node.getTruncated())
                    .addAllIncompleteNodeIds(node.getIncompleteNodeIdsList())
                    .setTrackedSinceMs(
                            Math.max(response.getTrackedSinceMs(), node.getTrackedSinceMs()));
            node.getClientsList()
                    .forEach(client -> clients.merge(key(client), client, ClientLists::sum));
        }
        return fill(response, clients.values().stream(), request);
    }

    private static List<String> key(ClientSummary client) {
        return List.of(
                client.getPrincipal(),
                client.getAddress(),
                client.getClientId(),
                client.getProtocol(),
                client.getSoftware(),
                client.getSoftwareVersion());
    }

    private static ClientSummary sum(ClientSummary a, ClientSummary b) {
        return a.toBuilder()
                .clearNodeIds()
                .addAllNodeIds(union(a.getNodeIdsList(), b.getNodeIdsList()))
                .setConnections(a.getConnections() + b.getConnections())
                .setReceivedBytes(a.getReceivedBytes() + b.getReceivedBytes())
                .setSentBytes(a.getSentBytes() + b.getSentBytes())
                .setLastActiveMs(Math.max(a.getLastActiveMs(), b.getLastActiveMs()))
                .clearProducedTopics()
                .addAllProducedTopics(union(a.getProducedTopicsList(), b.getProducedTopicsList()))
                .clearConsumedTopics()
                .addAllConsumedTopics(union(a.getConsumedTopicsList(), b.getConsumedTopicsList()))
                .setMoreTopics(a.getMoreTopics() || b.getMoreTopics())
                .build();
    }

    private static <T extends Comparable<T>> List<T> union(Collection<T> a, Collection<T> b) {
        return Stream.concat(a.stream(), b.stream()).distinct().sorted().toList();
    }

    /** Adds the most recently active clients that fit. */
    private static ListClientsResponse fill(
            ListClientsResponse.Builder response,
            Stream<ClientSummary> clients,
            ListClientsRequest request) {
        int room = bytesMax(request);
        for (ClientSummary client :
                clients.sorted(Comparator.comparingLong(ClientSummary::getLastActiveMs).reversed())
                        .toList()) {
            if (client.getSerializedSize() <= room) {
                room -= client.getSerializedSize();
                response.addClients(client);
            } else {
                response.setTruncated(true);
            }
        }
        return response.build();
    }
}
