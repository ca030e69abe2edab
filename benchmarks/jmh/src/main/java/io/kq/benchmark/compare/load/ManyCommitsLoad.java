package io.kq.benchmark.compare.load;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.client.KqAdmin;
import io.kq.client.admin.NewTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Commits of 100 groups at a steady rate, each timed from when it was to be sent, and topics that
 * are created one after the other: each alone, and both at once. All groups need the same
 * coordinator. Figures: percentiles in milliseconds, and the percentage of commits that {@code
 * failed}.
 */
public final class ManyCommitsLoad implements Load {

    private static final int GROUPS = 100;
    private static final int CONNECTIONS = 4;
    private static final long BETWEEN_TOPICS_MILLIS = 50;

    private final int perSecond;
    private final AtomicLong failed = new AtomicLong();

    /** Of the successful commits in the current phase, in nanoseconds. */
    private volatile Histogram latencies = new ConcurrentHistogram(Long.MAX_VALUE, 3);

    public ManyCommitsLoad(int perSecond) {
        this.perSecond = perSecond;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        List<ManagedChannel> channels = new ArrayList<>();
        try (KqAdmin admin = KqAdmin.open(round.grpcClient().config())) {
            List<WireMember> members = join(round, admin, channels);
            try (Workers heartbeats = Workers.start(1, (workers, i) -> beat(members, workers))) {
                Map<String, Double> figures = measure(round, admin, members);
                heartbeats.join();
                return figures;
            }
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private Map<String, Double> measure(Round round, KqAdmin admin, List<WireMember> members)
            throws Exception {
        long count = perSecond * round.length().toSeconds();
        failed.set(0);
        Histogram commits = commit(members, count);
        Map<String, Double> figures = new HashMap<>(percentiles("commit", commits));
        Histogram alone = new Histogram(3);
        try (Workers creator = Workers.start(1, (workers, i) -> create(admin, alone, workers))) {
            Thread.sleep(round.length().toMillis());
            creator.join();
        }
        Histogram mixed = new Histogram(3);
        try (Workers creator = Workers.start(1, (workers, i) -> create(admin, mixed, workers))) {
            figures.putAll(percentiles("mixed-commit", commit(members, count)));
            creator.join();
        }
        figures.putAll(percentiles("create", alone));
        figures.putAll(percentiles("mixed-create", mixed));
        figures.put("failed", 100.0 * failed.get() / (2 * count));
        return figures;
    }

    private static Map<String, Double> percentiles(String name, Histogram nanos) {
        return Map.of(
                name + "-p50", nanos.getValueAtPercentile(50) / 1e6,
                name + "-p99", nanos.getValueAtPercentile(99) / 1e6,
                name + "-max", nanos.getMaxValue() / 1e6);
    }

    /** Creates topics until the workers end, and then deletes them. */
    private static void create(KqAdmin admin, Histogram nanos, Workers workers)
            throws InterruptedException {
        List<String> topics = new ArrayList<>();
        do {
            long began = System.nanoTime();
            String topic = "created-" + began;
            admin.createTopic(NewTopic.of(topic, 1)).join();
            nanos.recordValue(System.nanoTime() - began);
            topics.add(topic);
            Thread.sleep(BETWEEN_TOPICS_MILLIS);
        } while (workers.isRunning());
        topics.forEach(topic -> admin.deleteTopic(topic).join());
    }

    /** A first group joins through any node, to find the coordinator. */
    private List<WireMember> join(Round round, KqAdmin admin, List<ManagedChannel> channels)
            throws InterruptedException {
        String[] nodes = round.cluster().bootstrap(false).split(",", -1);
        String topic = round.topics().create(1, 0);
        String first = round.topics().newName();
        channels.add(channelTo(nodes[0]));
        new WireMember(channels.get(0), topic, first, due -> {}, () -> {}).awaitShare();
        int coordinator = admin.describeGroup(first).join().listing().coordinatorId();
        channels.remove(0).shutdownNow();
        for (int i = 0; i < CONNECTIONS; i++) {
            channels.add(channelTo(nodes[coordinator]));
        }
        List<WireMember> members = new ArrayList<>();
        for (int i = 0; i < GROUPS; i++) {
            members.add(
                    new WireMember(
                            channels.get(i % CONNECTIONS),
                            topic,
                            round.topics().newName(),
                            due -> latencies.recordValue(System.nanoTime() - due),
                            failed::incrementAndGet));
        }
        for (WireMember member : members) {
            member.awaitShare();
        }
        return members;
    }

    private static ManagedChannel channelTo(String address) {
        return NettyChannelBuilder.forTarget(address).usePlaintext().directExecutor().build();
    }

    private static void beat(List<WireMember> members, Workers workers)
            throws InterruptedException {
        while (workers.isRunning()) {
            members.forEach(WireMember::beat);
            Thread.sleep(1000);
        }
    }

    /** Awaits all responses. It wakes once a millisecond, to cost less than what it measures. */
    private Histogram commit(List<WireMember> members, long count) throws InterruptedException {
        latencies = new ConcurrentHistogram(Long.MAX_VALUE, 3);
        long failedBefore = failed.get();
        long begun = System.nanoTime();
        long sent = 0;
        while (latencies.getTotalCount() + failed.get() - failedBefore < count) {
            long dueCount = (long) ((System.nanoTime() - begun) / 1e9 * perSecond) + 1;
            for (; sent < Math.min(count, dueCount); sent++) {
                long due = begun + (long) (sent * 1e9 / perSecond);
                members.get((int) (sent % members.size())).commit(sent, due);
            }
            Thread.sleep(1);
        }
        return latencies;
    }
}
