import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds a checkout unless its build is current, for {@code kq.bat}: a batch file cannot compare
 * the times of files. It follows {@code ./kq} and shares its stamp. Run from source, with the
 * checkout as its argument; leaves the distribution's name in {@code deploy/target/dist.name}.
 */
final class CheckoutBuild {

    private static final int EXIT_EXPLAINED = 3;
    private static final int PROGRESS_SECONDS = 10;
    private static final int ERROR_LINES_MAX = 20;
    private static final boolean WINDOWS = File.separatorChar == '\\';
    private static final Pattern VERSION =
            Pattern.compile("<artifactId>kq-parent</artifactId>\\s*<version>([^<]+)</version>");
    private static final String MODULES =
            "runtime protocol log-store metadata-raft schema-formats clients/client"
                    + " clients/client-schemas broker-node broker-node/data"
                    + " broker-node/balancer broker-node/core broker-node/cluster"
                    + " broker-node/grpc broker-node/kafka-messages broker-node/kafka"
                    + " broker-node/host broker-node/server broker-node/features/registry"
                    + " broker-node/features/console broker-node/features/backup"
                    + " broker-node/features/mirror broker-node/features/remote-s3 cli deploy";

    private final Path root;
    private final Path target;
    private final String name;
    private final Path stamp;

    private CheckoutBuild(Path root) throws IOException {
        Matcher version = VERSION.matcher(Files.readString(root.resolve("pom.xml")));
        if (!version.find()) {
            throw new IOException("pom.xml has no version of kq-parent");
        }
        this.root = root;
        this.target = Files.createDirectories(root.resolve("deploy").resolve("target"));
        this.name = "kq-" + version.group(1);
        this.stamp = target.resolve(name + ".built");
    }

    public static void main(String[] arguments) throws InterruptedException {
        try {
            new CheckoutBuild(Path.of(arguments[0]).toAbsolutePath().normalize()).run();
        } catch (IOException e) {
            refuse("kq cannot be built: " + e + ".", "check that the checkout is writable");
        }
    }

    private void run() throws IOException, InterruptedException {
        try (FileChannel lock = FileChannel.open(target.resolve("build.lock"), CREATE, WRITE)) {
            if (lock.tryLock() == null) {
                System.err.println("kq: waiting for another build of this checkout");
                lock.lock();
            }
            if (!isCurrent()) {
                build();
            }
            // Another kq.bat may be reading it.
            Path file = target.resolve("dist.name");
            if (!Files.exists(file) || !Files.readString(file).strip().equals(name)) {
                Files.writeString(file, name + System.lineSeparator());
            }
        }
    }

    private boolean isCurrent() throws IOException {
        if (!Files.exists(stamp) || !Files.exists(target.resolve(name).resolve("bin/kq.bat"))) {
            return false;
        }
        List<String> sources = new ArrayList<>(List.of("pom.xml", ".mvn", "LICENSE", "NOTICE"));
        for (String module : MODULES.split(" ")) {
            sources.addAll(List.of(module + "/pom.xml", module + "/src/main"));
        }
        FileTime built = Files.getLastModifiedTime(stamp);
        for (String source : sources) {
            if (Files.exists(root.resolve(source)) && hasNewer(root.resolve(source), built)) {
                return false;
            }
        }
        return true;
    }

    /** Directories count: a deleted file makes its directory newer. */
    private static boolean hasNewer(Path tree, FileTime time) throws IOException {
        try (Stream<Path> newer =
                Files.find(
                        tree,
                        Integer.MAX_VALUE,
                        (file, attributes) -> attributes.lastModifiedTime().compareTo(time) > 0)) {
            return newer.findAny().isPresent();
        }
    }

    private void build() throws IOException, InterruptedException {
        Path log = target.resolve("build.log");
        FileTime began = Files.getLastModifiedTime(Files.writeString(log, "\n"));
        Process maven = startMaven(log);
        System.err.println("kq: building from source ...");
        for (int ticks = 1; !maven.waitFor(PROGRESS_SECONDS, TimeUnit.SECONDS); ticks++) {
            System.err.println("kq: building from source, " + ticks * PROGRESS_SECONDS + " s");
        }
        if (maven.exitValue() != 0) {
            Files.readAllLines(log, ISO_8859_1).stream()
                    .filter(line -> line.startsWith("[ERROR] "))
                    .limit(ERROR_LINES_MAX)
                    .forEach(line -> System.err.println(line.substring("[ERROR] ".length())));
            refuse(
                    "the build failed: Maven exited with code " + maven.exitValue() + ".",
                    "stop any kq that runs from this checkout, and see the full log: " + log);
        }
        Files.setLastModifiedTime(stamp, began); // what was edited during the build is newer
    }

    private Process startMaven(Path log) throws IOException {
        String maven = WINDOWS ? "mvn.cmd" : "mvn";
        if (Stream.of(System.getenv("PATH").replace("\"", "").split(File.pathSeparator))
                .noneMatch(directory -> new File(directory, maven).isFile())) {
            refuse(
                    "building kq needs Maven (mvn), 3.10 or newer; it is not on the PATH.",
                    "install it, and add its bin directory to the PATH");
        }
        List<String> line = new ArrayList<>(WINDOWS ? List.of("cmd.exe", "/d", "/c") : List.of());
        line.addAll(List.of(maven, "-B", "-Dmaven.test.skip", "-Dfast", "-Ddist.skip"));
        line.addAll(List.of("-pl", "deploy", "-am", "package"));
        ProcessBuilder builder = new ProcessBuilder(line).directory(root.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // With an inherited stream Maven shares the console, and so gets Ctrl-C.
        builder.redirectInput(ProcessBuilder.Redirect.INHERIT);
        return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    private static void refuse(String problem, String next) {
        System.err.println("error: " + problem);
        System.err.println("  next: " + next);
        System.exit(EXIT_EXPLAINED);
    }
}
