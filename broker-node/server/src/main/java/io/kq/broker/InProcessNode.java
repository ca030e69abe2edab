package io.kq.broker;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.EmbeddedSettings;
import io.kq.broker.config.Host;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.logging.Logging;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.TopicCreator;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.raft.RatisGlobals;
import io.kq.runtime.Threads;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a node in a JVM that belongs to somebody else: the counterpart of {@link BrokerMain}
 * that reads no environment, installs nothing in the process and never ends it.
 *
 * <p>The module {@code embedded} calls it from another class loader, so its signatures have only
 * types of the JDK. Any thread; no method blocks.
 */
public final class InProcessNode {

    private static final Logger LOG = LoggerFactory.getLogger(InProcessNode.class);
    private static final Host HOST = new Host("localhost", "localhost", false);
    private static final Executor NEW_THREAD =
            task -> Threads.named("kq-embedded").newThread(task).start();

    private static final CompletableFuture<Void> PRELOADED =
            CompletableFuture.runAsync(Preload::run, NEW_THREAD);

    private static final RatisGlobals RATIS = new RatisGlobals();

    /** The nodes that may be using {@link #RATIS}. Guarded by itself. */
    private static final Set<InProcessNode> RUNNING = new HashSet<>();

    private final NodeConfig config;
    private final NodeEnvironment environment = NodeEnvironment.ofProcess(HOST, this::onFault);
    private final StopSequence steps = new StopSequence();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Node> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> stopRequested = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    /**
     * Checks the settings and the files that they name, and starts nothing.
     *
     * @param settings {@code key=value}; of two with the same key, the later one applies
     * @throws IllegalArgumentException if a node would refuse to start with them
     */
    public InProcessNode(List<String> settings) {
        try {
            config =
                    NodeConfig.from(
                            ConfigSources.ofNode().read(Optional.empty(), Map.of(), settings),
                            HOST);
            FileCheck.requireFiles(config, warning -> {});
        } catch (StartRefusedException refused) {
            throw new IllegalArgumentException(describe(refused), refused);
        }
    }

    /** See {@link EmbeddedSettings#translate}. */
    public static Map<String, String> translate(Map<String, String> settings) {
        return EmbeddedSettings.translate(settings);
    }

    /** Starts the node, once. The future completes when it serves, for which it needs a quorum. */
    public CompletableFuture<Void> start() {
        synchronized (RUNNING) {
            RUNNING.add(this);
        }
        Logging.quietForTests();
        NEW_THREAD.execute(this::run);
        return started.thenApply(node -> null);
    }

    /** Creates a topic, and completes when every live broker has it. No ACL applies. */
    public CompletableFuture<Void> createTopic(
            String name, int partitions, Map<String, String> configs) {
        RequestContext context = RequestContext.internal("embedded", environment.clock());
        CreateTopic topic = new CreateTopic(name, partitions, 0, List.of(), configs, false, false);
        TopicCreator.Request request =
                new TopicCreator.Request(environment.random().nextUuid(), topic);
        return started.thenCompose(node -> {
            AdminOperations admin = node.requests().admin();
            return admin.creator()
                    .create(context, request)
                    .thenCompose(done -> admin.propagation().await(context, List.of(name)))
                    .thenApply(confirmed -> null);
        });
    }

    /**
     * Stops a node after {@link #start}, also one that is still starting. Only the first call has
     * an effect.
     *
     * @param drain whether it first hands over the partitions that it leads
     */
    public CompletableFuture<Void> stop(boolean drain) {
        stopRequested.complete(drain);
        steps.abandonStart();
        return stopped.copy();
    }

    /** What would have halted a process. The first of them stops the node. */
    public List<Throwable> faults() {
        return List.copyOf(faults);
    }

    /** The whole life of the node, on one thread, so that it never stops while it starts. */
    private void run() {
        try {
            Node node = Node.start(config, environment, steps);
            // Otherwise a client could have Kafka's classes initialized by two threads at once.
            steps.await(PRELOADED);
            started.complete(node);
            if (!stopRequested.join()) {
                steps.skip(Stage.DRAIN);
            }
        } catch (RuntimeException | Error failure) {
            steps.skip(Stage.DRAIN);
            started.completeExceptionally(reasonFor(failure));
        }
        try {
            steps.run();
            releaseGlobals();
            stopped.complete(null);
        } catch (RuntimeException | Error failure) {
            stopped.completeExceptionally(failure);
        }
    }

    /** After a fault, the start itself only reports that it was abandoned. */
    private Throwable reasonFor(Throwable failedStart) {
        if (failedStart instanceof StartRefusedException refused) {
            return new IllegalStateException(describe(refused), refused);
        }
        return faults.isEmpty() ? failedStart : faults.get(0);
    }

    private void releaseGlobals() {
        synchronized (RUNNING) {
            RUNNING.remove(this);
            if (RUNNING.isEmpty()) {
                RATIS.release();
            }
        }
    }

    private void onFault(String where, Throwable cause) {
        LOG.error("Stopping: unrecoverable error node={} where={}", config.nodeId(), where, cause);
        faults.add(
                new IllegalStateException(
                        "node " + config.nodeId() + " failed in " + where + ": " + cause, cause));
        var _ = stop(false);
    }

    /** The settings reach the parser as overrides, but the caller has typed no such option. */
    private static String describe(StartRefusedException refused) {
        return (refused.getMessage() + "; " + refused.next()).replace("--override", "the settings")
                + " ["
                + refused.reason()
                + "]";
    }
}
