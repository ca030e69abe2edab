package io.kq.benchmark.compare.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The delay between the nodes of all clusters. It can change while they run, so that warm nodes
 * serve every workload. Clients are not delayed.
 */
public final class Network {

    private static final int PROBE_COUNT = 9;
    private static final int PROBE_TIMEOUT_MILLIS = 30_000;

    private final Path script;
    private final List<Cluster> clusters;
    private Duration roundTrip = Duration.ZERO;

    /** Ends with its standard input, and so with this process. */
    private @Nullable Process delayer;

    /**
     * Starts without a delay.
     *
     * @param root of the checkout
     */
    public Network(Path root, List<Cluster> clusters) {
        this.script = root.resolve("system-tests/faults/delay.py");
        this.clusters = clusters;
    }

    /** Whether compare.sh has given this process a network namespace. */
    public static boolean canDelay() {
        return System.getenv("KQ_PRIVATE_NETWORK") != null;
    }

    public Duration roundTrip() {
        return roundTrip;
    }

    /** Sets the added round-trip time, and returns what a TCP handshake then takes. */
    public Duration change(Duration wanted) throws IOException, InterruptedException {
        stop();
        try (ServerSocket probe = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            if (!wanted.isZero()) {
                start(wanted, probe.getLocalPort());
            }
            Duration measured = medianHandshake(probe);
            if (measured.compareTo(wanted) < 0) {
                throw new IOException("A round trip takes " + measured + ", not " + wanted + ".");
            }
            roundTrip = wanted;
            return measured;
        }
    }

    private void start(Duration wanted, int probePort) throws IOException {
        StringJoiner ports = new StringJoiner(",").add(Integer.toString(probePort));
        clusters.forEach(cluster -> ports.add(cluster.ports().betweenNodes()));
        String millis = Long.toString(wanted.toMillis());
        Process started =
                new ProcessBuilder("python3", script.toString(), millis, ports.toString())
                        .redirectError(Redirect.INHERIT)
                        .start();
        if (started.inputReader(UTF_8).readLine() == null) {
            throw new IOException(script + " did not start.");
        }
        delayer = started;
    }

    private void stop() throws IOException, InterruptedException {
        Process running = delayer;
        if (running != null) {
            delayer = null;
            running.getOutputStream().close();
            if (running.waitFor() != 0) {
                throw new IOException(script + " failed.");
            }
        }
    }

    private static Duration medianHandshake(ServerSocket server) throws IOException {
        long[] nanos = new long[PROBE_COUNT];
        for (int i = 0; i < nanos.length; i++) {
            try (Socket socket = new Socket()) {
                long start = System.nanoTime();
                socket.connect(server.getLocalSocketAddress(), PROBE_TIMEOUT_MILLIS);
                nanos[i] = System.nanoTime() - start;
            }
        }
        Arrays.sort(nanos);
        return Duration.ofNanos(nanos[nanos.length / 2]);
    }
}
