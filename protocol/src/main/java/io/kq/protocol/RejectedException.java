package io.kq.protocol;

import java.util.Map;
import java.util.TreeMap;

/**
 * The error of a failed request. It is an expected outcome rather than a bug, and has no stack
 * trace.
 *
 * <p>If {@link #definite} is true, the request had no effect. Otherwise its outcome is unknown, and
 * a retry must use the same sequence number or request id.
 */
public final class RejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final boolean definite;
    private final transient Map<String, String> metadata;

    public RejectedException(ErrorCode code, String message) {
        this(code, message, true, Map.of());
    }

    public RejectedException(
            ErrorCode code, String message, boolean definite, Map<String, String> metadata) {
        super(message, null, false, false);
        this.code = code;
        this.definite = definite;
        this.metadata = SortedCopy.of(metadata);
    }

    /**
     * Returns a copy with one more metadata entry, for example {@code with("suggestion",
     * "first_topic")}.
     */
    public RejectedException with(String name, String value) {
        Map<String, String> more = new TreeMap<>(metadata);
        more.put(name, value);
        return new RejectedException(code, getMessage(), definite, more);
    }

    /** Returns a copy without this metadata entry. */
    public RejectedException without(String name) {
        Map<String, String> fewer = new TreeMap<>(metadata);
        fewer.remove(name);
        return new RejectedException(code, getMessage(), definite, fewer);
    }

    /** Returns a copy that is not {@link #definite}, for a request whose outcome is unknown. */
    public RejectedException indefinite() {
        return new RejectedException(code, getMessage(), false, metadata);
    }

    public ErrorCode code() {
        return code;
    }

    /** Returns true if the request had no effect, and false if it may have taken effect. */
    public boolean definite() {
        return definite;
    }

    /**
     * Returns details of the error, sorted by name, such as {@code leader_id}, {@code
     * leader_address}, {@code suggestion} and {@code limit}.
     */
    public Map<String, String> metadata() {
        return metadata;
    }

    @Override
    public String getMessage() {
        String message = super.getMessage();
        return message == null ? code.name() : message;
    }

    /** Includes the metadata, because a log or a chain of causes shows only this text. */
    @Override
    @SuppressWarnings("OverrideThrowableToString") // the message is a sentence that commands print
    public String toString() {
        return metadata.isEmpty() ? super.toString() : super.toString() + " " + metadata;
    }
}
