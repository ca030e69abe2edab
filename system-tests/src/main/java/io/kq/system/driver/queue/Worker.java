package io.kq.system.driver.queue;

import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.system.driver.Progress;
import io.kq.system.driver.queue.QueueClient.Member;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.driver.transaction.TransactionalClients.Delivered;
import io.kq.system.history.QueueEvent;
import io.kq.system.history.QueueEvent.Answer;
import io.kq.system.history.TransactionEvent.ClientError;
import io.kq.system.history.TransactionEvent.Result;
import io.kq.system.history.WrittenValue;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A series of members of one group. Each accepts, releases and rejects records, once overruns its
 * locks, and dies while it holds records. One thread.
 */
final class Worker {

    private static final Duration POLL = Duration.ofMillis(300);

    /** Long enough for a second holder to show. */
    private static final Duration WORK = Duration.ofMillis(40);

    /** Both libraries drop a response that comes much later than the request timeout. */
    private static final int FETCH_AGE_MAX_TIMEOUTS = 3;

    private static final int BATCHES_PER_LIFE = 60;

    /** Values that are a multiple of this always fail, and so reach the delivery limit. */
    private static final int POISON = 41;

    /** Multiples of this kill the workers of {@link ShareGroup#ORDERED}. */
    private static final int DEADLY = 293;

    private record Job(int delivery, Delivered record, long value) {}

    private final TransactionWorkload log;
    private final Shift shift;
    private final ShareGroup group;
    private final QueueClient client;
    private final String id;
    private final RandomSource random;
    private final Clock clock = Clock.system();

    Worker(
            TransactionWorkload log,
            Shift shift,
            ShareGroup group,
            QueueClient client,
            String id,
            RandomSource random) {
        this.log = log;
        this.shift = shift;
        this.group = group;
        this.client = client;
        this.id = id;
        this.random = random;
    }

    void run() {
        while (!shift.isOver()) {
            String name = id + "-" + shift.nextNumber();
            try (Member member = client.join(log.bootstrap(), name, group.id(), group.topics())) {
                live(member, name);
            } catch (RejectedException error) {
                log.record(t -> new ClientError(t, name, error.code().name(), error.getMessage()));
                Progress.await(POLL, shift::isOver);
            }
        }
    }

    private void live(Member member, String name) {
        int batchesLeft = 2 + random.nextInt(2 * BATCHES_PER_LIFE);
        int slowBatch = 1 + random.nextInt(batchesLeft - 1);
        // A client may buffer records between polls, but has none when a poll returns nothing.
        long emptyAtNanos = clock.nanoTime();
        while (!shift.isOver()) {
            long beganNanos = clock.nanoTime();
            List<Delivered> records = member.poll(POLL);
            if (records.isEmpty()) {
                emptyAtNanos = beganNanos;
                continue;
            }
            long fetchedAfterNanos =
                    emptyAtNanos - FETCH_AGE_MAX_TIMEOUTS * client.requestTimeout().toNanos();
            List<Job> jobs =
                    IntStream.range(0, records.size())
                            .mapToObj(i ->
                                    take(
                                            records,
                                            i,
                                            member.deliveryCount(i),
                                            name,
                                            fetchedAfterNanos))
                            .toList();
            if (--batchesLeft == 0 || jobs.stream().anyMatch(this::kills)) {
                return;
            }
            Progress.await(
                    batchesLeft == slowBatch ? ShareGroup.LOCK.plus(POLL) : WORK, shift::isOver);
            shift.awaitEndOfBreak();
            acknowledge(member, jobs);
        }
    }

    private boolean kills(Job job) {
        return group == ShareGroup.ORDERED && job.value() % DEADLY == 0;
    }

    private Job take(
            List<Delivered> polled, int index, int count, String name, long fetchedAfterNanos) {
        Delivered record = polled.get(index);
        boolean alone =
                polled.stream().filter(one -> one.partition().equals(record.partition())).count()
                        == 1;
        int partition = log.topics().number(record.partition());
        Job job = new Job(shift.nextNumber(), record, WrittenValue.read(record.value(), partition));
        log.record(t ->
                new QueueEvent.Delivered(
                        t,
                        job.delivery(),
                        group.id(),
                        name,
                        partition,
                        record.offset(),
                        job.value(),
                        t - (clock.nanoTime() - fetchedAfterNanos),
                        count,
                        alone));
        return job;
    }

    private void acknowledge(Member member, List<Job> jobs) {
        List<Answer> answers = jobs.stream().map(this::decide).toList();
        List<Result> results = member.acknowledge(answers);
        for (int i = 0; i < jobs.size(); i++) {
            Job job = jobs.get(i);
            Result result = results.get(i);
            log.record(t -> new QueueEvent.Acknowledged(t, job.delivery(), result));
            if (result == Result.OK && answers.get(i) == Answer.ACCEPT) {
                shift.accepted(id, group, job.record().partition());
            }
        }
    }

    private Answer decide(Job job) {
        Answer answer = job.value() % POISON == 0 ? Answer.RELEASE : anyAnswer();
        log.record(t -> new QueueEvent.Acknowledging(t, job.delivery(), answer));
        return answer;
    }

    private Answer anyAnswer() {
        int percent = random.nextInt(100);
        if (percent < 5) {
            return Answer.REJECT;
        }
        return percent < 20 ? Answer.RELEASE : Answer.ACCEPT;
    }
}
