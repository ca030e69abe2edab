package io.kq.benchmark.compare.load;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqGroupConsumer;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.GroupOffset;
import io.kq.client.group.Subscription;
import io.kq.protocol.TopicPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Kills the coordinator of a group that commits 200 times a second. Figures: {@code gap}, the
 * longest time in seconds without a successful commit from the kill on, and the percentage that
 * {@code failed}.
 */
public record CoordinatorFailoverLoad() implements Load {

    private static final int PER_SECOND = 200;

    @Override
    public Map<String, Double> run(Round round) throws IOException, InterruptedException {
        String topic = round.topics().create(1, 0);
        TopicPartition partition = new TopicPartition(topic, 0);
        String group = round.topics().newName();
        ClientConfig client = round.grpcClient().config();
        ConsumerConfig defaults = ConsumerConfig.defaults();
        ConsumerConfig settings =
                new ConsumerConfig(
                        defaults.partitionBytesMax(),
                        defaults.prefetchBytesMax(),
                        ConsumerConfig.Reset.LATEST);
        try (KqAdmin admin = KqAdmin.open(client);
                KqGroupConsumer member =
                        KqGroupConsumer.open(
                                client, settings, GroupConfig.of(group).withoutAutoCommit())) {
            member.subscribe(Subscription.topics(topic));
            while (member.assignment().isEmpty()) {
                member.poll(Round.POLL);
            }
            int coordinator = admin.describeGroup(group).join().listing().coordinatorId();
            Committer committer = new Committer(member, partition);
            committer.commitFor(round.length());
            committer.gap.start();
            round.cluster().kill(coordinator);
            committer.commitFor(round.length());
            double gap = committer.gap.seconds();

            member.commit(Map.of(partition, GroupOffset.of(committer.sent)));
            var stored = admin.describeGroup(group).join().committed();
            Checks.equal("committed offset", committer.sent, stored.getOrDefault(partition, -1L));
            round.cluster().startNodes();
            round.topics().awaitInSync(topic);
            return Map.of("gap", gap, "failed", 100.0 * committer.failed.get() / committer.sent);
        }
    }

    /** Commits growing offsets. */
    private static final class Committer {
        final KqGroupConsumer member;
        final TopicPartition partition;
        final Gap gap = new Gap();
        final AtomicLong highest = new AtomicLong();
        final AtomicLong failed = new AtomicLong();
        long sent;

        Committer(KqGroupConsumer member, TopicPartition partition) {
            this.member = member;
            this.partition = partition;
        }

        /** Continues until a commit from the end of that time, or a later one, has succeeded. */
        void commitFor(Duration time) {
            long target = sent + PER_SECOND * time.toSeconds();
            Pace pace = new Pace(PER_SECOND);
            while (highest.get() < target && !Thread.currentThread().isInterrupted()) {
                pace.next();
                long offset = ++sent;
                var _ =
                        member.commitAsync(Map.of(partition, GroupOffset.of(offset)))
                                .whenComplete((done, failure) -> ended(offset, failure == null));
                member.poll(Duration.ZERO);
            }
        }

        private void ended(long offset, boolean succeeded) {
            if (succeeded) {
                gap.event();
                highest.accumulateAndGet(offset, Math::max);
            } else {
                failed.incrementAndGet();
            }
        }
    }
}
