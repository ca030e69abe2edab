package io.kq.protocol.scram;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A user, and the file that contains its password.
 *
 * @param user without a colon, which would end it in a gRPC {@code authorization} header
 * @param file UTF-8; a line ending at its end is not part of the password
 * @param inline the password, if it is given in place of a file; the path then only names its
 *     source
 * @param allowsPlaintext whether it may be sent to other machines without TLS
 */
public record PasswordFile(
        String user, Path file, Optional<String> inline, boolean allowsPlaintext) {

    public PasswordFile {
        if (user.isEmpty() || user.contains(":")) {
            throw new IllegalArgumentException("a user name must not be empty or contain ':'");
        }
    }

    /** Creates a password that, without TLS, is sent only to the local machine. */
    public PasswordFile(String user, Path file, Optional<String> inline) {
        this(user, file, inline, false);
    }

    /** With the password in the file. */
    public PasswordFile(String user, Path file) {
        this(user, file, Optional.empty());
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return user + " with the password in " + file;
    }
}
