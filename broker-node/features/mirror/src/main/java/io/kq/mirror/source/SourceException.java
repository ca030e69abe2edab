package io.kq.mirror.source;

import static java.util.Objects.requireNonNull;

/** The source cannot be read or changed now. The message has no credentials. */
public final class SourceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean lasting;

    public SourceException(String message) {
        this(message, false);
    }

    private SourceException(String message, boolean lasting) {
        super(message, null, false, false);
        this.lasting = lasting;
    }

    /** For a response that a retry would not change, such as a denial. */
    public static SourceException lasting(String message) {
        return new SourceException(message, true);
    }

    public boolean isLasting() {
        return lasting;
    }

    @Override
    public String getMessage() {
        return requireNonNull(super.getMessage());
    }
}
