package io.kq.mirror.source;

import static java.util.Objects.requireNonNull;

/** The source cannot be read or changed now. The message has no credentials. */
public final class SourceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public SourceException(String message) {
        super(message, null, false, false);
    }

    @Override
    public String getMessage() {
        return requireNonNull(super.getMessage());
    }
}
