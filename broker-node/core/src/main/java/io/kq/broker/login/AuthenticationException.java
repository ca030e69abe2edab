package io.kq.broker.login;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Locale;

/** A client could not be authenticated. Checked, because the listener has to audit it. */
public final class AuthenticationException extends Exception {

    private static final long serialVersionUID = 1L;

    /** The credential that failed. */
    public enum Means {
        TOKEN,
        PASSWORD,
        TICKET,
        CERTIFICATE,
        NONE;

        /** As messages and the metric name it. */
        public String noun() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Means means;
    private final RejectedException rejection;

    /** UNAUTHENTICATED, with a message for the client. */
    public AuthenticationException(Means means, String message) {
        this(means, new RejectedException(ErrorCode.UNAUTHENTICATED, message));
    }

    public AuthenticationException(Means means, RejectedException rejection) {
        super(rejection.getMessage(), rejection, false, false);
        this.means = means;
        this.rejection = rejection;
    }

    /** The credential that failed, as the metric names it. */
    public String means() {
        return means.noun();
    }

    /** UNAUTHENTICATED, or a retriable error if the credential has not been checked. */
    public RejectedException rejection() {
        return rejection;
    }
}
