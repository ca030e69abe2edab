package io.kq.benchmark.scale.quorum;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A controller-only node in a process of its own, started with the distribution's launcher. */
final class Voter {

    static final String HOST = "127.0.0.1";
    static final int COUNT = 3;

    private static final int PORTS_EACH = 4;
    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    private final int id;
    private final Path launcher;
    private final Path directory;
    private final List<Integer> ports;
    private @Nullable Process process;

    private Voter(int id, Path launcher, Path directory, List<Integer> ports) {
        this.id = id;
        this.launcher = launcher;
        this.directory = directory;
        this.ports = List.copyOf(ports);
    }

    /** Writes the settings of a quorum whose ids are the indexes of the list. None is started. */
    static List<Voter> configureQuorum(Path launcher, Path directory) throws IOException {
        List<Integer> ports = freePorts(COUNT * PORTS_EACH);
        List<Voter> voters = new ArrayList<>();
        for (int id = 0; id < COUNT; id++) {
            List<Integer> own = ports.subList(id * PORTS_EACH, (id + 1) * PORTS_EACH);
            voters.add(new Voter(id, launcher, directory, own));
        }
        String peers =
                voters.stream()
                        .map(voter -> voter.id + "@" + address(voter.nodePort()))
                        .collect(Collectors.joining(","));
        for (Voter voter : voters) {
            voter.writeSettings(peers);
        }
        return voters;
    }

    /** Below the ephemeral range, so that no connection takes a port while its voter restarts. */
    private static List<Integer> freePorts(int count) {
        List<Integer> ports = new ArrayList<>();
        int first = ThreadLocalRandom.current().nextInt(20_000, 30_000);
        for (int port = first; ports.size() < count; port++) {
            if (isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    private void writeSettings(String peers) throws IOException {
        Files.write(
                file(".properties"),
                List.of(
                        "node.id=" + id,
                        "process.roles=controller",
                        "data.dirs=" + file(""),
                        "listeners=" + address(clientPort()),
                        "metadata.listener=" + address(ports.get(1)),
                        "node.listener=" + address(nodePort()),
                        "admin.listener=" + address(adminPort()),
                        "metadata.peers=" + peers));
    }

    private Path file(String suffix) {
        return directory.resolve("voter-" + id + suffix);
    }

    static String address(int port) {
        return HOST + ":" + port;
    }

    int id() {
        return id;
    }

    int clientPort() {
        return ports.get(0);
    }

    int nodePort() {
        return ports.get(2);
    }

    int adminPort() {
        return ports.get(3);
    }

    void start() throws IOException {
        String settings = file(".properties").toString();
        process =
                new ProcessBuilder(launcher.toString(), "server", "start", "--config", settings)
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(file(".log").toFile()))
                        .start();
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Sends SIGTERM and waits: the voter writes a snapshot before it exits. */
    void stop() throws InterruptedException {
        started().destroy();
        if (!started().waitFor(Stopwatch.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("voter " + id + " did not stop");
        }
    }

    /** Sends SIGKILL, if the voter was started, and waits. */
    void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    Duration cpuTime() {
        return started().info().totalCpuDuration().orElseThrow();
    }

    /** The size of all live objects. This pauses the voter for a full collection. */
    long liveHeapBytes() throws IOException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Process histogram =
                new ProcessBuilder(
                                jcmd.toString(),
                                Long.toString(started().pid()),
                                "GC.class_histogram")
                        .redirectErrorStream(true)
                        .start();
        String text = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Files.writeString(file(".histogram"), text);
        Matcher total = HISTOGRAM_TOTAL.matcher(text);
        if (!total.find()) {
            throw new IOException("no class histogram of voter " + id + ": " + text);
        }
        return Long.parseLong(total.group(1));
    }

    private Process started() {
        return Objects.requireNonNull(process, "not started");
    }
}
