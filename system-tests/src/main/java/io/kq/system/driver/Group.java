package io.kq.system.driver;

import io.kq.client.KqAdmin;
import io.kq.client.admin.GroupDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import io.kq.system.history.Event;
import io.kq.system.history.HistoryWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A consumer group of three, each member on a thread of its own. Every few seconds one leaves, by
 * turns, and another comes, so that partitions also move during faults. One node after the other is
 * asked what is committed, and whose partitions are.
 */
final class Group implements AutoCloseable {

    private static final int SEATS = 3;
    private static final Duration CHANGE_EVERY = Duration.ofSeconds(4);
    private static final Duration ASK_EVERY = Duration.ofMillis(300);
    private static final Duration ASK_MAX = Duration.ofSeconds(2);

    private final Plan plan;
    private final Clients clients;
    private final HistoryWriter history;
    private final Progress progress;
    private final AtomicLong questions;
    private final AtomicLong commits = new AtomicLong();
    private final List<KqAdmin> nodes;
    private final List<ExecutorService> seats = new ArrayList<>();
    private final ScheduledExecutorService asks = Threads.scheduler("group-asks");
    private int turns;
    private volatile boolean stopped;

    Group(
            Plan plan,
            Clients clients,
            HistoryWriter history,
            Progress progress,
            AtomicLong questions) {
        this.plan = plan;
        this.clients = clients;
        this.history = history;
        this.progress = progress;
        this.questions = questions;
        nodes =
                plan.bootstrap().stream()
                        .map(node -> plan.client(List.of(node), "group-watch", ASK_MAX))
                        .map(KqAdmin::open)
                        .toList();
    }

    void start() {
        for (int seat = 0; seat < SEATS; seat++) {
            ExecutorService thread = Threads.single("member-" + seat);
            int number = seat;
            seats.add(thread);
            thread.execute(() -> sit(number));
        }
        var _ =
                asks.scheduleWithFixedDelay(
                        this::ask,
                        0,
                        plan.profile().paced(ASK_EVERY).toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /** One member after the other. */
    private void sit(int seat) {
        Clock clock = Clock.system();
        long changeNanos = plan.profile().paced(CHANGE_EVERY).toNanos();
        long endNanos = clock.nanoTime() + changeNanos * (seat + 1);
        for (int life = 0; !stopped; life++) {
            long end = endNanos;
            String name = "member-" + seat + "-" + life;
            try (GroupMember member =
                    new GroupMember(name, plan, clients, history, progress, commits)) {
                member.read(() -> stopped || mayLeave(end));
            } catch (RejectedException e) {
                // The next one tries again.
                Progress.await(ASK_EVERY, () -> stopped);
            }
            endNanos = clock.nanoTime() + changeNanos * SEATS;
        }
    }

    /**
     * A member that closes during an outage cannot leave, and rightly keeps its partitions until
     * its session expires. A session of default length would look like a stuck cluster, so such a
     * member waits until the group commits.
     */
    private boolean mayLeave(long endNanos) {
        return plan.profile().shortTimeouts()
                ? Clock.system().nanoTime() - endNanos >= 0
                : progress.allCommittedSince(endNanos);
    }

    /** Asks the next node. */
    private void ask() {
        KqAdmin node = nodes.get(turns++ % nodes.size());
        long question = questions.incrementAndGet();
        history.write(t -> new Event.Asked(t, question));
        try {
            GroupDescription group = node.describeGroup(plan.group()).join();
            for (int partition = 0; partition < plan.partitions(); partition++) {
                told(question, partition, group);
            }
        } catch (CompletionException e) {
            if (e.getCause() instanceof RejectedException refusal
                    && refusal.code() == ErrorCode.GROUP_NOT_FOUND) {
                for (int partition = 0; partition < plan.partitions(); partition++) {
                    int p = partition;
                    history.write(t -> new Event.GroupTold(t, question, p, -1, List.of()));
                }
            }
        }
    }

    private void told(long question, int partition, GroupDescription group) {
        TopicPartition of = new TopicPartition(plan.topic(), partition);
        long committed = group.committed().getOrDefault(of, -1L);
        List<String> owners =
                group.members().stream()
                        .filter(m -> m.assigned().contains(of) || m.revoking().contains(of))
                        .map(GroupDescription.Member::clientId)
                        .toList();
        history.write(t -> new Event.GroupTold(t, question, partition, committed, owners));
    }

    /** All members leave; then each node is asked once more. */
    void finish() {
        stopped = true;
        seats.forEach(Group::end);
        end(asks);
        nodes.forEach(node -> ask());
    }

    private static void end(ExecutorService thread) {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("the group does not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stopped = true;
        seats.forEach(Group::end);
        asks.shutdownNow();
        nodes.forEach(KqAdmin::close);
    }
}
