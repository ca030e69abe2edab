package io.kq.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarFile;

/**
 * The class loader of the nodes. It is created once and kept, so that later clusters start with
 * their classes loaded and compiled. Any thread.
 */
final class NodeClasses {

    static final String LOADER_NAME = "kq-embedded";

    /** Where the build nests the node's jars, and the file there that lists them. */
    private static final String BUNDLE = "META-INF/kq-node/";

    private static final String CLASS_PATH = BUNDLE + "classpath";
    private static final int COPY_BYTES = 1 << 20;
    private static final AtomicReference<ClassLoader> SHARED = new AtomicReference<>();

    private NodeClasses() {}

    static synchronized ClassLoader shared() {
        ClassLoader loader = SHARED.get();
        if (loader == null) {
            loader = create(NodeClasses.class.getClassLoader());
            SHARED.set(loader);
        }
        return loader;
    }

    /** A new loader for the jars that are nested in a resource of {@code application}. */
    static ClassLoader create(ClassLoader application) {
        try {
            ClassLoader loader =
                    application.getResource(CLASS_PATH) == null
                            ? fromClassPath()
                            : fromBundle(application);
            // Test runners pass -ea, which is meant for the code under test.
            loader.clearAssertionStatus();
            return loader;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot extract the node's jars to java.io.tmpdir="
                            + System.getProperty("java.io.tmpdir")
                            + ": "
                            + e,
                    e);
        }
    }

    private static ClassLoader fromBundle(ClassLoader application) throws IOException {
        String names;
        try (InputStream in = open(application, CLASS_PATH)) {
            names = new String(in.readAllBytes(), UTF_8).strip();
        }
        List<JarFile> jars = new ArrayList<>();
        byte[] buffer = new byte[COPY_BYTES];
        try {
            for (String name : names.split(":", -1)) {
                try (InputStream in = open(application, BUNDLE + name)) {
                    jars.add(extract(in, buffer));
                }
            }
        } catch (IOException e) {
            for (JarFile jar : jars) {
                jar.close();
            }
            throw e;
        }
        return new JarsClassLoader(LOADER_NAME, jars);
    }

    /** The file is deleted as it is opened, so not even a killed JVM leaves it behind. */
    private static JarFile extract(InputStream jar, byte[] buffer) throws IOException {
        File file = Files.createTempFile("kq-node", ".jar").toFile();
        try {
            try (OutputStream out = new FileOutputStream(file)) {
                for (int count = jar.read(buffer); count >= 0; count = jar.read(buffer)) {
                    out.write(buffer, 0, count);
                }
            }
            return new JarFile(
                    file, false, JarFile.OPEN_READ | JarFile.OPEN_DELETE, Runtime.version());
        } catch (IOException e) {
            Files.deleteIfExists(file.toPath());
            throw e;
        }
    }

    private static InputStream open(ClassLoader application, String name) throws IOException {
        InputStream in = application.getResourceAsStream(name);
        if (in == null) {
            throw new FileNotFoundException(name + " is missing from kq-embedded");
        }
        return in;
    }

    /** For kq's own build before its package phase, and for IDEs: nothing is nested yet. */
    private static ClassLoader fromClassPath() throws IOException {
        List<URL> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            entries.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(
                LOADER_NAME, entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
