package io.kq.broker.kerberos;

import static io.kq.broker.config.StartRefusedException.config;

import io.kq.broker.config.KerberosKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.listener.ListenerSecurity;
import io.kq.broker.listener.SecuredListeners;
import io.kq.runtime.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import javax.security.auth.kerberos.KerberosPrincipal;

/** The verifiers of a node's listeners with GSSAPI. Any thread. */
public final class TicketVerifiers {

    public static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    /** By identity: a client listener may have the name of an HTTP port. */
    private final IdentityHashMap<ListenerSecurity, TicketVerifier> byListener =
            new IdentityHashMap<>();

    /** Without the HTTP ports that only follow the client listeners: they may go unused. */
    private final List<ServiceKeys> required = new ArrayList<>();

    private TicketVerifiers() {}

    /**
     * Reads the keytabs. Without GSSAPI, it leaves the JDK's Kerberos classes alone.
     *
     * @throws io.kq.broker.config.StartRefusedException a keytab or krb5.conf cannot be used
     */
    public static TicketVerifiers open(Settings settings, SecuredListeners listeners, Clock clock) {
        TicketVerifiers all = read(settings, listeners, clock);
        String name = KerberosKeys.KRB5_CONF.name();
        Optional<String> file = settings.find(KerberosKeys.KRB5_CONF);
        if (file.isPresent() && !file.get().equals(System.getProperty(name))) {
            throw config(
                    "INVALID_CONFIG",
                    name
                            + "="
                            + file.get()
                            + ", but the JVM already uses "
                            + System.getProperty(name),
                    "remove the setting or the JVM option");
        }
        return all;
    }

    /** Checks the files as {@link #open} does, also those of several nodes in one JVM. */
    public static void check(Settings settings, SecuredListeners listeners) {
        TicketVerifiers unused = read(settings, listeners, Clock.system());
    }

    private static TicketVerifiers read(
            Settings settings, SecuredListeners listeners, Clock clock) {
        settings.find(KerberosKeys.KRB5_CONF).ifPresent(TicketVerifiers::selectConfiguration);
        TicketVerifiers all = new TicketVerifiers();
        // A Kafka client sends a token for each connection, but gRPC and HTTP one for each call.
        TicketBudget headerTokens = new TicketBudget(clock.nanoTime());
        TicketBudget saslTokens = new TicketBudget(clock.nanoTime());
        for (ListenerSecurity listener : listeners.all()) {
            if (listener.logins().sasl().kerberos().isEmpty()) {
                continue;
            }
            boolean isHttp = !listeners.clients().contains(listener);
            TicketVerifier verifier =
                    new TicketVerifier(
                            listener.logins().sasl().kerberos().get(),
                            defaultRealm(),
                            isHttp,
                            headerTokens,
                            saslTokens,
                            clock);
            all.byListener.put(listener, verifier);
            if (!isHttp
                    || settings.find(KerberosKeys.KEYTAB.forListener(listener.name()))
                            .isPresent()) {
                all.required.add(verifier.keys());
            }
        }
        all.refresh();
        if (!all.problems().isEmpty()) {
            throw config(
                    "INVALID_CONFIG",
                    all.problems().get(0),
                    "compare klist -k with sasl.kerberos.keytab, sasl.kerberos.service.name and"
                            + " sasl.kerberos.principal");
        }
        return all;
    }

    private static void selectConfiguration(String file) {
        String name = KerberosKeys.KRB5_CONF.name();
        if (!Files.isReadable(Path.of(file))) {
            throw config(
                    "INVALID_CONFIG",
                    name + "=" + file + " is missing or unreadable",
                    "correct it");
        }
        System.getProperties().putIfAbsent(name, file);
    }

    /** Empty if there is none. */
    private static String defaultRealm() {
        try {
            return new KerberosPrincipal("any").getRealm();
        } catch (IllegalArgumentException none) {
            return "";
        }
    }

    /** Empty if the listener does not offer GSSAPI. */
    public Optional<TicketVerifier> of(ListenerSecurity listener) {
        return Optional.ofNullable(byListener.get(listener));
    }

    public boolean isEmpty() {
        return byListener.isEmpty();
    }

    /** Reads the keytabs again. Blocks. */
    public void refresh() {
        byListener.values().forEach(verifier -> verifier.keys().refresh());
    }

    /** A clause for each keytab that the last refresh could not use. */
    public List<String> problems() {
        return required.stream().flatMap(keys -> keys.problem().stream()).distinct().toList();
    }
}
