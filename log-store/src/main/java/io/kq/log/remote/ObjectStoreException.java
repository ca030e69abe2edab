package io.kq.log.remote;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A request to an {@link ObjectStore} failed. The message names the cause and has no secret. */
public final class ObjectStoreException extends IOException {

    private static final long serialVersionUID = 1L;

    /** The cause of a failure. */
    public enum Kind {
        /** There is no object with this key. */
        NOT_FOUND,
        /** The object ends before the requested range does. */
        TRUNCATED,
        /** The bucket or directory does not exist. */
        NO_SUCH_BUCKET,
        /** The credentials do not permit the request. */
        ACCESS_DENIED,
        /** There are no credentials, or the store does not accept them. */
        CREDENTIALS,
        /** There is no connection to the store. */
        UNREACHABLE,
        TIMEOUT,
        /** The store is overloaded, full or faulty. */
        UNAVAILABLE,
        /** Any other refusal, such as of a wrong region. */
        REJECTED,
        /** The content of a put could not be read from the local disk. */
        SOURCE;

        /** Whether it says that the store cannot be used, and not something about one object. */
        public boolean isOutage() {
            return this != NOT_FOUND && this != TRUNCATED && this != SOURCE;
        }
    }

    private final Kind kind;

    public ObjectStoreException(Kind kind, String message) {
        this(kind, message, null);
    }

    public ObjectStoreException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public static ObjectStoreException notFound(String location, String key) {
        return new ObjectStoreException(
                Kind.NOT_FOUND, "the object " + location + "/" + key + " does not exist");
    }

    public static ObjectStoreException truncated(String location, String key, long endPosition) {
        return new ObjectStoreException(
                Kind.TRUNCATED,
                "the object " + location + "/" + key + " has fewer than " + endPosition + " bytes");
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
