package io.kq.broker.rpc.node;

import io.kq.broker.config.HostPort;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.IdentifyResponse;
import io.kq.metadata.controller.BrokerSessions.BrokerProbe;
import io.kq.metadata.image.BrokerImage;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Dials a broker's node port and asks who is there. Only a refused connection proves that the
 * process is gone: a stopped or overloaded one is silent.
 */
public final class GrpcBrokerProbe implements BrokerProbe {

    /** Longer than the controller waits, because a late refusal still counts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Pattern ERRNO = Pattern.compile("error\\(-?(\\d+)\\)");

    /** On Linux, the only system with epoll. */
    private static final String ECONNREFUSED = "111";

    private final EventLoops loops;

    public GrpcBrokerProbe(EventLoops loops) {
        this.loops = loops;
    }

    @Override
    public CompletableFuture<Answer> probe(BrokerImage broker) {
        return broker.endpoint(BrokerImage.NODE_LISTENER)
                .map(endpoint -> new HostPort(endpoint.host(), endpoint.port()))
                .map(address -> probe(broker, address))
                .orElseGet(() -> CompletableFuture.completedFuture(Answer.SILENT));
    }

    private CompletableFuture<Answer> probe(BrokerImage broker, HostPort address) {
        return GrpcVoterDirectory.ask(loops, address, TIMEOUT)
                .handle((said, failure) ->
                        failure == null ? answered(broker, said) : failed(failure));
    }

    private static Answer answered(BrokerImage asked, IdentifyResponse said) {
        UUID incarnation = UuidBytes.parse(said.getIncarnationId(), "incarnation_id");
        return said.getNodeId() == asked.id() && incarnation.equals(asked.incarnationId())
                ? Answer.ANSWERED
                : Answer.REPLACED;
    }

    static Answer failed(Throwable failure) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof ConnectException connect && isRefusal(connect)) {
                return Answer.REFUSED;
            }
        }
        return Answer.SILENT;
    }

    /**
     * By type and error number, since the text is translated. Netty's epoll transport throws a
     * ConnectException for most errors, with the number in its message. NIO throws one for a
     * refusal, and for the kernel's timeout, which comes long after the probe's own.
     */
    private static boolean isRefusal(ConnectException failure) {
        Matcher errno = ERRNO.matcher(String.valueOf(failure.getMessage()));
        return errno.find()
                ? errno.group(1).equals(ECONNREFUSED)
                : !(failure instanceof ConnectTimeoutException);
    }
}
