package io.kq.benchmark.scale.quorum;

import io.kq.protocol.rpc.netty.TunedTransport;
import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import io.netty.channel.EventLoopGroup;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The threads that a set of brokers shares, and the voters that they know.
 *
 * @param decodes whether they decode the feed and keep the image, as a real broker does
 */
record Host(
        List<Voter> voters,
        boolean decodes,
        EventLoopGroup sockets,
        EventLoop sessionLoop,
        EventLoop feedLoop,
        FaultHandler faults)
        implements AutoCloseable {

    static Host start(String name, List<Voter> voters, boolean decodes, FaultHandler faults) {
        return new Host(
                voters,
                decodes,
                TunedTransport.eventLoops(name + "-io", Runtime.getRuntime().availableProcessors()),
                EventLoop.start(name + "-session", faults),
                EventLoop.start(name + "-feed", faults),
                faults);
    }

    @Override
    public void close() {
        sessionLoop.close();
        feedLoop.close();
        sockets.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
