package io.kq.broker.kafka.connection;

/** The connection cannot continue. Carries no stack trace. */
final class CloseException extends Exception {

    private static final long serialVersionUID = 1L;

    private final CloseReason reason;

    CloseException(CloseReason reason, String detail) {
        super(detail, null, false, false);
        this.reason = reason;
    }

    CloseReason reason() {
        return reason;
    }

    String detail() {
        return String.valueOf(getMessage());
    }
}
