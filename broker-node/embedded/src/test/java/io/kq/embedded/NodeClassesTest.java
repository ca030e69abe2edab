package io.kq.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeClassesTest {

    private static final String CLASS_FILE = "io/kq/embedded/Futures.class";

    @TempDir private Path root;
    private Path bundle;

    @BeforeEach
    void nestTwoJars() throws IOException {
        bundle = Files.createDirectories(root.resolve("META-INF/kq-node"));
        Files.writeString(bundle.resolve("classpath"), "a.jar:b.jar\n");
        jar("a.jar", Map.of("both.txt", "a".getBytes(UTF_8)));
        try (InputStream code = Futures.class.getResourceAsStream("/" + CLASS_FILE)) {
            jar(
                    "b.jar",
                    Map.of(
                            "both.txt",
                            "b".getBytes(UTF_8),
                            CLASS_FILE,
                            requireNonNull(code).readAllBytes()));
        }
    }

    @Test
    void loadsItsOwnClassesAndTheJdkButNotTheApplications() throws Exception {
        ClassLoader loader = load();

        assertThat(loader.loadClass(Futures.class.getName()).getClassLoader()).isSameAs(loader);
        assertThat(loader.loadClass("java.sql.Date")).isSameAs(java.sql.Date.class);
        assertThatThrownBy(() -> loader.loadClass(Test.class.getName()))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void findsAPackageThatSpansTwoJars() throws Exception {
        String other = "io/kq/embedded/ReservedPorts.class";
        try (InputStream code = Futures.class.getResourceAsStream("/" + other)) {
            jar("a.jar", Map.of(other, requireNonNull(code).readAllBytes()));
        }
        ClassLoader loader = load();

        Class<?> first = loader.loadClass(Futures.class.getName());
        assertThat(loader.loadClass(ReservedPorts.class.getName()).getClassLoader())
                .isSameAs(loader);
        assertThat(loader.loadClass(Futures.class.getName())).isSameAs(first);
        assertThatThrownBy(() -> loader.loadClass(NodeRun.class.getName()))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void findsResourcesInClassPathOrder() throws IOException {
        ClassLoader loader = load();

        List<String> contents = new ArrayList<>();
        for (URL url : Collections.list(loader.getResources("both.txt"))) {
            try (InputStream in = url.openStream()) {
                contents.add(new String(in.readAllBytes(), UTF_8));
            }
        }
        assertThat(contents).containsExactly("a", "b");
        assertThat(loader.getResourceAsStream("both.txt")).hasContent("a");
        assertThat(loader.getResource("missing.txt")).isNull();
    }

    @Test
    void namesAJarThatIsMissing() throws IOException {
        Files.delete(bundle.resolve("b.jar"));

        assertThatThrownBy(this::load).hasMessageContaining("b.jar is missing from kq-embedded");
    }

    private ClassLoader load() throws IOException {
        try (var application = new URLClassLoader(new URL[] {root.toUri().toURL()}, null)) {
            return NodeClasses.create(application);
        }
    }

    private void jar(String name, Map<String, byte[]> entries) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(bundle.resolve(name)))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
    }
}
