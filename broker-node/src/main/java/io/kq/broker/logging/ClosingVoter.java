package io.kq.broker.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Leaves out what Ratis calls an error, with its stack, in most orderly stops: that a leader's
 * message found this voter closing. No level can, as the same logger tells of entries that could
 * not be written. Any thread.
 */
final class ClosingVoter extends Filter<ILoggingEvent> {

    static final String REFUSAL = "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

    @Override
    public FilterReply decide(ILoggingEvent event) {
        IThrowableProxy cause = event.getThrowableProxy();
        boolean closing =
                cause != null
                        && event.getLoggerName().startsWith("org.apache.ratis.")
                        && cause.getClassName().equals(REFUSAL)
                        && String.valueOf(cause.getMessage()).matches(".* is CLOS(ING|ED)");
        return closing ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
