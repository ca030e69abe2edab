package io.kq.broker.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The machine or pod that the node runs on. Its names are resolved when they are first needed,
 * because that takes seconds on some machines, and most configurations need neither. Thread-safe.
 */
public final class Host {

    private static final Pattern ORDINAL = Pattern.compile(".*?(\\d+)");

    private final Supplier<String> name;
    private final Supplier<String> qualifiedName;
    private final boolean inPod;

    public Host(String name, String qualifiedName, boolean inPod) {
        this(() -> name, () -> qualifiedName, inPod);
    }

    private Host(Supplier<String> name, Supplier<String> qualifiedName, boolean inPod) {
        this.name = name;
        this.qualifiedName = qualifiedName;
        this.inPod = inPod;
    }

    /** This machine. */
    public static Host local(Map<String, String> environment) {
        return local(environment, Host::localAddress);
    }

    static Host local(Map<String, String> environment, Supplier<InetAddress> resolver) {
        AtomicReference<@Nullable InetAddress> resolved = new AtomicReference<>();
        Supplier<InetAddress> address =
                () ->
                        Objects.requireNonNull(
                                resolved.updateAndGet(
                                        known -> known == null ? resolver.get() : known));
        return new Host(
                () ->
                        Objects.requireNonNullElseGet(
                                environment.get("HOSTNAME"), () -> address.get().getHostName()),
                () -> address.get().getCanonicalHostName(),
                environment.containsKey("KUBERNETES_SERVICE_HOST"));
    }

    /** Resolves this machine's name, which can block. The loopback address if that fails. */
    public static InetAddress localAddress() {
        try {
            return InetAddress.getLocalHost();
        } catch (UnknownHostException e) {
            return InetAddress.getLoopbackAddress();
        }
    }

    /** The short host name, for example {@code kq-2}. */
    public String name() {
        return name.get();
    }

    /** The name by which others may reach it. */
    public String qualifiedName() {
        return qualifiedName.get();
    }

    /** Whether Kubernetes started it. */
    public boolean inPod() {
        return inPod;
    }

    /** The number at the end of the host's name: a pod's ordinal. */
    public Optional<Integer> ordinal() {
        String first = name().split("\\.", 2)[0];
        Matcher matcher = ORDINAL.matcher(first);
        if (!matcher.matches() || matcher.group(1).length() > 6) {
            return Optional.empty();
        }
        return Optional.of(Integer.parseInt(matcher.group(1)));
    }
}
