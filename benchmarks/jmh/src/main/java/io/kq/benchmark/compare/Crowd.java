package io.kq.benchmark.compare;

import io.kq.benchmark.compare.Product.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Many members that start at the same moment, in this process, and then one more: how long until
 * each has its share, and how many partitions the last one moved. Before that a tenth of them in a
 * group of their own, so that not this process' start is measured.
 */
final class Crowd {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final long WAIT_MAX_NANOS = 120_000_000_000L;

    /** So that one more meets a group at rest, and not two hundred members that begin to read. */
    private static final Duration REST = Duration.ofSeconds(3);

    private final Product product;
    private final Administration administration;
    private final String topic;
    private final String group;
    private final AtomicBoolean stop = new AtomicBoolean();
    private final List<Thread> members = new ArrayList<>();

    private Crowd(Product product, Administration administration, String topic, String group) {
        this.product = product;
        this.administration = administration;
        this.topic = topic;
        this.group = group;
    }

    static Figures run(Product product, String topic, String group, int members)
            throws InterruptedException {
        try (Administration administration = product.administration()) {
            new Crowd(product, administration, topic, group + "-first").gather(members / 10);
            return new Crowd(product, administration, topic, group).gather(members);
        }
    }

    private Figures gather(int count) throws InterruptedException {
        try {
            double all = join(count);
            Map<Integer, String> before = administration.owners(group);
            Thread.sleep(REST.toMillis());
            double one = join(1);
            Map<Integer, String> after = administration.owners(group);
            long moved =
                    after.entrySet().stream()
                            .filter(e -> !e.getValue().equals(before.get(e.getKey())))
                            .count();
            return new Figures().with("all", all).with("one", one).with("moved", (double) moved);
        } finally {
            stop.set(true);
            for (Thread member : members) {
                member.join();
            }
        }
    }

    /** Seconds until more members, and all that were there before, have their share. */
    private double join(int more) throws InterruptedException {
        long begun = System.nanoTime();
        for (int i = 0; i < more; i++) {
            Thread member = new Thread(this::read, "member-" + members.size());
            members.add(member);
            member.start();
        }
        while (administration.settledMembers(group) != members.size()) {
            if (System.nanoTime() - begun > WAIT_MAX_NANOS) {
                throw new IllegalStateException("the group does not become stable");
            }
            // An answer names all members: asked all the time, it would be a good part of the load.
            Thread.sleep(Math.max(20, (System.nanoTime() - begun) / 25_000_000));
        }
        return (System.nanoTime() - begun) / 1e9;
    }

    private void read() {
        try (Reader reader = product.member(topic, group)) {
            while (!stop.get()) {
                reader.poll(POLL, (partition, value) -> {});
            }
        }
    }
}
