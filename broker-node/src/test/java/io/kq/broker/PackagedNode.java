package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.NoBugs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node of a built distribution, by its launcher, with TLS on all its ports. */
final class PackagedNode implements AutoCloseable {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Pattern READY = Pattern.compile(" ready .*client=([\\d.]+):(\\d+)");

    private final Path home;
    private final Path launcher;
    private final Process process;

    /**
     * @param distribution the directory that has {@code bin/kq}
     */
    PackagedNode(Path distribution, Path home, List<String> settings) {
        this.home = home;
        launcher = distribution.resolve("bin").resolve("kq");
        Path certificates = home.resolve("certificates");
        try {
            Files.createDirectories(home);
            int made =
                    run(
                                    List.of("certs", "dev", "--dir", certificates.toString()),
                                    "certificates.log")
                            .waitFor();
            if (made != 0) {
                throw new IllegalStateException(Files.readString(home.resolve("certificates.log")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
        List<String> all = new ArrayList<>(settings);
        all.addAll(
                List.of(
                        "node.id=0",
                        "data.dirs=" + home.resolve("data"),
                        "listeners=127.0.0.1:0",
                        "node.listener=127.0.0.1:0",
                        "metadata.listener=127.0.0.1:0",
                        "admin.listener=127.0.0.1:0",
                        "tls.ca=" + certificates.resolve("ca.pem"),
                        "tls.cert=" + certificates.resolve("node-0.pem"),
                        "tls.key=" + certificates.resolve("node-0.key"),
                        "tls.client.auth=requested"));
        List<String> words = new ArrayList<>(List.of("server", "start"));
        all.forEach(setting -> words.addAll(List.of("--override", setting)));
        process = run(words, "node.log");
        eventually("the node is ready", BOUND, () -> address().isPresent());
    }

    private Process run(List<String> words, String output) {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("KQ_LOG_DIR", home.resolve("logs").toString());
        try {
            return builder.redirectOutput(home.resolve(output).toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Matcher> address() {
        try {
            String said = Files.readString(home.resolve("node.log"));
            if (process != null && !process.isAlive()) {
                throw new IllegalStateException("the node ended: " + said);
            }
            return Optional.of(READY.matcher(said)).filter(Matcher::find);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A connection to its client port that shows no certificate. The caller closes it. */
    ManagedChannel connect() {
        TlsFiles trusted =
                new TlsFiles(home.resolve("certificates").resolve("ca.pem"), Optional.empty());
        Matcher address = address().orElseThrow();
        try {
            return NettyChannelBuilder.forAddress(
                            address.group(1), Integer.parseInt(address.group(2)))
                    .sslContext(TlsCredentials.ofClient(trusted).toHosts())
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("the node does not end");
            }
            NoBugs.loggedIn(home.resolve("logs"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
