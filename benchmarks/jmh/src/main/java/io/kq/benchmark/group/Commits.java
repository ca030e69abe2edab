package io.kq.benchmark.group;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.NewTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Commits of many groups at a steady rate, each timed from when it was to be sent, and topics that
 * are created one after the other: each alone and both at once, in turn, after rounds that only
 * warm up the nodes and this process.
 *
 * <p>Arguments: addresses of all nodes by their ids, topic of one partition, groups, commits a
 * second, seconds of each turn, rounds of warm-up, how often to measure.
 */
public final class Commits {

    private static final int CONNECTIONS = 4;
    private static final int ROUNDS = 4;
    private static final int TOPICS_ALONE = 90;
    private static final long BETWEEN_TOPICS_NANOS = 50_000_000;
    private static final long MICROS_MAX = 60_000_000;

    private final String[] nodes;
    private final String topic;
    private final KqAdmin admin;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<WireMember> members = new ArrayList<>();
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    /** Where answers are counted in this turn, in microseconds. */
    private volatile Histogram latencies = histogram();

    private Commits(String bootstrap, String topic) {
        this.nodes = bootstrap.split(",");
        this.topic = topic;
        this.admin = KqAdmin.open(ClientConfig.of(bootstrap));
    }

    public static void main(String[] args) throws InterruptedException {
        new Commits(args[0], args[1])
                .run(
                        Integer.parseInt(args[2]),
                        Double.parseDouble(args[3]),
                        Integer.parseInt(args[4]),
                        Integer.parseInt(args[5]),
                        Integer.parseInt(args[6]));
        System.exit(0); // the beats
    }

    private static Histogram histogram() {
        return new ConcurrentHistogram(MICROS_MAX, 3);
    }

    private void run(int groups, double perSecond, int seconds, int warmUp, int times)
            throws InterruptedException {
        join(groups);
        Thread beats = new Thread(this::beat, "beats");
        beats.setDaemon(true);
        beats.start();
        turns(warmUp, perSecond, seconds);
        for (int i = 0; i < times; i++) {
            failed.set(0);
            print(groups, turns(ROUNDS, perSecond, seconds));
        }
    }

    private void print(int groups, Turns measured) {
        System.out.printf(
                Locale.ROOT,
                "groups %d commits %d failed %d per_second %.0f%n"
                        + "  commits        alone %s  with topics  %s%n"
                        + "  create a topic alone %s  with commits %s%n",
                groups,
                measured.sent(),
                failed.get(),
                measured.sent() / measured.seconds(),
                figures(measured.commits()),
                figures(measured.commitsBeside()),
                figures(measured.topics()),
                figures(measured.topicsBeside()));
    }

    private static String figures(Histogram micros) {
        return String.format(
                Locale.ROOT,
                "p50_ms %.1f p99_ms %.1f max_ms %.1f",
                micros.getValueAtPercentile(50) / 1e3,
                micros.getValueAtPercentile(99) / 1e3,
                micros.getMaxValue() / 1e3);
    }

    /** What was seen, alone and beside the other. */
    private record Turns(
            Histogram commits,
            Histogram commitsBeside,
            Histogram topics,
            Histogram topicsBeside,
            long sent,
            double seconds) {}

    private Turns turns(int rounds, double perSecond, int seconds) throws InterruptedException {
        Histogram commits = histogram();
        Histogram commitsBeside = histogram();
        Histogram topics = histogram();
        Histogram topicsBeside = histogram();
        long sent = 0;
        long nanos = 0;
        for (int i = 0; i < rounds; i++) {
            for (int created = 0; created < TOPICS_ALONE; created++) {
                createTopic(topics);
            }
            long begun = System.nanoTime();
            sent += commit(perSecond, seconds, commits);
            AtomicBoolean enough = new AtomicBoolean();
            Thread creator =
                    new Thread(
                            () -> {
                                while (!enough.get()) {
                                    createTopic(topicsBeside);
                                }
                            });
            creator.start();
            sent += commit(perSecond, seconds, commitsBeside);
            nanos += System.nanoTime() - begun;
            enough.set(true);
            creator.join();
        }
        return new Turns(commits, commitsBeside, topics, topicsBeside, sent, nanos / 1e9);
    }

    private void createTopic(Histogram micros) {
        long begun = System.nanoTime();
        admin.createTopic(NewTopic.of("beside-" + begun, 1)).join();
        micros.recordValue((System.nanoTime() - begun) / 1_000);
        LockSupport.parkNanos(BETWEEN_TOPICS_NANOS);
    }

    /** The first one goes through any node, and so finds out who coordinates. */
    private void join(int groups) throws InterruptedException {
        String run = "commits-" + System.nanoTime() + "-";
        ManagedChannel any = channelTo(nodes[0]);
        new WireMember(any, topic, run + "any", due -> {}, () -> {}).awaitShare();
        int coordinator = admin.describeGroup(run + "any").join().listing().coordinatorId();
        any.shutdownNow();
        for (int i = 0; i < CONNECTIONS; i++) {
            channels.add(channelTo(nodes[coordinator]));
        }
        for (int i = 0; i < groups; i++) {
            members.add(
                    new WireMember(
                            channels.get(i % CONNECTIONS),
                            topic,
                            run + i,
                            due -> {
                                latencies.recordValue((System.nanoTime() - due) / 1_000);
                                answered.incrementAndGet();
                            },
                            failed::incrementAndGet));
        }
        for (WireMember member : members) {
            member.awaitShare();
        }
    }

    private static ManagedChannel channelTo(String address) {
        return NettyChannelBuilder.forTarget(address).usePlaintext().directExecutor().build();
    }

    private void beat() {
        while (true) {
            members.forEach(WireMember::beat);
            LockSupport.parkNanos(1_000_000_000L);
        }
    }

    /**
     * Sends and awaits all answers. Looks at the clock once a millisecond: the sender is to cost
     * less than what it measures.
     */
    private long commit(double perSecond, int seconds, Histogram micros) {
        latencies = micros;
        answered.set(0);
        long refusedBefore = failed.get();
        long count = (long) (perSecond * seconds);
        long begun = System.nanoTime();
        long sent = 0;
        while (sent < count) {
            long dueCount = (long) ((System.nanoTime() - begun) / 1e9 * perSecond) + 1;
            for (; sent < Math.min(count, dueCount); sent++) {
                long due = begun + (long) (sent * 1e9 / perSecond);
                members.get((int) (sent % members.size())).commit(sent, due);
            }
            LockSupport.parkNanos(1_000_000);
        }
        while (answered.get() + failed.get() - refusedBefore < count) {
            LockSupport.parkNanos(1_000_000);
        }
        return count;
    }
}
