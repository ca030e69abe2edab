package io.kq.broker.rpc.survey;

import io.grpc.stub.StreamObserver;
import io.kq.broker.census.Scans;
import io.kq.broker.clients.KnownClients;
import io.kq.broker.request.admin.Batches;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.Bugs;
import io.kq.v1.ClientServiceGrpc;
import io.kq.v1.ListClientsRequest;
import io.kq.v1.ListClientsResponse;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** {@code kq.v1.ClientService}. */
public final class ClientService extends ClientServiceGrpc.ClientServiceImplBase {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The responses of all nodes are in memory together. */
    private static final int COLLECTED_BYTES_MAX = 12 << 20;

    private final int nodeId;
    private final MetadataSource metadata;
    private final KnownClients clients;
    private final NodeChannels channels;
    private final Scans scans;

    public ClientService(
            int nodeId,
            MetadataSource metadata,
            KnownClients clients,
            NodeChannels channels,
            Scans scans) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.clients = clients;
        this.channels = channels;
        this.scans = scans;
    }

    @Override
    public void listClients(
            ListClientsRequest request, StreamObserver<ListClientsResponse> observer) {
        Answers.unary(
                observer,
                () -> request.getThisNodeOnly() ? own(request) : all(request),
                response -> response);
    }

    private CompletableFuture<ListClientsResponse> own(ListClientsRequest request) {
        return scans.run(() -> ClientLists.ofNode(nodeId, clients.list(), request));
    }

    /** Also asks the nodes that are down, so that the response names them. */
    private CompletableFuture<ListClientsResponse> all(ListClientsRequest request) {
        Set<Integer> nodes = new TreeSet<>(metadata.image().brokers().keySet());
        nodes.add(nodeId);
        ListClientsRequest ofOne =
                request.toBuilder()
                        .setThisNodeOnly(true)
                        .setMaxBytes(
                                Math.min(
                                        ClientLists.bytesMax(request),
                                        COLLECTED_BYTES_MAX / nodes.size()))
                        .build();
        return Batches.all(nodes.stream().map(id -> ask(id, ofOne)).toList())
                .thenCompose(responses -> scans.run(() -> ClientLists.merged(responses, request)));
    }

    private CompletableFuture<ListClientsResponse> ask(int id, ListClientsRequest request) {
        if (id == nodeId) {
            return own(request);
        }
        ListClientsResponse missing =
                ListClientsResponse.newBuilder().addIncompleteNodeIds(id).build();
        return UnaryCall.askNode(
                        channels, id, ClientServiceGrpc.getListClientsMethod(), request, TIMEOUT)
                .exceptionally(Bugs.orElse("Failed to list the clients of a node", missing));
    }
}
