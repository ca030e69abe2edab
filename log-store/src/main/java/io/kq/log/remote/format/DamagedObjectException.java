package io.kq.log.remote.format;

/** The bytes of an object, a manifest or a page are not what was written, or of a newer format. */
public final class DamagedObjectException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public DamagedObjectException(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
