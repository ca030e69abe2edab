package io.kq.benchmark.scale.quorum;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.BirthServiceGrpc.BirthServiceImplBase;
import io.kq.internal.v1.DescribeNodeRequest;
import io.kq.internal.v1.DescribeNodeResponse;
import io.kq.internal.v1.DescribeStorageRequest;
import io.kq.internal.v1.DescribeStorageResponse;
import io.kq.internal.v1.DescribeTrafficRequest;
import io.kq.internal.v1.DescribeTrafficResponse;
import io.kq.internal.v1.HistoryServiceGrpc.HistoryServiceImplBase;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.internal.v1.IdentifyResponse;
import io.kq.internal.v1.NodeHealthServiceGrpc.NodeHealthServiceImplBase;
import io.kq.internal.v1.StorageServiceGrpc.StorageServiceImplBase;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.UUID;

/** Answers the voters' calls to a broker as one that is healthy and has no open log. */
record NodePort(int nodeId, UUID incarnationId, String clusterId, MetadataSource metadata) {

    private static final long FREE_BYTES = 1L << 40;

    /** Listens on a free port. */
    Server open(EventLoopGroup sockets) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return TunedTransport.server(NettyServerBuilder.forAddress(address), sockets)
                .addService(identity())
                .addService(health())
                .addService(storage())
                .addService(traffic())
                .build()
                .start();
    }

    private BirthServiceImplBase identity() {
        return new BirthServiceImplBase() {
            @Override
            public void identify(IdentifyRequest request, StreamObserver<IdentifyResponse> caller) {
                reply(
                        caller,
                        IdentifyResponse.newBuilder()
                                .setNodeId(nodeId)
                                .setClusterId(clusterId)
                                .setIncarnationId(UuidBytes.of(incarnationId))
                                .setMetadataVersionMax(FeatureLevel.METADATA_LATEST)
                                .build());
            }
        };
    }

    private NodeHealthServiceImplBase health() {
        return new NodeHealthServiceImplBase() {
            @Override
            public void describeNode(
                    DescribeNodeRequest request, StreamObserver<DescribeNodeResponse> caller) {
                int controllerId = metadata.controller().nodeId();
                reply(
                        caller,
                        DescribeNodeResponse.newBuilder().setControllerId(controllerId).build());
            }
        };
    }

    private static StorageServiceImplBase storage() {
        return new StorageServiceImplBase() {
            @Override
            public void describeStorage(
                    DescribeStorageRequest request,
                    StreamObserver<DescribeStorageResponse> caller) {
                reply(
                        caller,
                        DescribeStorageResponse.newBuilder().setFreeBytes(FREE_BYTES).build());
            }
        };
    }

    private static HistoryServiceImplBase traffic() {
        return new HistoryServiceImplBase() {
            @Override
            public void describeTraffic(
                    DescribeTrafficRequest request,
                    StreamObserver<DescribeTrafficResponse> caller) {
                reply(caller, DescribeTrafficResponse.getDefaultInstance());
            }
        };
    }

    private static <R> void reply(StreamObserver<R> caller, R response) {
        caller.onNext(response);
        caller.onCompleted();
    }
}
