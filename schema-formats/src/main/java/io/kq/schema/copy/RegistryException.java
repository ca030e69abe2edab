package io.kq.schema.copy;

/** Another registry cannot be read. */
public final class RegistryException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** Why not. */
    public enum Kind {
        UNREADABLE_FILE,
        UNREACHABLE,
        DENIED,
        /** It has responded with a status that a later request may not get. */
        UNAVAILABLE,
        FAILED
    }

    RegistryException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    RegistryException as(Kind other) {
        return new RegistryException(other, String.valueOf(getMessage()));
    }
}
