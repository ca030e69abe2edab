package io.kq.broker.kerberos;

import static io.kq.broker.config.StartRefusedException.config;
import static io.kq.broker.config.StartRefusedException.failed;

import io.kq.broker.config.KerberosKeys;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.listener.ListenerSecurity;
import io.kq.broker.listener.SecuredListeners;
import io.kq.runtime.Clock;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The verifiers of a node's listeners with GSSAPI. Any thread. */
public final class TicketVerifiers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TicketVerifiers.class);

    public static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    /** By identity: a client listener may have the name of an HTTP port. */
    private final IdentityHashMap<ListenerSecurity, TicketVerifier> byListener =
            new IdentityHashMap<>();

    /** Without the HTTP ports that only follow the client listeners: they may go unused. */
    private final List<ServiceKeys> required = new ArrayList<>();

    private final Optional<UsedTokens> used;
    private final Clock clock;

    private TicketVerifiers(Optional<UsedTokens> used, Clock clock) {
        this.used = used;
        this.clock = clock;
    }

    /**
     * Reads the keytabs. Without GSSAPI, it leaves the JDK's Kerberos classes alone.
     *
     * @throws io.kq.broker.config.StartRefusedException a keytab, krb5.conf or the replay cache
     *     cannot be used
     */
    public static TicketVerifiers open(
            Settings settings, SecuredListeners listeners, Path dataDirectory, Clock clock) {
        Optional<UsedTokens> used =
                mayBeOverheard(settings, listeners)
                        ? Optional.of(usedTokens(dataDirectory.resolve(UsedTokens.FILE_NAME)))
                        : Optional.empty();
        TicketVerifiers all = read(settings, listeners, used, clock);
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

    /** Otherwise the JDK's replay cache suffices, and logins need not depend on a disk. */
    private static boolean mayBeOverheard(Settings settings, SecuredListeners listeners) {
        boolean isInsecure = settings.get(NodeKeys.SECURITY_INSECURE);
        return listeners.all().stream()
                .filter(listener -> listener.logins().sasl().acceptsTickets())
                .anyMatch(listener ->
                        isInsecure
                                || (listener.tls().isEmpty()
                                        && listeners.clients().contains(listener)));
    }

    private static UsedTokens usedTokens(Path file) {
        try {
            return new UsedTokens(file, UsedTokens.BUCKETS);
        } catch (IOException e) {
            throw failed(
                    "DATA_DIRECTORY_UNUSABLE",
                    "the Kerberos replay cache " + file + " is unusable: " + FileProblem.of(e),
                    "check its disk. If the file is damaged, delete it, and wait ten minutes for"
                            + " its tokens to expire");
        }
    }

    /** Checks the files as {@link #open} does, also those of several nodes in one JVM. */
    public static void check(Settings settings, SecuredListeners listeners) {
        TicketVerifiers _ = read(settings, listeners, Optional.empty(), Clock.system());
    }

    private static TicketVerifiers read(
            Settings settings, SecuredListeners listeners, Optional<UsedTokens> used, Clock clock) {
        settings.find(KerberosKeys.KRB5_CONF).ifPresent(TicketVerifiers::selectConfiguration);
        TicketVerifiers all = new TicketVerifiers(used, clock);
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
                            used,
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

    /** Reads the keytabs again, and syncs the replay cache. Blocks. */
    public void refresh() {
        byListener.values().forEach(verifier -> verifier.keys().refresh());
        try {
            if (used.isPresent()) {
                used.get().sync();
            }
        } catch (IOException e) {
            LOG.warn("Failed to sync {}: {}", UsedTokens.FILE_NAME, FileProblem.of(e));
        }
    }

    /** A clause for each keytab that the last refresh could not use. */
    public List<String> problems() {
        return required.stream().flatMap(keys -> keys.problem().stream()).distinct().toList();
    }

    /** A clause for each keytab that lacks a key which recent tickets have needed. */
    public List<String> missingKeys() {
        return byListener.values().stream()
                .flatMap(verifier -> verifier.keys().missingKey(clock.nanoTime()).stream())
                .distinct()
                .toList();
    }

    @Override
    public void close() throws IOException {
        if (used.isPresent()) {
            used.get().close();
        }
    }
}
