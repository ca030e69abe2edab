package io.kq.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.Distribution;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This version, on the data of a cluster that a later version has upgraded. */
@Tag("rotation")
class TooOldVersionIT {

    private static final Path FEATURE_LEVEL =
            Path.of("../metadata-raft/src/main/java/io/kq/metadata/record/FeatureLevel.java");

    @TempDir Path directory;

    @Test
    void nodeRefusesAnUnknownMetadataVersionAndKeepsTheData() throws IOException {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            NodeProcess node = cluster.node(0);
            Shell shell = Shell.in(directory).with("KQ_BOOTSTRAP_SERVER", cluster.bootstrap());
            assertThat(shell.run("kq topics --create --topic orders").exitCode()).isZero();
            node.stop();

            node.useDistribution(distributionWithoutTheLatestLevel());
            node.start();

            assertThat(node.awaitEnd()).isEqualTo(1);
            assertThat(node.errors()).contains("[VERSION_TOO_OLD]", "next: start the version");
            node.useDistribution(Distribution.home());
            node.start();
            node.awaitReady();
            assertThat(shell.run("kq topics --list").out()).contains("orders");
        }
    }

    private Path distributionWithoutTheLatestLevel() throws IOException {
        Path home = Distribution.home();
        Path older = directory.resolve("older");
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.toList()) {
                if (!file.toString().matches(".*\\.(jar|jsa)")) {
                    Files.copy(file, older.resolve(home.relativize(file)));
                }
            }
        }
        String jars =
                Files.readString(home.resolve("lib/server.classpath"))
                        .replace("@lib@", home.resolve("lib").toString());
        Path classes = compileOlderFeatureLevel(jars.strip());
        Files.writeString(
                older.resolve("lib/server.classpath"), classes + File.pathSeparator + jars);
        return older;
    }

    private Path compileOlderFeatureLevel(String classPath) throws IOException {
        String source = Files.readString(FEATURE_LEVEL);
        String edited = source.replaceFirst("( METADATA_LATEST = \\d+);", "$1 - 1;");
        assertThat(edited).isNotEqualTo(source);
        Path classes = Files.createDirectory(directory.resolve("classes"));
        Path file = Files.writeString(classes.resolve(FEATURE_LEVEL.getFileName()), edited);
        String[] arguments = {
            "-proc:none", "-cp", classPath, "-d", classes.toString(), file.toString()
        };
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, arguments)).isZero();
        return classes;
    }
}
