package io.kq.system.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A module of this checkout that has been built with its tests. */
enum Sources {
    BROKER("broker-node/data"),
    LOG("log-store"),
    METADATA("metadata-raft");

    private final String module;

    Sources(String module) {
        this.module = module;
    }

    Path directory() {
        return Path.of("..", module).toAbsolutePath().normalize();
    }

    String testClassPath() throws IOException {
        Path target = directory().resolve("target");
        return String.join(
                File.pathSeparator,
                target.resolve("test-classes").toString(),
                target.resolve("classes").toString(),
                Files.readString(target.resolve("test.classpath")).strip());
    }

    Path mainFile(String simpleName) throws IOException {
        return find(directory().resolve("src/main/java"), simpleName);
    }

    /** The option by which JUnit's launcher selects {@code Class} or {@code Class#method}. */
    String selector(String test) throws IOException {
        Path root = directory().resolve("src/test/java");
        Path file = root.relativize(find(root, test.replaceFirst("#.*", "")));
        String qualified = file.resolveSibling(test).toString().replace(File.separatorChar, '.');
        return (test.contains("#") ? "--select-method=" : "--select-class=") + qualified;
    }

    private static Path find(Path root, String simpleName) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            List<Path> found = files.filter(file -> file.endsWith(simpleName + ".java")).toList();
            assertThat(found).as("%s in %s", simpleName, root).hasSize(1);
            return found.get(0);
        }
    }
}
