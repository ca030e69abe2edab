package io.kq.client.metadata;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.HostNames;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Where a node takes requests of clients. */
public record NodeAddress(String host, int port) {

    /** The port of nodes that were started without naming one. */
    public static final int PORT_DEFAULT = 9092;

    private static final int PORT_MAX = 65_535;

    private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d{1,3}){3}");

    public NodeAddress {
        if (host.isEmpty() || port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("invalid address: '" + host + "' port " + port);
        }
    }

    /**
     * Reads {@code host:port}, {@code host} or {@code [v6-address]:port}. A listener name in front,
     * as in {@code PLAINTEXT://host:port}, is ignored, as by Kafka's clients: it never selects TLS.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static NodeAddress parse(String text) {
        String trimmed = withoutListenerName(text.trim());
        int colon = trimmed.lastIndexOf(':');
        boolean hasPort = colon > trimmed.lastIndexOf(']') && trimmed.indexOf(':') >= 0;
        String host = hasPort ? trimmed.substring(0, colon) : trimmed;
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        if (!HostNames.isWellFormed(host)) {
            throw notAnAddress(text);
        }
        try {
            int port = hasPort ? Integer.parseInt(trimmed.substring(colon + 1)) : PORT_DEFAULT;
            return new NodeAddress(host, port);
        } catch (IllegalArgumentException malformed) {
            throw notAnAddress(text);
        }
    }

    /** {@code host:port} of {@code PLAINTEXT://host:port}; any other text as it is. */
    public static String withoutListenerName(String text) {
        int end = text.indexOf("://");
        return end > 0 && HostNames.isWellFormed(text.substring(0, end))
                ? text.substring(end + "://".length())
                : text;
    }

    private static RejectedException notAnAddress(String text) {
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "'" + text + "' is not an address; write it as HOST:PORT");
    }

    /** Reads all of them. @throws RejectedException INVALID_ARGUMENT */
    public static List<NodeAddress> parseAll(List<String> texts) {
        List<NodeAddress> addresses = new ArrayList<>();
        for (String text : texts) {
            addresses.add(parse(text));
        }
        return List.copyOf(addresses);
    }

    /** Whether what is sent there never leaves this machine. */
    public boolean isLoopback() {
        return host.equals("localhost") || host.equals("::1") || LOOPBACK.matcher(host).matches();
    }

    /**
     * By hand: the JVM would make a record's own at first use, for which each command would wait.
     */
    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    /** See {@link #hashCode}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeAddress that && port == that.port && host.equals(that.host);
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
