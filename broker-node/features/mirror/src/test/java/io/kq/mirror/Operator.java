package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The commands of one mirror. */
record Operator(KqAdmin admin, String mirror, List<String> accepted) {

    static final Duration TIMEOUT = Duration.ofMinutes(1);

    Operator(KqAdmin admin, String mirror) {
        this(admin, mirror, List.of());
    }

    Operator accepting(String... differences) {
        return new Operator(admin, mirror, List.of(differences));
    }

    static KqAdmin connect(KafkaCluster cluster) {
        return KqAdmin.open(
                new ClientConfig(
                        List.of(cluster.bootstrapServers().split(",", -1)), "test", TIMEOUT));
    }

    /** Nodes that mirror the sources in {@code files}, and let anonymous clients do everything. */
    static KafkaCluster startNodes(Path directory, int nodeCount, Path files, String... more) {
        Stream<String> settings =
                Stream.of(
                        "mirror.config.dir=" + files,
                        "mirror.sync.interval=500ms",
                        "authorization.enabled=true",
                        "super.users=User:ANONYMOUS");
        return KafkaCluster.start(
                directory,
                nodeCount,
                Stream.concat(settings, Stream.of(more)).toArray(String[]::new));
    }

    MirrorTask run(MirrorCommand command) {
        return admin.mirrors().run(mirror, command).orTimeout(3, TimeUnit.MINUTES).join();
    }

    MirrorTask create(MirrorSelection selection) {
        return run(new MirrorCommand.Create(selection, false, false, false, accepted));
    }

    List<String> verify() {
        return run(new MirrorCommand.Verify(List.of(), accepted)).differences();
    }

    MirrorTask promote(boolean fence) {
        return run(new MirrorCommand.Promote(List.of(), fence, TIMEOUT, accepted));
    }

    void resume() {
        run(new MirrorCommand.Resume(OptionalLong.empty()));
    }

    MirrorDescription describe() {
        return admin.mirrors().describe(mirror).join();
    }

    /** Waits for a state of the topic's first partition, and returns it. */
    MirrorPartition await(String topic, Predicate<MirrorPartition> condition) {
        List<MirrorPartition> found = new ArrayList<>();
        try {
            eventually(
                    "the state of " + topic,
                    () ->
                            found.addAll(
                                    describe().partitions().stream()
                                            .filter(one ->
                                                    one.partition()
                                                            .equals(new TopicPartition(topic, 0)))
                                            .filter(condition)
                                            .toList()));
        } catch (AssertionError e) {
            throw new AssertionError(describe().toString(), e);
        }
        return found.get(0);
    }

    void awaitEnd(String topic, long offset) {
        var _ = await(topic, one -> one.endOffset() == offset);
    }

    /** Returns the reason. */
    String awaitStop(String topic) {
        return await(topic, one -> one.state() == MirrorPartition.State.STOPPED).detail();
    }

    void awaitFinding(String code) {
        eventually(
                "health shows " + code,
                () -> admin.healthReport().join().toString().contains(code));
    }
}
