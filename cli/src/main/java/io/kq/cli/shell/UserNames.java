package io.kq.cli.shell;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** Advice on the names of password users. */
public final class UserNames {

    private UserNames() {}

    /** As in Kafka, such a name can be stored, but no SCRAM message may carry it. */
    public static void warnIfNotAscii(Session session, String name) {
        if (!US_ASCII.newEncoder().canEncode(name)) {
            session.warn(
                    "SCRAM user names must be ASCII, so '"
                            + name
                            + "' can log in only with PLAIN, over gRPC and over HTTP.");
        }
    }
}
