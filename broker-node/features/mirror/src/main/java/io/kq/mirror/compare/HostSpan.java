package io.kq.mirror.compare;

import io.kq.protocol.acl.AclBinding;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * The client addresses that an ACL's host matches, as numbers. IPv6 follows IPv4. Pure.
 *
 * @param end exclusive
 */
record HostSpan(BigInteger start, BigInteger end) {
    private static final int V4_BITS = 32;
    private static final int V6_BITS = 128;
    private static final BigInteger V6_START = BigInteger.ONE.shiftLeft(V4_BITS);

    static final HostSpan ALL =
            new HostSpan(BigInteger.ZERO, V6_START.add(BigInteger.ONE.shiftLeft(V6_BITS)));

    /** Empty if the ACL matches no client. */
    static Optional<HostSpan> of(AclBinding acl, boolean rangesApply) {
        if (acl.isForAllHosts()) {
            return Optional.of(ALL);
        }
        String[] parts = acl.host().split("/", -1);
        if (parts.length > 1 && !(rangesApply && acl.isForRange())) {
            return Optional.empty();
        }
        return bytes(parts[0].replaceAll("[\\[\\]]|%.*", ""))
                .map(address ->
                        of(
                                address,
                                parts.length > 1
                                        ? Integer.parseInt(parts[1])
                                        : Byte.SIZE * address.length));
    }

    private static HostSpan of(byte[] address, int prefixBits) {
        int bits = Byte.SIZE * address.length;
        int free = bits - prefixBits;
        BigInteger start =
                new BigInteger(1, address)
                        .shiftRight(free)
                        .shiftLeft(free)
                        .add(bits == V4_BITS ? BigInteger.ZERO : V6_START);
        return new HostSpan(start, start.add(BigInteger.ONE.shiftLeft(free)));
    }

    /** An IPv6 literal in brackets is never looked up, and a mapped one yields four bytes. */
    private static Optional<byte[]> bytes(String host) {
        if (!host.matches("[0-9a-fA-F:.]+")) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    InetAddress.getByName((host.contains(":") ? "[" : "[::ffff:") + host + "]")
                            .getAddress());
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    boolean contains(BigInteger address) {
        return start.compareTo(address) <= 0 && address.compareTo(end) < 0;
    }
}
