package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.census.Scans;
import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.request.RequestContext;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The admin operations of node 0, without sockets. Node 1 is the controller, and the test plays it:
 * it completes each call in {@link #calls}, or sets a {@link #responder}.
 */
public final class ScriptedNode implements MetadataSource {

    public static final int CONTROLLER = 1;

    public final HandMadeMetadata metadata = new HandMadeMetadata();
    public final LiveSettings settings =
            new LiveSettings(
                    ConfigSources.ofNode().read(Optional.empty(), Map.of(), List.of("node.id=0")));
    public final List<Call> calls = new CopyOnWriteArrayList<>();

    /** The partitions whose leader is still opening its log. */
    public final Set<TopicPartition> starting = ConcurrentHashMap.newKeySet();

    /**
     * The calls of {@link RemoteBrokers#awaitMetadata}, by broker; missing ones succeed at once.
     */
    public final Map<Integer, CompletableFuture<Boolean>> confirmations = new ConcurrentHashMap<>();

    public final AdminOperations admin;

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop timers = new ManualEventLoop(clock);
    private volatile Consumer<Call> responder = call -> {};

    /** A request that reached the controller. */
    public record Call(ControllerRequest<?> request, CompletableFuture<Object> response) {

        /** The operation of a {@link ControllerRequest.Submit}. */
        public Object operation() {
            return ((ControllerRequest.Submit<?>) request).operation();
        }
    }

    public ScriptedNode() {
        metadata.broker(0, 9000, 1);
        metadata.broker(CONTROLLER, 9001, 1);
        ImageWaits waits = new ImageWaits(this, timers);
        ActiveController router =
                new ActiveController(0, this, Optional::empty, true, timers, clock);
        QuorumDescriber quorum = new QuorumDescriber(this, Optional::empty, List.of());
        admin =
                AdminOperations.of(
                        new AdminOperations.Host(
                                0,
                                this,
                                settings,
                                quorum,
                                new Replicas(),
                                timers,
                                new Scans(Runnable::run)),
                        new MetadataChanges(router, this::receive, waits, RandomSource.seeded(1)),
                        waits,
                        new Brokers(),
                        new LeaderOffsets((leader, partitions) -> completedFuture(Map.of())));
    }

    @SuppressWarnings("unchecked") // the test responds with the type that the request declares
    private <R> CompletableFuture<R> receive(
            RemoteController.Attempt unused, ControllerRequest<R> request) {
        Call call = new Call(request, new CompletableFuture<>());
        calls.add(call);
        responder.accept(call);
        return (CompletableFuture<R>) call.response();
    }

    /** Sees each call to the controller when it is made. */
    public void responder(Consumer<Call> respond) {
        responder = respond;
    }

    /** Advances the clock and runs the timers that are due. */
    public void pass(Duration time) {
        for (long millis = 0; millis < time.toMillis(); millis += 5) {
            clock.advance(Duration.ofMillis(5));
            timers.runDue();
        }
    }

    public Clock clock() {
        return clock;
    }

    @Override
    public MetadataImage image() {
        return metadata.image();
    }

    @Override
    public Controller controller() {
        return new Controller(CONTROLLER, 1);
    }

    @Override
    public AutoCloseable subscribe(MetadataSubscriber subscriber) {
        return metadata.subscribe(subscriber);
    }

    @Override
    public AutoCloseable subscribeController(ControllerSubscriber subscriber) {
        subscriber.onController(controller());
        return () -> {};
    }

    private final class Replicas implements LocalReplicas {
        @Override
        public boolean isLeaderStarting(String topic, int partition) {
            return starting.contains(new TopicPartition(topic, partition));
        }

        @Override
        public List<LogDirectory> directories() {
            return List.of(
                    new LogDirectory("/good", true, 100, 40, Map.of()),
                    new LogDirectory("/failed", false, 0, 0, Map.of()));
        }
    }

    private final class Brokers implements RemoteBrokers {
        @Override
        public CompletableFuture<List<ConfigEntry>> describeConfigs(
                int brokerId, Duration timeout, RequestContext origin) {
            return failedFuture(new RejectedException(ErrorCode.UNREACHABLE, "no such node here"));
        }

        @Override
        public CompletableFuture<UpgradeMetadata.Reader> identify(int brokerId, Duration timeout) {
            return failedFuture(new RejectedException(ErrorCode.UNREACHABLE, "no such node here"));
        }

        @Override
        public CompletableFuture<Boolean> awaitMetadata(
                int brokerId, long version, List<String> topics, Duration timeout) {
            return confirmations.getOrDefault(brokerId, completedFuture(true));
        }

        @Override
        public CompletableFuture<?> flushTopic(int brokerId, UUID topicId, Duration timeout) {
            return completedFuture(true);
        }
    }
}
