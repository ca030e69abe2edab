package io.kq.benchmark.scale.quorum;

import io.grpc.Server;
import io.kq.broker.membership.BrokerLifecycle;
import io.kq.broker.membership.BrokerState;
import io.kq.broker.rpc.node.GrpcSessionConnector;
import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.Registration;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.BrokerImage.Endpoint;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * A broker without logs: it keeps a controller session and follows the metadata feed with the real
 * broker's code, and answers on a node port of its own. Any thread.
 */
final class LightBroker {

    /** The default of {@code broker.session.timeout}. */
    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(3);

    /** The default of {@code broker.heartbeat.interval}. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(500);

    /** Applies only to a broker that is also a voter. */
    private static final Duration LONELINESS_MAX = Duration.ZERO;

    private static final BrokerCapacity CAPACITY = BrokerCapacity.forHeap(4L << 30);
    private static final int RACKS = 3;

    private final int id;
    private final Subscriber feed;
    private final Server port;
    private final BrokerLifecycle lifecycle;

    /** The controller term that it knew of when its newest session was accepted. */
    private volatile long sessionTerm;

    LightBroker(int id, String clusterId, Host host) throws IOException {
        UUID incarnationId = UUID.randomUUID();
        this.id = id;
        this.feed = new Subscriber(id, host);
        this.port =
                new NodePort(id, incarnationId, clusterId, feed.metadata()).open(host.sockets());
        Registration registration =
                new Registration(
                        id,
                        incarnationId,
                        clusterId,
                        List.of(
                                endpoint(BrokerImage.CLIENT_LISTENER),
                                endpoint(BrokerImage.NODE_LISTENER)),
                        "rack-" + id % RACKS,
                        List.of(UUID.randomUUID()),
                        false,
                        OptionalLong.empty(),
                        "lightweight",
                        false);
        this.lifecycle =
                new BrokerLifecycle(
                        new BrokerLifecycle.Config(
                                registration, HEARTBEAT_INTERVAL, SESSION_TIMEOUT, LONELINESS_MAX),
                        feed.metadata(),
                        new GrpcSessionConnector(feed.channels(), CAPACITY),
                        new SessionEvents(),
                        host.sessionLoop(),
                        Clock.system(),
                        host.faults());
        var _ = lifecycle.start();
    }

    private Endpoint endpoint(String listener) {
        return new Endpoint(listener, Voter.HOST, port.getPort(), "PLAINTEXT");
    }

    int id() {
        return id;
    }

    Subscriber feed() {
        return feed;
    }

    /** Whether it is unfenced and has a session with the controller of this term or a later one. */
    boolean isActiveSince(long term) {
        return sessionTerm >= term && lifecycle.state() == BrokerState.ACTIVE;
    }

    /** Closes its port and connections without a word, as the kernel does for a killed process. */
    void kill() {
        port.shutdownNow();
        feed.close();
        var _ = lifecycle.stop();
    }

    private final class SessionEvents implements BrokerLifecycle.StateListener {
        @Override
        public void onRegistered(long brokerEpoch) {
            sessionTerm = feed.metadata().controller().term();
        }

        @Override
        public void onState(BrokerState state) {}

        @Override
        public void onOutOfTouch(boolean outOfTouch) {}
    }
}
