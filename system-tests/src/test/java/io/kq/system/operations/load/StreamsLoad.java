package io.kq.system.operations.load;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.NewTopic;
import io.kq.system.check.Verdict;
import io.kq.system.check.ledger.Findings;
import io.kq.system.driver.ClientProfile;
import io.kq.system.harness.Companion;
import io.kq.system.harness.StreamsCounter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Two instances of an exactly-once application in a streams group, with a standby. After each fault
 * one is replaced, so that tasks move. T6: each input is processed once, and no count skips or
 * repeats. No thread may fail.
 */
public final class StreamsLoad implements Companion {
    /** The group's id. The nodes' settings give it its standby. */
    private static final String ID = "counter";

    private static final String INPUT = "counter-input";
    private static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Path directory;
    private final KqAdmin admin;
    private final KqProducer producer;
    private final StreamsCounter counter;
    private final Repeater repeater = new Repeater();
    private final AtomicLong committed = new AtomicLong();
    private final Findings findings = new Findings();
    private volatile boolean resting;
    private int written;
    private int started;
    private int checked;

    public StreamsLoad(Path directory, List<String> nodes, ClientProfile profile) {
        this.directory = directory;
        admin = KqAdmin.open(profile.client(nodes, ID));
        producer = KqProducer.open(profile.client(nodes, ID), ProducerConfig.defaults());
        counter = new StreamsCounter(ID, INPUT, profile.kafkaSettings(nodes, ID));
    }

    @Override
    public void start() {
        for (String topic : List.of(INPUT, StreamsCounter.output(ID))) {
            admin.createTopic(new NewTopic(topic, PARTITIONS, 3, List.of(), Map.of(), true, false))
                    .join();
        }
        startInstance();
        startInstance();
        repeater.every(Duration.ofMillis(200), "streams input", this::write);
        repeater.every(Duration.ofSeconds(1), "streams progress", this::sample);
        awaitStandbys();
    }

    private void startInstance() {
        counter.startInstance(directory.resolve("streams-" + started++));
    }

    private synchronized void write() {
        if (!resting) {
            byte[] value = ("value-" + ++written).getBytes(UTF_8);
            producer.send(ProducerRecord.to(INPUT, written % PARTITIONS, null, value)).join();
        }
    }

    private void sample() {
        GroupDescription group = admin.describeGroup(ID).join();
        committed.set(group.committed().values().stream().mapToLong(offset -> offset).sum());
    }

    /** The description comes through any node, so it also crosses the nodes' own protocol. */
    private void awaitStandbys() {
        eventually(
                "two instances have all tasks and standbys",
                TIMEOUT,
                () -> {
                    GroupDescription group = admin.describeGroup(ID).join();
                    return group.listing().state().equals("Stable")
                            && group.members().size() == 2
                            && group.streams().orElseThrow().members().stream()
                                            .mapToInt(member -> member.running().standby().size())
                                            .sum()
                                    == PARTITIONS;
                });
    }

    @Override
    public Map<String, Long> counters() {
        return resting ? Map.of() : Map.of("commits of the application", committed.get());
    }

    @Override
    public void awaitRecovery() {
        counter.stopInstance();
        startInstance();
        awaitStandbys();
    }

    @Override
    public synchronized void suspend() {
        resting = true;
    }

    @Override
    public void resume() {
        resting = false;
    }

    @Override
    public void finish() {
        resting = true;
        repeater.finish();
        Set<String> input = counter.inputValues();
        checked = input.size();
        try {
            eventually(
                    "the application processes its input",
                    TIMEOUT,
                    () -> counter.violations(input).isEmpty());
        } catch (AssertionError incomplete) {
            findings.violation("T6", "%s", incomplete);
        }
        counter.close();
        counter.violations(input).forEach(violation -> findings.violation("T6", "%s", violation));
    }

    @Override
    public Map<String, Verdict> check() {
        counter.failures()
                .forEach(
                        failure -> findings.violation("L1", "a stream thread failed: %s", failure));
        return Map.of(
                "streams",
                Verdict.of(findings, List.of(), checked + " inputs; " + started + " instances"));
    }

    @Override
    public void close() {
        repeater.close();
        counter.close();
        producer.close();
        admin.close();
    }
}
