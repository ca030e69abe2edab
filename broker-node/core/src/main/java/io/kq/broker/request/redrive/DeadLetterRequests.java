package io.kq.broker.request.redrive;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.group.ShareGroupRequests;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * Lists and redrives dead letters with the caller's own permissions and quotas. Each call does a
 * bounded part of the work. Any thread; never blocks.
 */
public final class DeadLetterRequests implements AutoCloseable {

    private static final int COUNT_DEFAULT = 100;
    private static final int COUNT_MAX = 1_000;

    /** Far below a client's timeout, after which it would repeat a call that is still running. */
    private static final Duration CALL_MAX = Duration.ofSeconds(2);

    private static final int THREAD_COUNT = 4;
    private static final int WAITING_MAX = 16;

    private final Function<String, Optional<String>> topics;
    private final ShareGroupRequests groups;
    private final Function<RequestContext, ClientLog> logs;
    private final Clock clock;
    private final RandomSource random;
    private final ExecutorService workers =
            Threads.refusing("kq-redrive", THREAD_COUNT, WAITING_MAX);

    /** {@code topics} gives a group's dead-letter topic. */
    public DeadLetterRequests(
            Function<String, Optional<String>> topics,
            ShareGroupRequests groups,
            Function<RequestContext, ClientLog> logs,
            Clock clock,
            RandomSource random) {
        this.random = random;
        this.topics = topics;
        this.groups = groups;
        this.logs = logs;
        this.clock = clock;
    }

    /** How many dead letters a call covers if it asks for this many; 0: the default. */
    public static int count(long asked) {
        return asked == 0 ? COUNT_DEFAULT : (int) Math.min(COUNT_MAX, asked);
    }

    /** Fails with FAILED_PRECONDITION if the group has no dead-letter topic. */
    public CompletableFuture<Listing.Page> list(
            RequestContext context, String groupId, Listing.Request request) {
        context.require(Operation.LIST_DEAD_LETTERS, Resource.group(GroupLimits.groupId(groupId)));
        ClientLog log = logs.apply(context);
        return run(context, groupId, log, reader -> new Listing(reader, request).read());
    }

    /** Fails as {@link #list}. A step that has begun is finished even if its caller is gone. */
    public CompletableFuture<Redrive.Outcome> redrive(
            RequestContext context, String groupId, Redrive.Request request) {
        context.require(
                Operation.REDRIVE_DEAD_LETTERS, Resource.group(GroupLimits.groupId(groupId)));
        ClientLog log = logs.apply(context);
        if (request.selected().size() > COUNT_MAX) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "The call selects "
                            + request.selected().size()
                            + " dead letters; the limit is "
                            + COUNT_MAX
                            + ".");
        }
        RedriveLease.Owner owner = new RedriveLease.Owner(random.nextLong(), log, clock);
        return groups.offsets()
                .describeEach(context.asInternal("redrive"), groupId, Optional.empty())
                .thenApply(offsets -> new RedriveTargets(groupId, offsets))
                .thenCompose(targets ->
                        run(
                                context,
                                groupId,
                                log,
                                reader -> new Redrive(owner, reader, targets, request).run()));
    }

    private <T> CompletableFuture<T> run(
            RequestContext context,
            String groupId,
            ClientLog log,
            Function<DeadLetterReader, T> work) {
        String topic =
                topics.apply(groupId)
                        .filter(name -> context.mayDescribe(Resource.topic(name)))
                        .orElse(null);
        if (topic == null) {
            // The first error to report is the one that says that there is no such share group.
            return groups.membership()
                    .describe(context, groupId)
                    .thenCompose(group -> CompletableFuture.<T>failedFuture(noTopic(groupId)));
        }
        long deadlineNanos = clock.nanoTime() + context.timeLeft(CALL_MAX).toNanos();
        DeadLetterReader reader =
                new DeadLetterReader(
                        log, groupId, topic, () -> clock.nanoTime() - deadlineNanos >= 0);
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        if (context.timeLeft(CALL_MAX).isZero()) {
                            throw new RejectedException(
                                    ErrorCode.DEADLINE_EXCEEDED,
                                    "The call ended while it was queued.");
                        }
                        try (log) {
                            return work.apply(reader);
                        }
                    },
                    workers);
        } catch (RejectedExecutionException full) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "The node is stopping, or has its maximum of "
                            + (THREAD_COUNT + WAITING_MAX)
                            + " calls about dead letters in progress. Try again.");
        }
    }

    private static RejectedException noTopic(String groupId) {
        return new RejectedException(
                ErrorCode.FAILED_PRECONDITION,
                "Share group '"
                        + groupId
                        + "' has no dead-letter topic: its config"
                        + " errors.deadletterqueue.topic.name is not set, or names a topic that"
                        + " the caller may not describe.");
    }

    @Override
    public void close() {
        workers.shutdown();
    }
}
