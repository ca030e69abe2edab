package io.kq.runtime.io;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Where native libraries are extracted from their jars to be loaded. That is {@code
 * java.io.tmpdir}, unless it is missing, read-only or mounted {@code noexec}, as on hardened hosts.
 * Any thread, blocking.
 */
public final class NativeDirectory {

    /** Holds the fallback, once one is chosen. */
    private static final String CHOSEN = "kq.native.dir";

    /** Each library has its own. lz4-java has none, and falls back to its Java implementation. */
    private static final List<String> LIBRARY_PROPERTIES =
            List.of(
                    "ZstdTempFolder",
                    "org.xerial.snappy.tempdir",
                    "io.netty.native.workdir",
                    "org.apache.ratis.thirdparty.io.netty.native.workdir");

    private NativeDirectory() {}

    /** {@link #choose(List)} for a process that has no directories of its own. */
    public static Path choose() throws IOException {
        return choose(List.of());
    }

    /**
     * The first directory that libraries can be loaded from: {@code java.io.tmpdir}, one of {@code
     * fallbacks}, {@code ~/.cache/kq}. A fallback is created, and the libraries that were not told
     * of another directory are pointed to it.
     *
     * @throws IOException there is none; the message says why for each
     */
    public static synchronized Path choose(List<Path> fallbacks) throws IOException {
        String chosen = System.getProperty(CHOSEN);
        if (chosen != null) {
            return Path.of(chosen);
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        List<String> problems = new ArrayList<>();
        try {
            requireExecutable(temporary);
            return temporary;
        } catch (IOException e) {
            problems.add("java.io.tmpdir=" + temporary + " (" + FileProblem.of(e) + ")");
        }
        for (Path fallback : withUserCache(fallbacks)) {
            try {
                requireExecutable(Files.createDirectories(fallback));
                String path = fallback.toAbsolutePath().toString();
                LIBRARY_PROPERTIES.forEach(name -> System.getProperties().putIfAbsent(name, path));
                System.setProperty(CHOSEN, path);
                return fallback;
            } catch (IOException e) {
                problems.add(fallback + " (" + FileProblem.of(e) + ")");
            }
        }
        throw new IOException(
                "native libraries cannot be loaded from " + String.join(" or ", problems));
    }

    private static List<Path> withUserCache(List<Path> fallbacks) {
        List<Path> all = new ArrayList<>(fallbacks);
        Path home = Path.of(System.getProperty("user.home"));
        // A user without an entry in the password file has the home directory "?".
        if (home.isAbsolute() && Files.isDirectory(home)) {
            all.add(home.resolve(".cache").resolve("kq"));
        }
        return all;
    }

    /** On a noexec mount access(2) denies execution, whatever the file's mode and the user. */
    private static void requireExecutable(Path directory) throws IOException {
        Path probe = Files.createTempFile(directory, "kq-probe", "");
        try {
            if (!probe.toFile().setExecutable(true) || !Files.isExecutable(probe)) {
                throw new IOException("mounted noexec");
            }
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    /**
     * Deletes the extracted file of a loaded library that would do so only at a normal exit: each
     * kill of the process would leave one behind. Linux only; failures are ignored.
     *
     * @param namePattern matches the random name of the extracted file, and no installed library
     */
    public static void deleteExtracted(String namePattern) {
        try {
            for (String mapping : Files.readAllLines(Path.of("/proc/self/maps"), ISO_8859_1)) {
                if (mapping.substring(mapping.lastIndexOf('/') + 1).matches(namePattern)) {
                    String file = mapping.substring(mapping.indexOf('/'));
                    Files.deleteIfExists(Path.of(file));
                    Files.deleteIfExists(Path.of(file + ".lck")); // lz4-java's marker
                }
            }
        } catch (IOException | InvalidPathException e) {
            // The library deletes it at exit.
        }
    }
}
