package io.kq.broker;

import io.kq.broker.access.AuditLog;
import io.kq.broker.access.TokenVerifier;
import io.kq.broker.kerberos.TicketVerifiers;
import io.kq.broker.login.Login;
import io.kq.broker.login.OpenLogins;
import io.kq.broker.request.AccessRecord;
import io.kq.runtime.Bugs;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The periodic work of access control: ending logins, reloading keys, summing up the audit log. */
final class AccessUpkeep implements AutoCloseable {

    /** How long a stream or connection may outlive its token or password. */
    private static final Duration LOGIN_INTERVAL = Duration.ofSeconds(1);

    private static final Duration AUDIT_INTERVAL = Duration.ofSeconds(10);

    private final Predicate<Login> isValid;
    private final OpenLogins logins;
    private final AuditLog audit;
    private final ScheduledExecutorService thread = Threads.scheduler("kq-access");

    /** Separate, because a slow identity provider must not keep expired streams open. */
    private final ScheduledExecutorService keysThread = Threads.scheduler("kq-token-keys");

    /** Separate, because a new key must work at once, and its file may be on a hung mount. */
    private final ScheduledExecutorService keytabThread = Threads.scheduler("kq-keytabs");

    AccessUpkeep(Predicate<Login> isValid, OpenLogins logins, AuditLog audit) {
        this.isValid = isValid;
        this.logins = logins;
        this.audit = audit;
        every(thread, LOGIN_INTERVAL, this::endLogins);
        every(thread, AUDIT_INTERVAL, audit::sumUp);
    }

    private void endLogins() {
        logins.endExpired();
        // Tokens are expensive to check, and only a change of keys revokes them.
        logins.endUnless(login -> login instanceof Login.Token || isValid.test(login));
    }

    /** Reloads the signing keys from now on, and ends the logins that a change revokes. */
    void refresh(List<TokenVerifier> verifiers, AccessRecord record) {
        for (TokenVerifier tokens : verifiers) {
            every(
                    keysThread,
                    tokens.refreshInterval(),
                    () -> {
                        if (tokens.refresh()) {
                            logins.endUnless(isValid);
                        }
                        record.keysRefused(
                                verifiers.stream().anyMatch(TokenVerifier::refusesNewer));
                    });
        }
    }

    /** Reloads the keytabs from now on. */
    void refresh(TicketVerifiers tickets) {
        if (!tickets.isEmpty()) {
            every(keytabThread, TicketVerifiers.REFRESH_INTERVAL, tickets::refresh);
        }
    }

    private static void every(ScheduledExecutorService thread, Duration interval, Runnable task) {
        var _ =
                thread.scheduleWithFixedDelay(
                        () -> {
                            try {
                                task.run();
                            } catch (RuntimeException bug) {
                                Bugs.report("Failed to run a periodic access control task", bug);
                            }
                        },
                        0,
                        interval.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        keysThread.shutdownNow();
        keytabThread.shutdownNow();
        audit.close();
    }
}
