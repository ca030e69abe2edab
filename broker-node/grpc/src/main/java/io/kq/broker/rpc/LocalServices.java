package io.kq.broker.rpc;

import io.grpc.Channel;

/** A node's public services, reached without a socket. Calls are authenticated as any client's. */
@FunctionalInterface
public interface LocalServices {

    Channel channel();
}
