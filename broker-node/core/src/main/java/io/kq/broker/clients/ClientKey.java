package io.kq.broker.clients;

/**
 * What the connections of one client have in common.
 *
 * @param protocol {@code kafka} or {@code grpc}
 * @param software the name of the client's library, and after a slash its version; may be empty
 */
public record ClientKey(
        String principal, String address, String clientId, String protocol, String software) {

    private static final int TEXT_MAX = 255;

    /** Cuts the texts that a client chooses. */
    public ClientKey {
        clientId = cut(clientId);
        software = cut(software);
    }

    public static String cut(String text) {
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX);
    }

    int length() {
        return principal.length() + address.length() + clientId.length() + software.length();
    }
}
