package io.kq.schema.json;

import io.kq.schema.format.Reasons;

/**
 * One way in which a reader accepts less than a writer.
 *
 * @param path of the value, relative to the schemas that were compared
 */
record Finding(String path, String reason) {

    private static final int PATH_LENGTH_MAX = 200;

    static Finding here(String reason) {
        return new Finding("", reason);
    }

    Finding within(String step) {
        return new Finding(Reasons.shorten("/" + step + path, PATH_LENGTH_MAX), reason);
    }
}
