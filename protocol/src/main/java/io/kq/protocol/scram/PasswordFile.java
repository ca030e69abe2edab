package io.kq.protocol.scram;

import io.kq.protocol.kerberos.KerberosLogin;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A user, and the file that contains its password; or a Kerberos login in their place.
 *
 * @param user without a colon, which would end it in a gRPC {@code authorization} header
 * @param file UTF-8; a line ending at its end is not part of the password
 * @param inline the password, if it is given in place of a file; the path then only names its
 *     source
 * @param allowsPlaintext whether it may be sent to other machines without TLS
 * @param kerberos if present, the user and the file only name the mechanism
 */
public record PasswordFile(
        String user,
        Path file,
        Optional<String> inline,
        boolean allowsPlaintext,
        Optional<KerberosLogin> kerberos) {

    public PasswordFile {
        if (user.isEmpty() || user.contains(":")) {
            throw new IllegalArgumentException("a user name must not be empty or contain ':'");
        }
    }

    /** Creates a password. */
    public PasswordFile(String user, Path file, Optional<String> inline, boolean allowsPlaintext) {
        this(user, file, inline, allowsPlaintext, Optional.empty());
    }

    /** Creates a password that, without TLS, is sent only to the local machine. */
    public PasswordFile(String user, Path file, Optional<String> inline) {
        this(user, file, inline, false);
    }

    /** With the password in the file. */
    public PasswordFile(String user, Path file) {
        this(user, file, Optional.empty());
    }

    /** Logs in with Kerberos tickets, and has no password. */
    public static PasswordFile ofKerberos(KerberosLogin login, boolean allowsPlaintext) {
        return new PasswordFile(
                "GSSAPI", Path.of("GSSAPI"), Optional.empty(), allowsPlaintext, Optional.of(login));
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return kerberos.map(KerberosLogin::toString).orElse(user + " with the password in " + file);
    }
}
