package io.kq.broker;

import io.kq.broker.health.CodecProbe;
import io.kq.broker.kafka.connection.KafkaServer;
import io.kq.log.index.IndexStore;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The libraries that the first embedded node of a JVM can load on a second thread while it starts.
 * Netty, gRPC and protobuf are not among them: the starting thread initializes those, and two
 * threads in one cycle of static initializers deadlock.
 */
final class Preload {

    private static final Logger LOG = LoggerFactory.getLogger(Preload.class);

    private Preload() {}

    /** In the order in which the node needs them. Blocking. */
    static void run() {
        try {
            var unusedBeans = ManagementFactory.getPlatformMBeanServer();
            IndexStore.loadLibrary();
            var unusedCodecs = CodecProbe.brokenCodecs();
            KafkaServer.loadProtocol();
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("Cannot preload a library; its first use will try again", e);
        }
    }
}
