package io.kq.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kq.system.harness.Shell;
import io.kq.system.session.DocumentPlayer;
import io.kq.system.session.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What users are told to type does what they are told: each {@code ```console} block, in order.
 * {@code -Dkq.document=docs/deploy/install.md} plays only that one and the README. A document that
 * starts no node is about any cluster: all such have one of three nodes together.
 */
class DocumentsIT {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    /** Of a checkout, what documents speak of. */
    private static final List<String> PARTS = List.of("examples", "deploy", "protocol");

    /** What some documents need besides Java; a build on a new machine installs it first. */
    private static final Map<String, List<String>> TOOLS =
            Map.of(
                    "docs/develop/clients.md",
                    List.of(
                            "command -v protoc",
                            "command -v grpc_python_plugin",
                            "/usr/bin/python3 -c 'import grpc, google.protobuf'",
                            "command -v jq",
                            "test -d examples/node/node_modules",
                            "test -d protocol/target/buf-*/node_modules"));

    /** {@code system-tests/migration.sh} plays it, beside a real Kafka. */
    private static final String NEEDS_KAFKA = "docs/deploy/migration.md";

    private static final Pattern STARTS_NODES = Pattern.compile("(?m)^\\$ .*kq (dev|server start)");

    private static final String ANY_CLUSTER =
            """
            ```console cluster-terminal
            $ ./kq dev --brokers 3
            kq dev: cluster ... ready in ...
              try: ...
              Kafka clients: ...
              Schema registry: ...
              Console: ...
            ```
            """;

    @TempDir private static Path sharedDirectory;

    private static @Nullable Place shared;

    /** Where a document is played: a directory with what a checkout has, and free ports. */
    private record Place(Shell shell, Ports ports, DocumentPlayer player) {

        static Place prepare(String document, Path directory) throws IOException {
            Ports ports = Ports.free();
            for (String part : PARTS) {
                Files.createSymbolicLink(directory.resolve(part), ROOT.resolve(part));
            }
            Path launcher = directory.resolve("kq");
            Files.writeString(
                    launcher,
                    """
                    #!/usr/bin/env bash
                    if [[ ${1-} == dev ]]; then set -- "$@" --port-base %d; fi
                    exec %s/kq "$@"
                    """
                            .formatted(ports.base(), ROOT));
            launcher.toFile().setExecutable(true);
            Shell shell =
                    Shell.in(directory).with("KQ_BOOTSTRAP_SERVER", "127.0.0.1:" + ports.base());
            return new Place(shell, ports, new DocumentPlayer(document, shell, ports));
        }

        /** Ends what runs there; the links go first, so that nobody deletes what they lead to. */
        void leave() throws IOException {
            player.close();
            for (String part : PARTS) {
                Files.delete(shell.directory().resolve(part));
            }
        }
    }

    static Stream<String> documents() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            List<String> names =
                    files.filter(file -> file.toString().endsWith(".md"))
                            .filter(DocumentsIT::hasCommands)
                            // troubleshooting.md kills a node of the shared cluster, so it is last.
                            .sorted(Comparator.comparing(Path::getFileName))
                            .map(file -> ROOT.relativize(file).toString())
                            .filter(name -> !name.equals(NEEDS_KAFKA))
                            .toList();
            String selection = System.getProperty("kq.document", "");
            if (selection.isEmpty()) {
                assertThat(names).containsAll(TOOLS.keySet());
                return names.stream();
            }
            List<String> selected =
                    Stream.of(selection.split(",", -1))
                            .filter(name -> !name.equals("README.md"))
                            .toList();
            assertThat(selected).as("kq.document").isSubsetOf(names);
            return names.stream().filter(selected::contains);
        }
    }

    private static boolean hasCommands(Path document) {
        return read(document).contains("\n```console");
    }

    @AfterAll
    static void leave() throws IOException {
        if (shared != null) {
            shared.leave();
        }
    }

    @Tag("slow")
    @Test
    void readmeSaysWhatHappens(@TempDir Path directory) throws IOException {
        saysWhatHappens("README.md", directory);
    }

    @Tag("rotation")
    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("documents")
    void saysWhatHappens(String document, @TempDir Path directory) throws IOException {
        String text = read(ROOT.resolve(document));
        if (!STARTS_NODES.matcher(text).find()) {
            Place place = anyCluster();
            requireTools(document, place.shell());
            try (DocumentPlayer player =
                    new DocumentPlayer(document, place.shell(), place.ports())) {
                player.play(text);
            }
            return;
        }
        Place place = Place.prepare(document, directory);
        try {
            requireTools(document, place.shell());
            place.player().play(text);
        } finally {
            place.leave();
        }
    }

    private static void requireTools(String document, Shell shell) {
        for (String tool : TOOLS.getOrDefault(document, List.of())) {
            assumeTrue(shell.run(tool).exitCode() == 0, "fails here: " + tool);
        }
    }

    private static Place anyCluster() throws IOException {
        if (shared == null) {
            shared = Place.prepare("any cluster", sharedDirectory);
            shared.player().play(ANY_CLUSTER);
        }
        return shared;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
