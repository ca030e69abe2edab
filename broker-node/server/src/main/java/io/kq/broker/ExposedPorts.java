package io.kq.broker;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.NamedListeners;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.listener.SecuredListeners;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The ports that other machines can reach without TLS. They need {@code security.insecure}. */
final class ExposedPorts {

    private ExposedPorts() {}

    /** Their addresses, by the name that messages use for their setting. */
    static Map<String, HostPort> of(Settings settings, SecuredListeners listeners) {
        Map<String, HostPort> ports = new LinkedHashMap<>();
        if (listeners.client(listeners.defaultName()).tls().isEmpty()) {
            ports.put(NodeKeys.LISTENERS.name(), settings.get(NodeKeys.LISTENERS));
        }
        if (listeners.registry().filter(registry -> registry.tls().isEmpty()).isPresent()) {
            ports.put(SchemaKeys.LISTENER.name(), settings.get(SchemaKeys.LISTENER));
        }
        NamedListeners.of(settings)
                .bound()
                .forEach((name, address) -> {
                    if (listeners.client(name).tls().isEmpty()) {
                        ports.put(NamedListeners.setting(name), address);
                    }
                });
        if (settings.find(NodeKeys.TLS_CERT).isEmpty()) {
            for (ConfigKey<HostPort> key :
                    List.of(
                            NodeKeys.NODE_LISTENER,
                            NodeKeys.METADATA_LISTENER,
                            NodeKeys.ADMIN_LISTENER)) {
                ports.put(key.name(), settings.get(key));
            }
        }
        ports.values().removeIf(HostPort::isLoopback);
        return ports;
    }
}
