package io.kq.broker.rpc;

import io.grpc.BindableService;
import java.util.List;
import java.util.stream.Stream;

/**
 * The gRPC services of a part of the node.
 *
 * @param forClients served on the client listeners, and on the node port for forwarded calls
 * @param forNodes served on the node port only
 */
public record GrpcServices(List<BindableService> forClients, List<BindableService> forNodes) {

    public static final GrpcServices NONE = new GrpcServices(List.of(), List.of());

    public GrpcServices plus(GrpcServices other) {
        return new GrpcServices(
                Stream.concat(forClients.stream(), other.forClients.stream()).toList(),
                Stream.concat(forNodes.stream(), other.forNodes.stream()).toList());
    }
}
