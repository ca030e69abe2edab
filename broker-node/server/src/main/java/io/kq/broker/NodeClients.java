package io.kq.broker;

import io.kq.broker.clients.KnownClients;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.survey.ClientService;
import io.kq.runtime.heap.HeapShare;
import io.kq.runtime.heap.RequestHeap;
import java.util.List;

/** Wires up the list of clients. */
final class NodeClients {

    private NodeClients() {}

    /** The heap that the list takes is not available to requests. */
    static KnownClients start(NodeContext node, StopSequence stop) {
        KnownClients clients =
                new KnownClients(
                        node.environment().memory().heapBytes() / HeapShare.PARTS,
                        topic -> node.metadata().image().topics().containsKey(topic),
                        node.clock());
        stop.add(
                StopSequence.Stage.REST,
                "client list",
                RequestHeap.PROCESS.subtract(clients::bytes));
        return clients;
    }

    static NodeFeature feature(NodeContext node, KnownClients clients) {
        ClientService service =
                new ClientService(
                        node.nodeId(), node.metadata(), clients, node.channels(), node.scans());
        return NodeFeature.serving(new GrpcServices(List.of(service), List.of()), List.of());
    }
}
