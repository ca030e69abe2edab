package io.kq.broker.rest;

/** An error of HTTP itself, whose {@code error_code} is its status. */
final class HttpError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;

    HttpError(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    static HttpError notFound() {
        return new HttpError(404, "HTTP 404 Not Found");
    }

    int status() {
        return status;
    }
}
