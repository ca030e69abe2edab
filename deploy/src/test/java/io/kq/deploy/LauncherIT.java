package io.kq.deploy;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.deploy.Distribution.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/kq} with Javas that only print what they are given, one argument a line. */
@Tag("smoke")
class LauncherIT {

    @TempDir private Path temporary;

    private Path java25;

    @BeforeEach
    void makeJava() throws IOException {
        java25 = java("25", "25.0.1");
    }

    @Test
    void refusesAnOldJavaAndSaysWhichItFound() throws Exception {
        Path java21 = java("21", "21.0.2");

        Run run = kq(Map.of("KQ_JAVA_HOME", java21.toString()), "topics", "--list");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .startsWith(
                        "error: kq needs Java 25 or newer; found 21.0.2 (KQ_JAVA_HOME=" + java21)
                .contains("\n  next: ");
    }

    @Test
    void knowsJavaEightByItsOldSpelling() throws Exception {
        Run run = kq(Map.of("KQ_JAVA_HOME", java("eight", "1.8.0_402").toString()), "--version");

        assertThat(run.err()).contains("found 1.8.0_402");
    }

    @Test
    void saysWhereThereIsNoJava() throws Exception {
        Run run = kq(Map.of("KQ_JAVA_HOME", "/nowhere"), "--version");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("found no bin/java in KQ_JAVA_HOME=/nowhere");
    }

    @Test
    void goesOnToThePathWhenJavaHomeIsTooOld() throws Exception {
        Map<String, String> environment =
                Map.of(
                        "JAVA_HOME",
                        java("old", "11.0.2").toString(),
                        "PATH",
                        java25.resolve("bin") + ":/usr/bin:/bin");

        assertThat(kq(environment, "--version").lines()).contains("java of 25");
    }

    @Test
    void asksAJavaThatHasNoReleaseFile() throws Exception {
        Path bare = java("bare", "25.0.2");
        Files.delete(bare.resolve("release"));

        assertThat(kq(Map.of("KQ_JAVA_HOME", bare.toString()), "--version").lines())
                .contains("java of bare");
    }

    @Test
    void findsTheInstallationBehindAStubOrAShim() throws Exception {
        Path stub = stub("usr/bin/java");
        Path link = Files.createDirectory(temporary.resolve("linked")).resolve("java");
        Files.createSymbolicLink(link, stub("manager/bin/manager"));

        for (Path java : List.of(stub, stub("shims/java"), link)) {
            String path = java.getParent() + ":/usr/bin:/bin";
            assertThat(kq(Map.of("JAVA_HOME", "", "PATH", path), "--version").lines())
                    .as(java.toString())
                    .contains("java of 25");
        }
        assertThat(kq(Map.of("JAVA_HOME", temporary + "/usr"), "--version").lines())
                .contains("java of 25");
    }

    @Test
    void namesAStubWithoutAnInstallation() throws Exception {
        Files.writeString(stub("usr/bin/java"), "#!/bin/sh\nexit 1\n");

        assertThat(kq(Map.of("KQ_JAVA_HOME", temporary + "/usr"), "--version").err())
                .contains("found a java that does not start (KQ_JAVA_HOME=");
    }

    @Test
    void aNodeNotesHowItsMethodsRan() throws Exception {
        Map<String, String> noting =
                Map.of("KQ_JAVA_HOME", java25.toString(), "KQ_CLASS_LIST", "/notes");

        assertThat(kq(noting, "topics", "--list").lines())
                .contains("-XX:DumpLoadedClassList=/notes");
        assertThat(kq(noting, "server", "start").lines()).contains("-XX:AOTCacheOutput=/notes");
    }

