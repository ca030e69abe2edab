package io.kq.benchmark.scale.brokers;

import io.kq.broker.InProcessNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a complete broker for each properties file, and prints a line when all are ready. They share
 * only the JVM. It exits if one of them fails, so that no run continues with fewer brokers.
 */
public final class SharedJvm {

    private static final long CHECK_MILLIS = 1000;

    private SharedJvm() {}

    public static void main(String[] files) {
        try {
            run(files);
        } catch (IOException | InterruptedException | RuntimeException e) {
            e.printStackTrace(System.err);
        }
        System.exit(1);
    }

    private static void run(String[] files) throws IOException, InterruptedException {
        List<InProcessNode> nodes = new ArrayList<>();
        for (String file : files) {
            nodes.add(new InProcessNode(Files.readAllLines(Path.of(file))));
        }
        // The first one loads the classes, which concurrent starts would only wait for.
        nodes.get(0).start().join();
        nodes.stream().skip(1).map(InProcessNode::start).toList().forEach(CompletableFuture::join);
        System.out.println(nodes.size() + " brokers ready in this process");

        while (nodes.stream().allMatch(node -> node.faults().isEmpty())) {
            Thread.sleep(CHECK_MILLIS);
        }
        nodes.forEach(node -> node.faults().forEach(fault -> fault.printStackTrace(System.err)));
    }
}
