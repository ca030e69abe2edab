package io.kq.broker.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.regex.Pattern;

/**
 * Drops the error that Ratis logs when a leader's message finds this voter closing or still
 * starting. The leader sends it again. A log level cannot do this, because the same logger reports
 * entries that could not be written. Any thread.
 */
final class ClosingVoter extends Filter<ILoggingEvent> {

    static final String REFUSAL = "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

    private static final Pattern TRANSIENT =
            Pattern.compile(".* is (NEW|CLOSING|CLOSED|not yet initialized\\.)");

    @Override
    public FilterReply decide(ILoggingEvent event) {
        IThrowableProxy cause = event.getThrowableProxy();
        boolean harmless =
                cause != null
                        && event.getLoggerName().startsWith("org.apache.ratis.")
                        && cause.getClassName().equals(REFUSAL)
                        && TRANSIENT.matcher(String.valueOf(cause.getMessage())).matches();
        return harmless ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
