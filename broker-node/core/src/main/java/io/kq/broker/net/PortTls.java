package io.kq.broker.net;

import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.listener.ListenerSecurity;
import io.kq.broker.listener.SecuredListeners;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;

/**
 * The TLS of all ports of a node. Any thread, except for {@link #refresh}.
 *
 * @param node of the ports between nodes, and of the admin port; empty: they have none
 * @param clients of those client listeners that have TLS, by name
 * @param registry of {@code schema.registry.listener}
 */
public record PortTls(
        Optional<NodeTls> node, Map<String, ListenerTls> clients, Optional<ListenerTls> registry) {

    /** Nothing is encrypted. */
    public static final PortTls NONE = new PortTls(Optional.empty(), Map.of(), Optional.empty());

    public PortTls {
        clients = Map.copyOf(clients);
    }

    /**
     * Reads all certificates and stores.
     *
     * @throws io.kq.broker.config.StartRefusedException one of them is missing or unusable
     */
    public static PortTls load(int nodeId, Settings settings, SecuredListeners listeners) {
        Optional<NodeTls> node = NodeTls.of(nodeId, settings);
        boolean mayUseNative = settings.get(NodeKeys.TLS_PROVIDER).equals("auto");
        Map<String, ListenerTls> clients = new HashMap<>();
        for (ListenerSecurity listener : listeners.clients()) {
            load(listener, false, mayUseNative, node)
                    .ifPresent(tls -> clients.put(listener.name(), tls));
        }
        return new PortTls(
                node,
                clients,
                listeners.registry().flatMap(one -> load(one, true, mayUseNative, node)));
    }

    private static Optional<ListenerTls> load(
            ListenerSecurity listener,
            boolean isHttp,
            boolean mayUseNative,
            Optional<NodeTls> node) {
        return listener.tls()
                .map(rules ->
                        new ListenerTls(
                                listener.name(),
                                rules,
                                listener.logins().certificates().demand(),
                                isHttp,
                                mayUseNative,
                                node.map(NodeTls::credentials)));
    }

    /** Empty: that client listener has no TLS. */
    public Optional<ListenerTls> client(String name) {
        return Optional.ofNullable(clients.get(name));
    }

    /** Whether a session's client certificate is valid under {@code tls.ca}. */
    public boolean nodeTrusts(SSLSession session) {
        return node.isPresent() && node.get().credentials().stillTrusts(session);
    }

    /** Whether any port has TLS. */
    public boolean isUsed() {
        return node.isPresent() || listeners().findAny().isPresent();
    }

    /** Reloads replaced files, and closes connections that are no longer trusted. One thread. */
    public void refresh() {
        boolean nodeReloaded = node.map(NodeTls::refresh).orElse(false);
        listeners().forEach(listener -> listener.refresh(nodeReloaded));
    }

    /** The first expiry of any port's certificate, and whether any reload has failed. */
    public NodeTls.Status status() {
        return Stream.concat(
                        node.stream().map(NodeTls::status), listeners().map(ListenerTls::status))
                .reduce(
                        new NodeTls.Status(Long.MAX_VALUE, false),
                        (one, other) ->
                                new NodeTls.Status(
                                        Math.min(one.endsAtMillis(), other.endsAtMillis()),
                                        one.refusesNewer() || other.refusesNewer()));
    }

    private Stream<ListenerTls> listeners() {
        return Stream.concat(clients.values().stream(), registry.stream());
    }
}
