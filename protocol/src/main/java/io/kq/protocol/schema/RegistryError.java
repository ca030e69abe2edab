package io.kq.protocol.schema;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * The registry's errors, with the numbers that Confluent's REST API gives them. A rejection carries
 * the number in its metadata, so that it survives forwarding over gRPC.
 */
public enum RegistryError {
    SUBJECT_NOT_FOUND(40401, ErrorCode.SUBJECT_NOT_FOUND),
    VERSION_NOT_FOUND(40402, ErrorCode.SCHEMA_NOT_FOUND),
    SCHEMA_NOT_FOUND(40403, ErrorCode.SCHEMA_NOT_FOUND),
    SUBJECT_SOFT_DELETED(40404, ErrorCode.SUBJECT_NOT_FOUND),
    SUBJECT_NOT_SOFT_DELETED(40405, ErrorCode.SCHEMA_CONFLICT),
    VERSION_SOFT_DELETED(40406, ErrorCode.SCHEMA_NOT_FOUND),
    VERSION_NOT_SOFT_DELETED(40407, ErrorCode.SCHEMA_CONFLICT),
    COMPATIBILITY_NOT_CONFIGURED(40408, ErrorCode.SUBJECT_NOT_FOUND),
    MODE_NOT_CONFIGURED(40409, ErrorCode.SUBJECT_NOT_FOUND),
    INCOMPATIBLE_SCHEMA(409, ErrorCode.INCOMPATIBLE_SCHEMA),
    INVALID_SCHEMA(42201, ErrorCode.INVALID_SCHEMA),
    INVALID_VERSION(42202, ErrorCode.INVALID_ARGUMENT),
    INVALID_COMPATIBILITY_LEVEL(42203, ErrorCode.INVALID_ARGUMENT),
    INVALID_MODE(42204, ErrorCode.INVALID_ARGUMENT),
    OPERATION_NOT_PERMITTED(42205, ErrorCode.SCHEMA_CONFLICT),
    REFERENCE_EXISTS(42206, ErrorCode.SCHEMA_CONFLICT),
    ID_DOES_NOT_MATCH(42207, ErrorCode.SCHEMA_CONFLICT),
    INVALID_SUBJECT(42208, ErrorCode.INVALID_ARGUMENT),
    SCHEMA_TOO_LARGE(42209, ErrorCode.INVALID_SCHEMA);

    private static final String KEY = "registry_error";

    private final int number;
    private final ErrorCode code;

    RegistryError(int number, ErrorCode code) {
        this.number = number;
        this.code = code;
    }

    /** The {@code error_code} of the REST API. Its first three digits are the HTTP status. */
    public int number() {
        return number;
    }

    /** A definite rejection with this error. */
    public RejectedException because(String message) {
        return new RejectedException(code, message, true, Map.of(KEY, Integer.toString(number)));
    }

    /** The error of a rejection; empty if it is not one of the registry's. */
    public static Optional<RegistryError> of(RejectedException rejection) {
        String number = rejection.metadata().get(KEY);
        return Arrays.stream(values())
                .filter(error -> Integer.toString(error.number).equals(number))
                .findFirst();
    }
}
