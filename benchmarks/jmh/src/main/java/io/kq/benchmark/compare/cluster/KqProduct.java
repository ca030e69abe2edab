package io.kq.benchmark.compare.cluster;

import io.kq.benchmark.compare.cluster.Ports.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** kq as the launcher of its distribution starts it. */
public record KqProduct(Path distribution, NodeSetup setup) implements Product {

    @Override
    public int nodeCount() {
        return setup.count();
    }

    @Override
    public ProcessBuilder configure(int node, Path directory, Ports ports, Path keyStore)
            throws IOException {
        List<String> settings =
                List.of(
                        "node.id=" + node,
                        "data.dirs=" + directory.resolve("data"),
                        "listeners=" + ports.address(node, Use.PLAINTEXT),
                        "named.listeners=TLS://" + ports.address(node, Use.TLS),
                        "listener.security.protocol.map=CLIENT:PLAINTEXT,TLS:SSL",
                        "ssl.keystore.location=" + keyStore,
                        "metadata.listener=" + ports.address(node, Use.QUORUM),
                        "node.listener=" + ports.address(node, Use.NODE),
                        "admin.listener=" + ports.address(node, Use.ADMIN),
                        "metadata.peers=" + ports.voters(Use.NODE),
                        "group.initial.rebalance.delay.ms=0");
        Path file = Files.write(directory.resolve("kq.properties"), settings);
        Files.write(file, setup.settings(), StandardOpenOption.APPEND);
        ProcessBuilder command = command("server", "start", "--config", file.toString());
        command.environment().put("KQ_LOG_DIR", directory.toString());
        if (!setup.heapOptions().isEmpty()) {
            command.environment().put("KQ_HEAP_OPTS", String.join(" ", setup.heapOptions()));
        }
        return command;
    }

    /** The {@code kq} command, on the Java of this process. */
    ProcessBuilder command(String... arguments) {
        ProcessBuilder command = new ProcessBuilder(distribution.resolve("bin/kq").toString());
        command.command().addAll(List.of(arguments));
        command.environment().put("KQ_JAVA_HOME", System.getProperty("java.home"));
        return command;
    }
}
