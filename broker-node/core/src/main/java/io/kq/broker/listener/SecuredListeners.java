package io.kq.broker.listener;

import io.kq.broker.config.Settings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The security of all listeners that clients connect to.
 *
 * @param clients those that serve Kafka and gRPC; the default listener is the first
 * @param registry empty: {@code schema.registry.listener} is not set
 * @param admin the console and the registry on the admin port
 */
public record SecuredListeners(
        List<ListenerSecurity> clients,
        Optional<ListenerSecurity> registry,
        ListenerSecurity admin) {

    /** The name of {@code schema.registry.listener} in settings. */
    public static final String SCHEMA_REGISTRY = "SCHEMA_REGISTRY";

    /** The name of {@code admin.listener} in settings. */
    public static final String ADMIN_HTTP = "ADMIN_HTTP";

    public SecuredListeners {
        clients = List.copyOf(clients);
    }

    /**
     * As the settings have it. Reads no files.
     *
     * @throws io.kq.broker.config.StartRefusedException they are incomplete or contradictory, or
     *     one of them would protect nothing
     */
    public static SecuredListeners of(Settings settings) {
        SecurityResolver resolver = new SecurityResolver(settings);
        SecuredListeners listeners = resolver.resolve();
        UnusedSettings.refuse(settings, listeners, resolver.protocols());
        return listeners;
    }

    /** The name of the listener in {@code listeners}. */
    public String defaultName() {
        return clients.get(0).name();
    }

    /** The client listener of this name, which must exist. */
    public ListenerSecurity client(String name) {
        return clients.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    }

    public List<ListenerSecurity> all() {
        return Stream.of(clients.stream(), registry.stream(), Stream.of(admin))
                .flatMap(listeners -> listeners)
                .toList();
    }

    /** The names of the client listeners that admit nobody while there is no SCRAM user. */
    public List<String> needingUsers() {
        return clients.stream()
                .filter(one -> one.logins().needsUsers())
                .map(ListenerSecurity::name)
                .toList();
    }
}
