package io.kq.mirror.source;

import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Loads the jars of login plug-ins. They see only the JDK, Kafka's client and SLF4J, so that their
 * libraries, such as another AWS SDK, cannot conflict with the node's. Any thread.
 */
final class LoginPlugins {

    static final String DIRECTORY = "kq.plugin.dir";

    /** Never closed: a plug-in registers its SASL provider with the JVM for good. */
    private static final Map<List<Path>, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    private LoginPlugins() {}

    /** The one that the file names, or else that of the distribution, if there is one. */
    static Optional<Path> directory(SourceFile file) {
        return file.find(DIRECTORY)
                .map(file.path()::resolveSibling)
                .or(() ->
                        Optional.ofNullable(System.getProperty("kq.home"))
                                .map(home -> Path.of(home, "plugins")));
    }

    static ClassLoader loader(SourceFile file) {
        List<Path> jars =
                directory(file).filter(Files::exists).map(LoginPlugins::jars).orElse(List.of());
        return jars.isEmpty()
                ? LoginPlugins.class.getClassLoader()
                : LOADERS.computeIfAbsent(jars, LoginPlugins::open);
    }

    private static List<Path> jars(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    private static ClassLoader open(List<Path> jars) {
        return new URLClassLoader(
                jars.stream().map(LoginPlugins::checkedUrl).toArray(URL[]::new),
                new SharedClasses());
    }

    /** A class loader would silently skip a jar that is unreadable or still being copied. */
    private static URL checkedUrl(Path jar) {
        try {
            new JarFile(jar.toFile()).close();
            return jar.toUri().toURL();
        } catch (IOException e) {
            throw unreadable(jar, e);
        }
    }

    private static SourceException unreadable(Path path, IOException cause) {
        return new SourceException("Cannot read " + path + ": " + FileProblem.of(cause));
    }

    private static final class SharedClasses extends ClassLoader {

        SharedClasses() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith("org.apache.kafka.") || name.startsWith("org.slf4j.")) {
                return LoginPlugins.class.getClassLoader().loadClass(name);
            }
            throw new ClassNotFoundException(name);
        }
    }
}
