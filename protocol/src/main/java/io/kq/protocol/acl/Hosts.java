package io.kq.protocol.acl;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compares the hosts of ACLs and limits with the addresses of clients. Never resolves a name. */
public final class Hosts {

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]+");

    /** Some transports report an IPv6 address without a zone as having this one. */
    private static final String NO_ZONE = "%0";

    private Hosts() {}

    /**
     * The address as {@link InetAddress#getHostAddress} writes it; empty if {@code host} is not an
     * IP address.
     */
    public static Optional<String> address(String host) {
        if (IPV4.matcher(host).matches()) {
            return Optional.of(host);
        }
        int percent = host.indexOf('%');
        String literal = percent < 0 ? host : host.substring(0, percent);
        if (!IPV6.matcher(literal).matches()) {
            return Optional.empty();
        }
        try {
            // Text in brackets is parsed, and never looked up.
            String address = InetAddress.getByName("[" + literal + "]").getHostAddress();
            return Optional.of(ofClient(address + host.substring(literal.length())));
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    /** A client's address in the form of {@link #address}. */
    public static String ofClient(String address) {
        return address.endsWith(NO_ZONE)
                ? address.substring(0, address.length() - NO_ZONE.length())
                : address;
    }
}
