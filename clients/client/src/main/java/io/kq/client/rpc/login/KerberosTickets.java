package io.kq.client.rpc.login;

import io.grpc.CallCredentials;
import io.grpc.Metadata;
import io.grpc.Status;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.kerberos.KerberosLogin;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each call a new Kerberos token, and logs in again before the ticket expires. The JDK blocks
 * for both, so they run on threads that end when they are idle. Any thread.
 */
public final class KerberosTickets {

    private static final Logger LOG = LoggerFactory.getLogger(KerberosTickets.class);

    private static final int WAITING_MAX = 10_000;

    /** A failure is repeated for this long, so that retries neither queue up nor flood the KDC. */
    private static final Duration FAILURE_PAUSE = Duration.ofSeconds(2);

    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(10);

    /** Not a host's name. */
    private static final String LOGIN = "";

    private final Clock clock;
    private final Executor withTicket = Threads.refusing("kq-kerberos", 1, WAITING_MAX);

    /** Separate, so that a KDC that is down holds up no call to a node that has a ticket. */
    private final Executor withKdc = Threads.refusing("kq-kerberos-kdc", 1, WAITING_MAX);

    /** By host. Only the thread of {@link #withKdc} uses it. */
    private final Map<String, Failure> failures = new HashMap<>();

    /** Only the thread of {@link #withKdc} replaces it. */
    private volatile KerberosSession session;

    private final AtomicBoolean isRenewing = new AtomicBoolean();

    /** Only the thread of {@link #withKdc} uses it. */
    private String lastWarning = "";

    private record Failure(RejectedException rejection, long untilNanos) {}

    /**
     * Logs in. Blocks.
     *
     * @throws RejectedException with the cause
     */
    KerberosTickets(KerberosLogin login, Clock clock) {
        this.clock = clock;
        this.session = KerberosSession.open(login);
    }

    /** gRPC applies them to each attempt of a call, once it has a connection. */
    CallCredentials forHost(String host) {
        return new CallCredentials() {
            @Override
            public void applyRequestMetadata(
                    RequestInfo call, Executor unused, MetadataApplier applier) {
                try {
                    sign(host, applier);
                } catch (RejectedExecutionException full) {
                    applier.fail(
                            status(
                                    new RejectedException(
                                            ErrorCode.OVERLOADED,
                                            "Too many calls are waiting for a Kerberos ticket.")));
                }
            }
        };
    }

    private void sign(String host, CallCredentials.MetadataApplier applier) {
        KerberosSession current = session;
        if (current.hasTicketFor(host) && !current.hasEnded(clock.epochMillis())) {
            withTicket.execute(() -> apply(applier, () -> current.token(host)));
        } else {
            withKdc.execute(() -> apply(applier, () -> tokenFromKdc(host)));
        }
    }

    /**
     * Renews the login until the loop ends: a client with open streams may start no call for hours.
     */
    public void keepRenewed(EventLoop loop) {
        if (session.renewAtMillis() <= clock.epochMillis()
                && isRenewing.compareAndSet(false, true)) {
            try {
                withKdc.execute(this::renewEarly);
            } catch (RejectedExecutionException full) {
                isRenewing.set(false);
            }
        }
        long leftMillis = session.renewAtMillis() - clock.epochMillis();
        boolean isSooner = leftMillis > 0 && leftMillis < RENEWAL_INTERVAL.toMillis();
        loop.schedule(
                isSooner ? Duration.ofMillis(leftMillis) : RENEWAL_INTERVAL,
                () -> keepRenewed(loop));
    }

    private void renewEarly() {
        try {
            session = unlessFailing(LOGIN, session::successor);
        } catch (RejectedException failed) {
            if (!failed.getMessage().equals(lastWarning)) {
                LOG.warn("Failed to renew the Kerberos login: {}", failed.getMessage());
            }
            lastWarning = failed.getMessage();
        } finally {
            isRenewing.set(false);
        }
    }

    private byte[] tokenFromKdc(String host) {
        if (session.hasEnded(clock.epochMillis())) {
            session = unlessFailing(LOGIN, session::successor);
        }
        return unlessFailing(host, () -> session.token(host));
    }

    private <T> T unlessFailing(String key, Supplier<T> request) {
        long nowNanos = clock.nanoTime();
        failures.values().removeIf(failure -> failure.untilNanos() - nowNanos < 0);
        Failure recent = failures.get(key);
        if (recent != null) {
            throw recent.rejection();
        }
        try {
            return request.get();
        } catch (RejectedException failed) {
            failures.put(key, new Failure(failed, clock.nanoTime() + FAILURE_PAUSE.toNanos()));
            if (failed.code().isRetriable()) {
                // The call that asked may have timed out long ago.
                LOG.warn("Failed to get a Kerberos ticket: {}", failed.getMessage());
            }
            throw failed;
        }
    }

    private static void apply(CallCredentials.MetadataApplier applier, Supplier<byte[]> token) {
        Metadata headers = new Metadata();
        try {
            headers.put(
                    CallHeaders.AUTHORIZATION,
                    CallHeaders.NEGOTIATE + Base64.getEncoder().encodeToString(token.get()));
        } catch (RejectedException failed) {
            applier.fail(status(failed));
            return;
        } catch (RuntimeException unexpected) {
            applier.fail(status(KerberosFailure.ofTicket("the node", unexpected)));
            return;
        }
        applier.apply(headers);
    }

    private static Status status(RejectedException rejection) {
        return Status.UNAUTHENTICATED.withDescription(rejection.getMessage()).withCause(rejection);
    }
}