    @Test
    void aNodeUsesOnlyAnAotCacheThatWasMadeForItsJars() throws Exception {
        Path home = temporary.resolve("copy");
        try (Stream<Path> files = Files.walk(Distribution.home())) {
            for (Path file : files.filter(f -> !f.toString().matches(".*\\.(jar|jsa)")).toList()) {
                Files.copy(
                        file, home.resolve(Distribution.home().relativize(file)), COPY_ATTRIBUTES);
            }
        }
        Path jar = Files.createFile(home.resolve("lib/kq.jar"));
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000));
        Files.createFile(home.resolve("lib/server.jsa"));
        Path stamp = home.resolve("lib/server.classpath.jsa");
        assertThat(usesAotCache(home)).as("of an earlier release").isFalse();

        Files.writeString(stamp, "@lib@/kq-broker-node-0.0.0.jar\n");
        assertThat(usesAotCache(home)).as("of another version").isFalse();

        Files.writeString(stamp, Files.readString(home.resolve("lib/server.classpath")));
        Files.setLastModifiedTime(stamp, FileTime.fromMillis(2_000_000));
        assertThat(usesAotCache(home)).as("of these jars").isTrue();

        Files.setLastModifiedTime(jar, FileTime.fromMillis(3_000_000));
        assertThat(usesAotCache(home)).as("of a jar that was replaced").isFalse();
    }

    private boolean usesAotCache(Path home) throws Exception {
        Run run =
                Distribution.run(
                        new HashMap<>(Map.of("KQ_JAVA_HOME", java25.toString())),
                        List.of(home.resolve("bin/kq").toString(), "server", "start"));
        assertThat(run.lines()).contains("java of 25");
        return run.lines().stream().anyMatch(line -> line.startsWith("-XX:AOTCache="));
    }

    @Test
    void commandsSeeNothingOfANode() throws Exception {
        Run run = kq("topics", "--list");

        assertThat(run.lines()).endsWith("io.kq.cli.KqCommand", "topics", "--list");
        assertThat(run.lines()).contains("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        assertThat(Distribution.classPath("cli"))
                .contains("kq-cli-" + Distribution.version() + ".jar")
                .anyMatch(jar -> jar.startsWith("slf4j-nop-"))
                .noneMatch(jar -> jar.matches(".*(rocksdb|ratis|logback|pcollections).*"))
                .noneMatch(jar -> jar.matches("kq-(log-store|metadata-raft|broker-).*"));
        assertThat(classPath(run)).hasSameSizeAs(Distribution.classPath("cli"));
    }

    @Test
    void allJarsOfTheClassPathsAreThere() throws Exception {
        for (String name : List.of("cli", "server")) {
            for (String jar : Distribution.classPath(name)) {
                assertThat(Distribution.home().resolve("lib").resolve(jar)).exists();
            }
        }
    }

    /** With the real Java. Bash gives & a meaning in a substitution, and Java % in a URL. */
    @Test
    void nodeReadsItsSettingsFromADistributionAtAnyPath() throws Exception {
        Path home = temporary.resolve("R&D 100%");
        Path launcher = Files.createDirectories(home.resolve("bin")).resolve("kq");
        Files.copy(Distribution.home().resolve("bin/kq"), launcher, COPY_ATTRIBUTES);
        Path lib = Distribution.home().resolve("lib");
        try (Stream<Path> files = Files.walk(lib)) {
            for (Path file : files.toList()) {
                Path copy = home.resolve("lib").resolve(lib.relativize(file));
                if (file.toString().matches(".*\\.(jar|jsa)")) {
                    Files.createSymbolicLink(copy, file);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
        String settings = Distribution.home().resolve("conf/kq.properties").toString();

        Run run =
                Distribution.run(
                        Map.of("KQ_JAVA_HOME", System.getProperty("java.home")),
                        List.of(launcher.toString(), "server", "show-config", settings));

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("node.id=0");
    }

    @Test
    void nodesAskForHugePagesWhereTheKernelGivesThem() throws Exception {
        Path choice = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        Path size = choice.resolveSibling("hpage_pmd_size");
        boolean given =
                Files.exists(size)
                        && !Files.readString(choice).contains("[never]")
                        && Files.readString(size).strip().equals("2097152");

        Run run = kq("server", "start", "--config", "kq.properties");

        assertThat(run.lines().contains("-XX:+UseTransparentHugePages")).isEqualTo(given);
    }

    @Test
    void onlyANodeHasMallocKeepWhatItFreesAndItsUserMayChooseOtherwise() throws Exception {
        Files.writeString(
                java25.resolve("bin/java"), "#!/bin/sh\nenv | grep ^MALLOC_ | cut -d _ -f 2-\n");
        Map<String, String> chosen =
                Map.of(
                        "KQ_JAVA_HOME", java25.toString(),
                        "MALLOC_MMAP_THRESHOLD_", "1",
                        "MALLOC_TRIM_THRESHOLD_", "2",
                        "MALLOC_ARENA_MAX", "3");

        assertThat(kq("server", "start").lines())
                .containsExactlyInAnyOrder(
                        "MMAP_THRESHOLD_=8388608", "TRIM_THRESHOLD_=67108864", "ARENA_MAX=1");
        assertThat(kq(chosen, "server", "start").lines())
                .containsExactlyInAnyOrder("MMAP_THRESHOLD_=1", "TRIM_THRESHOLD_=2", "ARENA_MAX=3");
        assertThat(kq("topics", "--list").lines()).isSubsetOf("ARENA_MAX=2");
    }

    @Test
    void serverStartBecomesTheNode() throws Exception {
        Run run = kq("server", "start", "--config", "my file", "--override", "node.id=2");

        assertThat(run.lines())
                .endsWith(
                        "io.kq.broker.BrokerMain",
                        "--config",
                        "my file",
                        "--override",
                        "node.id=2");
        assertThat(run.lines()).contains("-Xms128m", "-Xmx512m", "-XX:+ExitOnOutOfMemoryError");
        assertThat(Distribution.classPath("server"))
                .anyMatch(jar -> jar.startsWith("rocksdbjni"))
                .anyMatch(jar -> jar.startsWith("logback-classic"))
                .noneMatch(jar -> jar.startsWith("slf4j-nop"));
    }

    @Test
    void aNodesHeapAndLogAreChosenByTheEnvironment() throws Exception {
        Map<String, String> environment =
                Map.of(
                        "KQ_JAVA_HOME", java25.toString(),
                        "KQ_HEAP_OPTS", "-Xms1g -Xmx1g",
                        "KQ_JVM_OPTS", "-Da=b",
                        "KQ_LOG_DIR", "/some where/logs");

        assertThat(kq(environment, "server", "start", "--config", "f").lines())
                .contains("-Xms1g", "-Xmx1g", "-Da=b", "-Dkq.log.dir=/some where/logs")
                .doesNotContain("-Xmx512m", "-Dkq.stop.when.stdin.closes=true");
    }

    @Test
    void commandsThatHoldAllPartitionsInMemoryMayUseALargerHeap() throws Exception {
        assertThat(kq("cluster", "backup", "f").lines()).containsSubsequence("-Xmx256m", "-Xmx2g");
        assertThat(kq("reassign", "--generate").lines()).containsSubsequence("-Xmx256m", "-Xmx2g");
        assertThat(kq("topics", "--list").lines()).doesNotContain("-Xmx2g");
    }

    @Test
    void whatANodeWritesIsForItsOwnUser() throws Exception {
        Files.writeString(java25.resolve("bin/java"), "#!/usr/bin/env bash\numask\n");

        assertThat(kq("server", "start", "--config", "f").lines()).containsExactly("0077");
        assertThat(kq("server", "backup", "f").lines()).containsExactly("0077");
        assertThat(kq("kafka-server-start", "f").lines()).containsExactly("0077");
        List<String> inherited = Distribution.run(Map.of(), List.of("bash", "-c", "umask")).lines();
        assertThat(kq("topics", "--list").lines()).isEqualTo(inherited);
    }

    @Test
    void checkAndShowConfigTakeTheirFileBare() throws Exception {
        assertThat(kq("server", "check-config", "my file").lines())
                .endsWith("io.kq.broker.BrokerMain", "--check-config", "--config", "my file");
        assertThat(kq("server", "show-config", "f", "--override", "a=b").lines())
                .endsWith("--show-config", "--config", "f", "--override", "a=b");
    }

    @Test
    void helpOnServerStartNeedsNoNode() throws Exception {
        assertThat(kq("server", "start", "--help").lines())
                .endsWith("io.kq.cli.KqCommand", "server", "start", "--help");
    }

    @Test
    void inspectSeesTheStore() throws Exception {
        Run run = kq("inspect", "/data");

        assertThat(run.lines()).contains("io.kq.cli.KqCommand");
        assertThat(classPath(run)).hasSameSizeAs(Distribution.classPath("server"));
    }

    @Test
    void perfIsNotMeasuredOnHalfACompiler() throws Exception {
        for (String name : List.of("perf", "kafka-producer-perf-test", "kafka-e2e-latency.sh")) {
            assertThat(kq(name).lines()).as(name).doesNotContain("-XX:TieredStopAtLevel=1");
        }
    }

    @Test
    void newerJavasAreToldWhatIsKnown() throws Exception {
        String since24 = "--enable-native-access=ALL-UNNAMED";
        String since26 = "--enable-final-field-mutation=ALL-UNNAMED";

        assertThat(kq(Map.of("KQ_JAVA_HOME", java("26", "26").toString()), "--version").lines())
                .contains(since24, since26);
        assertThat(kq("--version").lines()).contains(since24).doesNotContain(since26);
    }

    /** A command that opened others would run without the archive, and nothing would say so. */
    @Test
    void allCommandsOpenTheSameModules() throws Exception {
        List<String> ofConsume = moduleOptions(kq("consume"));

        assertThat(ofConsume).anyMatch(option -> option.startsWith("--add-opens="));
        for (String name : List.of("topics", "perf", "kafka-console-consumer.sh")) {
            assertThat(moduleOptions(kq(name))).as(name).isEqualTo(ofConsume);
        }
    }

    /** Netty warns of this setting, as it does on a machine without a network card. */
    @Test
    @Tag("heavy")
    void aLibrarysWarningsAreNotInTheOutputOfACommand() throws Exception {
        Map<String, String> environment =
                Map.of(
                        "KQ_JAVA_HOME",
                        System.getProperty("java.home"),
                        "KQ_CLI_OPTS",
                        "-Dio.netty.machineId=none");

        Run run = kq(environment, "topics", "--list", "-b", "127.0.0.1:1");

        assertThat(run.exitCode()).isEqualTo(5);
        assertThat(run.err()).startsWith("error: ");
    }

    @Test
    void answersToTheNamesOfKafkasTools() throws Exception {
        assertThat(as("kafka-topics.sh", "--list").lines())
                .contains("-Dkq.called.as=kafka-topics.sh")
                .endsWith("io.kq.cli.KqCommand", "--list");
        assertThat(as("kafka-producer-perf-test.sh").lines())
                .doesNotContain("-XX:TieredStopAtLevel=1");
        assertThat(as("kafka-e2e-latency.sh").lines()).doesNotContain("-XX:TieredStopAtLevel=1");
        assertThat(as("kafka-server-start.sh", "kq.properties").lines())
                .endsWith("io.kq.broker.BrokerMain", "--config", "kq.properties");
        for (String name : List.of("kafka-server-start.sh", "kafka-server-start.bat")) {
            assertThat(kq(name, "kq.properties", "--override", "node.id=2").lines())
                    .endsWith(
                            "io.kq.broker.BrokerMain",
                            "--config",
                            "kq.properties",
                            "--override",
                            "node.id=2");
        }
        assertThat(kq("server", "start", "kq.properties").lines())
                .endsWith("io.kq.broker.BrokerMain", "--config", "kq.properties");
    }

    @Test
    void handsArgumentsOnAsTheyAre() throws Exception {
        assertThat(kq("produce", "two words", "*", "", "$HOME").lines())
                .endsWith("produce", "two words", "*", "", "$HOME");
    }

    /**
     * What Java opens first would be given the number of a closed stream, and be read or written.
     */
    @Test
    void opensStandardStreamsThatAreClosed() throws Exception {
        Path report = temporary.resolve("report");
        Files.writeString(java25.resolve("bin/java"), streamsReport());

        Run run =
                Distribution.run(
                        Map.of("KQ_JAVA_HOME", java25.toString(), "REPORT", report.toString()),
                        List.of(
                                "bash",
                                "-c",
                                "exec \"$0\" produce <&- >&- 2>&-",
                                Distribution.home().resolve("bin/kq").toString()));

        assertThat(run.exitCode()).isZero();
        assertThat(Files.readAllLines(report))
                .containsExactly("input is open and empty", "output takes nothing", "errors go");
    }

    private static String streamsReport() {
        return """
        #!/usr/bin/env bash
        exec 5>"$REPORT"
        if { : 3<&0; } 2>/dev/null && ! read -r; then echo 'input is open and empty' >&5; fi
        if { : 3>&1; } 2>/dev/null && ! echo x 2>/dev/null; then echo 'output takes nothing' >&5; fi
        if echo x >&2; then echo 'errors go' >&5; fi
        """;
    }

    private Run as(String name, String... arguments) throws Exception {
        Path link = temporary.resolve(name);
        Files.createSymbolicLink(link, Distribution.home().resolve("bin/kq"));
        List<String> command = new ArrayList<>(List.of(link.toString()));
        command.addAll(List.of(arguments));
        return Distribution.run(Map.of("KQ_JAVA_HOME", java25.toString()), command);
    }

    private Run kq(String... arguments) throws Exception {
        return kq(Map.of("KQ_JAVA_HOME", java25.toString()), arguments);
    }

    private static Run kq(Map<String, String> environment, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Distribution.home().resolve("bin/kq").toString());
        command.addAll(List.of(arguments));
        return Distribution.run(new HashMap<>(environment), command);
    }

    private static List<String> moduleOptions(Run run) {
        return run.lines().stream().filter(line -> line.matches("--(add|enable)-.*")).toList();
    }

    private static List<String> classPath(Run run) {
        String entries = run.lines().get(run.lines().indexOf("-cp") + 1);
        return List.of(entries.split(":", -1));
    }

    /** Describes {@link #java25}. It fails with a JAVA_HOME, with which macOS' stub can hang. */
    private Path stub(String name) throws IOException {
        Path file = temporary.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                """
                #!/usr/bin/env bash
                [[ -z $JAVA_HOME && $0 == */java ]] || exit 1
                printf '%%s\\n' '    java.home = %s' 'openjdk version "25.0.1"' >&2
                """
                        .formatted(java25));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** A Java installation that says which one it is and what it was asked to do. */
    private Path java(String name, String version) throws IOException {
        Path home = Files.createDirectories(temporary.resolve("a java " + name));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Path binary = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(
                binary,
                """
                #!/usr/bin/env bash
                if [[ $* == -version ]]; then echo 'openjdk version "%s"' >&2; exit; fi
                printf '%%s\\n' 'java of %s' "$@"
                """
                        .formatted(version, name));
        Files.setPosixFilePermissions(binary, PosixFilePermissions.fromString("rwxr-xr-x"));
        return home;
    }
}
