package io.kq.protocol;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/**
 * Handles host names that DNS resolvers accept, including some that {@link URI} rejects.
 * Thread-safe.
 */
public final class HostNames {

    private HostNames() {}

    /** Whether it has only the characters of a host name, or of an IPv6 address with its zone. */
    public static boolean isWellFormed(String host) {
        String punctuation = host.indexOf(':') >= 0 ? "._-:%" : "._-";
        for (int i = 0; i < host.length(); i++) {
            char c = host.charAt(i);
            if (!(c < 0x80 && Character.isLetterOrDigit(c)) && punctuation.indexOf(c) < 0) {
                return false;
            }
        }
        return !host.isEmpty();
    }

    /**
     * Whether RFC 2396, and therefore {@link URI} and gRPC, reject this name: it has an underscore,
     * as container names do, or its last label begins with a digit.
     */
    public static boolean isRejectedByUri(String host) {
        return isWellFormed(host)
                && host.indexOf(':') < 0
                && URI.create("//" + host).getHost() == null;
    }

    /** All addresses of {@code name:port}. Blocking. */
    public static List<SocketAddress> resolve(String authority) throws UnknownHostException {
        int colon = authority.lastIndexOf(':');
        int port = Integer.parseInt(authority.substring(colon + 1));
        return Arrays.stream(InetAddress.getAllByName(authority.substring(0, colon)))
                .<SocketAddress>map(address -> new InetSocketAddress(address, port))
                .toList();
    }
}
