package io.kq.broker;

import io.kq.broker.admin.MirrorMetrics;
import io.kq.broker.health.Finding;
import io.kq.broker.rpc.GrpcServices;
import java.util.List;
import java.util.function.Supplier;

/**
 * Mirroring, which has its own module and libraries. Only a node with {@code mirror.config.dir}
 * loads it.
 */
public interface MirrorPlugin {

    /**
     * What it adds to the node. The suppliers never block.
     *
     * @param stop ends its threads
     */
    record Running(
            GrpcServices grpc,
            Supplier<List<MirrorMetrics.Sample>> samples,
            Supplier<List<Finding>> findings,
            AutoCloseable stop) {}

    Running start(MirrorHost host);
}
