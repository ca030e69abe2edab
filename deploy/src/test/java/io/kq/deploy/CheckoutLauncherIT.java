package io.kq.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The {@code ./kq} of a checkout, which rebuilds the distribution when a source has changed. */
@Tag("rotation")
class CheckoutLauncherIT {

    @Test
    void watchesEveryModuleOfTheDistribution() throws IOException {
        String suffix = "-" + Distribution.version() + ".jar";
        List<String> shipped =
                Distribution.classPath("server").stream()
                        .filter(jar -> jar.startsWith("kq-"))
                        .map(jar -> jar.replace(suffix, ""))
                        .toList();

        assertThat(shipped).isNotEmpty().isSubsetOf(watchedArtifacts());
    }

    /** Maven resolves test dependencies even if it compiles no tests. */
    @Test
    void downloadsNoLibraryThatOnlyTestsUse() throws IOException {
        List<String> shipped = new ArrayList<>(Distribution.classPath("server"));
        shipped.addAll(Distribution.classPath("cli"));
        List<String> libraries = new ArrayList<>(testLibrariesOutsideProfiles("."));
        for (String module : modules()) {
            libraries.addAll(testLibrariesOutsideProfiles(module));
        }

        assertThat(libraries)
                .as("test dependencies outside the profile `tests`")
                .isNotEmpty()
                .allMatch(name -> shipped.stream().anyMatch(jar -> jar.startsWith(name + "-")));
    }

    private static List<String> testLibrariesOutsideProfiles(String module) throws IOException {
        String pom = Files.readString(Path.of("..", module, "pom.xml")).split("<profiles>", -1)[0];
        return Stream.of(pom.split("<dependency>", -1))
                .filter(dependency -> dependency.contains("<scope>test</scope>"))
                .map(dependency -> dependency.split("</?artifactId>", -1)[1])
                .toList();
    }

    private static List<String> modules() throws IOException {
        String list = Files.readString(Path.of("../kq")).split("modules=\\(", -1)[1];
        return List.of(list.substring(0, list.indexOf(')')).split("\\s+", -1));
    }

    private static List<String> watchedArtifacts() throws IOException {
        List<String> artifacts = new ArrayList<>();
        for (String module : modules()) {
            String pom = Files.readString(Path.of("..", module, "pom.xml"));
            artifacts.add(pom.split("</parent>", -1)[1].split("</?artifactId>", -1)[1]);
        }
        return artifacts;
    }
}
