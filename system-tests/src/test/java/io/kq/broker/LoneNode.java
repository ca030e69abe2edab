package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.Host;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.NoBugs;
import io.kq.runtime.RandomSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** One node inside the test's JVM, on free ports. It is in this package to reach {@link Node}. */
public final class LoneNode implements AutoCloseable {

    private final StopSequence stop = new StopSequence();
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final Bugs.Watch bugs = new Bugs.Watch();
    private final Node node;

    /** Starts the node and waits until it serves. */
    public LoneNode(Path directory, List<String> more) {
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "node.id=0",
                                "data.dirs=" + directory,
                                "listeners=127.0.0.1:0",
                                "node.listener=127.0.0.1:0",
                                "metadata.listener=127.0.0.1:0",
                                "admin.listener=127.0.0.1:0",
                                "coordination.shards=1"));
        settings.addAll(more);
        Host host = new Host("localhost", "localhost", false);
        NodeConfig config =
                NodeConfig.from(
                        ConfigSources.ofNode().read(Optional.empty(), Map.of(), settings), host);
        try {
            node =
                    Node.start(
                            config,
                            new NodeEnvironment(
                                    Clock.system(),
                                    RandomSource.secure(),
                                    (where, cause) -> faults.add(where + ": " + cause),
                                    host),
                            stop);
        } catch (RuntimeException e) {
            stop.run();
            throw e;
        }
    }

    /** The client listener. */
    public String address() {
        return node.addresses().client().toString();
    }

    @Override
    public void close() {
        stop.run();
        assertThat(faults).isEmpty();
        NoBugs.since(bugs);
    }
}
