package io.kq.embedded;

import static io.kq.runtime.Eventually.eventually;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a library could change in, or leave behind in, the JVM that it is a guest of. */
final class ProcessState {

    /**
     * The JDK starts these for whoever needs them first, and shares them. RocksDB runs {@code ldd}
     * once, which leaves an idle process reaper for a minute.
     */
    private static final Pattern JDK_THREAD =
            Pattern.compile(
                    "ForkJoinPool\\.commonPool.*|CompletableFutureDelayScheduler|Keep-Alive-Timer"
                            + "|process reaper.*");

    private ProcessState() {}

    static Map<String, Object> globals() {
        Map<String, Object> state = new TreeMap<>();
        System.getProperties().forEach((key, value) -> state.put("-D" + key, value));
        // The JDK sets these when it first needs them.
        state.keySet().removeAll(Set.of("-Duser.timezone", "-Dsun.nio.ch.bugLevel"));
        state.put("locale", Locale.getDefault());
        state.put("streams", List.of(System.in, System.out, System.err));
        state.put("uncaught", Arrays.asList(Thread.getDefaultUncaughtExceptionHandler()));
        state.put("context loader", Thread.currentThread().getContextClassLoader());
        state.put("providers", Arrays.toString(Security.getProviders()));
        state.put("name cache", Arrays.asList(Security.getProperty("networkaddress.cache.ttl")));
        Logger root = Logger.getLogger("");
        state.put("java.util.logging", List.of(root.getLevel(), List.of(root.getHandlers())));
        state.put("beans", ManagementFactory.getPlatformMBeanServer().queryNames(null, null));
        return state;
    }

    static Set<Thread> threads() {
        Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
        threads.removeIf(thread -> JDK_THREAD.matcher(thread.getName()).matches());
        return threads;
    }

    /** What the file descriptors refer to; none where there is no /proc. */
    static List<String> openFiles() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors
                    .map(ProcessState::target)
                    .filter(to -> !to.startsWith("/proc/"))
                    .toList();
        } catch (NoSuchFileException notLinux) {
            return List.of();
        }
    }

    static <T> void awaitNoMore(String what, Collection<T> before, Callable<Collection<T>> now) {
        List<T> more = new ArrayList<>();
        try {
            eventually(
                    "no more " + what,
                    () -> {
                        more.clear();
                        more.addAll(now.call());
                        before.forEach(more::remove);
                        return more.isEmpty();
                    });
        } catch (AssertionError e) {
            throw new AssertionError("leaked " + what + ": " + more, e);
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closedMeanwhile) {
            return descriptor.toString();
        }
    }
}
