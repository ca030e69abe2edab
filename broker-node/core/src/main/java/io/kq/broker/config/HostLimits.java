package io.kq.broker.config;

import io.kq.protocol.acl.Hosts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code max.connections.per.ip.overrides}.
 *
 * @param byHost by IP address or host name
 */
public record HostLimits(Map<String, Integer> byHost) {

    /** As in Kafka, the last colon ends the host, so an IPv6 address needs no brackets. */
    private static final Pattern ENTRY =
            Pattern.compile("(?:\\[([\\w.:%-]+)]|([\\w.:%-]+))\\s*:\\s*(\\d{1,10})");

    static HostLimits parse(String text) {
        Map<String, Integer> limits = new LinkedHashMap<>();
        for (String entry : text.replaceFirst(",$", "").split(",", -1)) {
            Matcher parts = ENTRY.matcher(entry.strip());
            if (!parts.matches() || Long.parseLong(parts.group(3)) > Integer.MAX_VALUE) {
                throw new IllegalArgumentException(
                        "is not a list such as 10.0.0.7:200,gateway.example.com:5000");
            }
            String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
            limits.put(Hosts.address(host).orElse(host), Integer.parseInt(parts.group(3)));
        }
        return new HostLimits(Collections.unmodifiableMap(limits));
    }

    /** The hosts that are not IP addresses. */
    List<String> names() {
        return byHost.keySet().stream().filter(host -> Hosts.address(host).isEmpty()).toList();
    }

    /**
     * The limits by IP address. An address takes precedence over a name that resolves to it. Blocks
     * if there are names.
     *
     * @throws StartRefusedException a name cannot be resolved
     */
    public Map<String, Integer> resolve() {
        Map<String, Integer> byAddress = new HashMap<>(byHost);
        for (String name : names()) {
            Integer limit = byAddress.remove(name);
            try {
                for (InetAddress address : InetAddress.getAllByName(name)) {
                    byAddress.putIfAbsent(Hosts.ofClient(address.getHostAddress()), limit);
                }
            } catch (UnknownHostException e) {
                throw StartRefusedException.config(
                        "INVALID_CONFIG",
                        "max.connections.per.ip.overrides has the unknown host " + name,
                        "correct the name, or write the host's IP address");
            }
        }
        return Map.copyOf(byAddress);
    }
}
