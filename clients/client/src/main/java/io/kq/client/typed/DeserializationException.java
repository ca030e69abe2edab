package io.kq.client.typed;

/** A key or value is not what its deserializer expects. Trying again would not help. */
public final class DeserializationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    DeserializationException(String message, Throwable cause) {
        super(message, cause);
    }
}
