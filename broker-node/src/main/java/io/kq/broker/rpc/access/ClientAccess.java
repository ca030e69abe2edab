package io.kq.broker.rpc.access;

import io.grpc.ServerInterceptor;
import io.kq.broker.access.AccessConfig;
import io.kq.broker.access.AuditLog;
import io.kq.broker.access.Authorizer;
import io.kq.broker.access.TokenVerifier;
import io.kq.protocol.acl.AclRules;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All that the client port knows of who comes and what they may do: the gate, and what has to be
 * looked at now and then behind it. Any thread.
 */
public final class ClientAccess implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ClientAccess.class);

    /** How long a stream may outlive its token. */
    private static final int STREAMS_SECONDS = 1;

    /** How often repetitions are written down. */
    private static final int AUDIT_SECONDS = 10;

    private final AccessRecord refusals;
    private final AccessGate gate;
    private final ScheduledExecutorService thread = Threads.scheduler("kq-access");

    /** Separate, because a slow identity provider must not keep expired streams open. */
    private final ScheduledExecutorService keysThread = Threads.scheduler("kq-token-keys");

    /**
     * Reads the keys of tokens, where there are any.
     *
     * @param rules of the newest metadata; quick, any thread
     * @throws io.kq.broker.config.StartRefusedException they cannot be used
     */
    public ClientAccess(AccessConfig config, Supplier<AclRules> rules, Clock clock) {
        AuditLog audit = new AuditLog(clock);
        refusals = new AccessRecord(audit);
        Optional<TokenVerifier> tokens =
                config.tokens().map(wanted -> TokenVerifier.open(wanted, clock));
        OpenStreams streams = new OpenStreams(clock);
        gate =
                new AccessGate(
                        new Authentication(tokens, config.certificateName(), clock),
                        config.authorizes()
                                ? Optional.of(new Authorizer(rules, config.superUsers()))
                                : Optional.empty(),
                        refusals,
                        streams);
        every(thread, Duration.ofSeconds(STREAMS_SECONDS), streams::endOverdue);
        every(thread, Duration.ofSeconds(AUDIT_SECONDS), audit::sumUp);
        tokens.ifPresent(
                keys ->
                        every(
                                keysThread,
                                keys.refreshInterval(),
                                () -> refresh(keys, streams, refusals)));
    }

    private static void refresh(TokenVerifier keys, OpenStreams streams, AccessRecord refusals) {
        if (keys.refresh()) {
            streams.endUnless(keys::holds);
        }
        refusals.keysRefused(keys.refusesNewer());
    }

    private static void every(ScheduledExecutorService thread, Duration interval, Runnable task) {
        var unused =
                thread.scheduleWithFixedDelay(
                        () -> {
                            try {
                                task.run();
                            } catch (RuntimeException bug) {
                                LOG.error(
                                        "A periodic access control task failed; it will run again",
                                        bug);
                            }
                        },
                        0,
                        interval.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /** To stand before each service of the client port. */
    public ServerInterceptor gate() {
        return gate;
    }

    /** What was refused since the start. */
    public AccessRecord refusals() {
        return refusals;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        keysThread.shutdownNow();
        refusals.audit().close();
    }
}
