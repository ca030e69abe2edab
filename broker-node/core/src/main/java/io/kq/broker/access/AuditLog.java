package io.kq.broker.access;

import io.kq.broker.access.AuditEvent.Kind;
import io.kq.broker.access.AuditEvent.Resources;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.acl.AclOperation;
import io.kq.runtime.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes down who could not say who they are, who wanted what they may not do, and who changed the
 * cluster: JSON, a line for each. Any thread.
 */
public final class AuditLog {

    /** A longer detail is cut. Three ACLs, with all that they say. */
    public static final int DETAIL_CHARS_MAX = 4_000;

    /** The logger's name, by which it has a file of its own. */
    public static final String LOGGER = "io.kq.audit";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    private final Clock clock;
    private final Consumer<String> lines;

    /** Guarded by itself. */
    private final Repeats repeats = new Repeats();

    /** Writes to the logger {@link #LOGGER}. */
    public AuditLog(Clock clock) {
        this(clock, LOG::info);
    }

    /** Passes each line to {@code lines}, on any thread. */
    public AuditLog(Clock clock, Consumer<String> lines) {
        this.clock = clock;
        this.lines = lines;
    }

    /** Nobody knows who called. */
    public void unauthenticated(Caller caller, String method, String why) {
        now(
                new AuditEvent(
                        Kind.UNAUTHENTICATED,
                        caller,
                        method,
                        "",
                        Resources.of(List.of()),
                        why,
                        ErrorCode.UNAUTHENTICATED.name()));
    }

    /** Somebody wanted what they may not do. */
    public void denied(Caller caller, String method, AclOperation operation, String resource) {
        now(
                new AuditEvent(
                        Kind.DENIED,
                        caller,
                        method,
                        operation.name(),
                        Resources.of(List.of(resource)),
                        "",
                        ErrorCode.PERMISSION_DENIED.name()));
    }

    /** The same of what some programs do all the time: only that they do, and how often. */
    public void changedAgain(
            Caller caller,
            String method,
            AclOperation operation,
            List<String> resources,
            String result) {
        now(
                new AuditEvent(
                        Kind.CHANGE,
                        caller,
                        method,
                        operation.name(),
                        Resources.of(resources),
                        "",
                        result));
    }

    /** Once a minute, and then how often it was repeated. */
    private void now(AuditEvent event) {
        boolean isNews;
        synchronized (repeats) {
            isNews = repeats.isNews(event, clock.nanoTime());
        }
        if (isNews) {
            lines.accept(event.json(clock.epochMillis(), 0));
        }
    }

    /**
     * Somebody changed the cluster, or tried to.
     *
     * @param resources what it was about
     * @param detail in a few words; may be empty
     * @param result {@code OK}, or the reason why not
     */
    public void changed(
            Caller caller,
            String method,
            AclOperation operation,
            List<String> resources,
            String detail,
            String result) {
        lines.accept(
                new AuditEvent(
                                Kind.CHANGE,
                                caller,
                                method,
                                operation.name(),
                                Resources.of(resources),
                                detail,
                                result)
                        .json(clock.epochMillis(), 0));
    }

    /** Writes how often things were repeated, those of a minute together. Now and then. */
    public void sumUp() {
        sumUp(clock.nanoTime());
    }

    /** Writes what is still counted. */
    public void close() {
        sumUp(clock.nanoTime() + Repeats.INTERVAL.toNanos());
    }

    private void sumUp(long untilNanos) {
        List<Repeats.Repeated> over;
        long leftOut;
        synchronized (repeats) {
            over = repeats.over(untilNanos);
            leftOut = repeats.takeLeftOut();
        }
        for (Repeats.Repeated one : over) {
            lines.accept(one.event().json(clock.epochMillis(), one.times()));
        }
        if (leftOut > 0) {
            lines.accept(
                    "{\"time\":\""
                            + Instant.ofEpochMilli(clock.epochMillis())
                            + "\",\"event\":\"left out\",\"count\":"
                            + leftOut
                            + "}");
        }
    }
}
