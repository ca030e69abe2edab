package io.kq.client.rpc;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** How this library names itself to the nodes, for their list of clients. */
final class UserAgent {

    private static final String NAME = "kq-java";

    static final String TEXT = read();

    private UserAgent() {}

    /** An application's own packaging may drop the resource, which must not stop the client. */
    private static String read() {
        try (InputStream in = UserAgent.class.getResourceAsStream("version.txt")) {
            return in == null
                    ? NAME
                    : NAME + "/" + new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return NAME;
        }
    }
}
