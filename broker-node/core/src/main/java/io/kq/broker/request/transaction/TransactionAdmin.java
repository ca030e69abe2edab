package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.re2j.Pattern;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.NamedPartition;
import io.kq.metadata.record.Capability;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionErrors;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SortedCopy;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Lists, describes and aborts transactions (KIP-664). Any thread; never blocks. Any method may
 * throw a {@link RejectedException} instead of failing its future.
 */
public final class TransactionAdmin {

    private final TransactionRouter router;
    private final Clock clock;
    private final Executor matcher;

    /**
     * Selects transactional ids. An empty part selects all.
     *
     * @param olderThan the latest transaction was opened longer ago than this
     * @param idPattern RE2; matches the whole id
     */
    public record Filter(
            Set<TransactionState> states,
            Set<Long> producerIds,
            Optional<Duration> olderThan,
            String idPattern) {

        public static final Filter ALL = new Filter(Set.of(), Set.of(), Optional.empty(), "");

        public Filter {
            states = Set.copyOf(states);
            producerIds = SortedCopy.setOf(producerIds);
        }
    }

    /** A transactional id in a list. */
    public record Listed(String id, TransactionStatus status) {}

    /**
     * A transactional id with the participants that the caller may describe.
     *
     * @param partitions in order, without those of deleted topics
     */
    public record Described(
            String id,
            TransactionStatus status,
            List<NamedPartition> partitions,
            List<String> groups) {}

    TransactionAdmin(TransactionRouter router, Clock clock, Executor matcher) {
        this.matcher = matcher;
        this.router = router;
        this.clock = clock;
    }

    /** Fails with TRANSACTIONAL_ID_NOT_FOUND if there is no such id. */
    public CompletableFuture<Described> describe(RequestContext context, String id) {
        TransactionWrites.authorize(context, Operation.DESCRIBE_TRANSACTIONS, id);
        return router.describe(context, id)
                .thenApply(found ->
                        described(
                                context, found.orElseThrow(() -> TransactionErrors.notFound(id))));
    }

    private Described described(RequestContext context, Transaction transaction) {
        Participants all = transaction.participants();
        return new Described(
                transaction.id(),
                transaction.status(),
                new GroupPartitions(router::image)
                        .named(all.partitions()).stream()
                                .filter(partition ->
                                        context.mayDescribe(Resource.topic(partition.topic())))
                                .toList(),
                all.groups().stream()
                        .filter(group -> context.mayDescribe(Resource.group(group)))
                        .toList());
    }

    /**
     * The first {@code limit} ids after {@code afterId} that the caller may describe, of the whole
     * cluster and in order.
     */
    public CompletableFuture<List<Listed>> list(
            RequestContext context, Filter filter, String afterId, int limit) {
        List<Integer> shards =
                IntStream.range(0, router.coordinators().shardCount()).boxed().toList();
        return list(context, shards, filter, afterId, limit);
    }

    /** All those of this node's shards, for a client that asks every broker of a listener. */
    public CompletableFuture<List<Listed>> listOwn(
            RequestContext context, String listener, Filter filter) {
        return list(
                context, router.coordinators().ownShards(listener), filter, "", Integer.MAX_VALUE);
    }

    /** The node that coordinates an id; -1 while its shard has no leader. */
    public int coordinatorOf(String id) {
        try {
            return router.coordinators().brokerOf(router.coordinators().shardOf(id)).id();
        } catch (RejectedException noLeader) {
            return -1;
        }
    }

    private CompletableFuture<List<Listed>> list(
            RequestContext context,
            List<Integer> shards,
            Filter filter,
            String afterId,
            int limit) {
        Selection selected = selection(context, filter);
        List<Listed> found = new ArrayList<>();
        CompletableFuture<Void> done = completedFuture(null);
        if (router.image().cluster().supports(Capability.TRANSACTIONS)) {
            for (int shard : shards) {
                done =
                        done.thenCompose(previous ->
                                collect(context, shard, afterId, limit, selected, found));
            }
        }
        return done.thenApply(all ->
                found.stream().sorted(Comparator.comparing(Listed::id)).limit(limit).toList());
    }

    /** Adds a shard's ids to {@code found} until it has none left or {@code wanted} are added. */
    private CompletableFuture<Void> collect(
            RequestContext context,
            int shard,
            String afterId,
            int wanted,
            Selection selected,
            List<Listed> found) {
        return router.list(context, shard, afterId)
                .thenComposeAsync(
                        page -> {
                            List<Transaction> matches =
                                    page.stream().filter(selected.test()).toList();
                            matches.forEach(one -> found.add(new Listed(one.id(), one.status())));
                            if (page.size() < TransactionRouter.PAGE_SIZE
                                    || matches.size() >= wanted) {
                                return completedFuture(null);
                            }
                            String lastId = page.get(page.size() - 1).id();
                            return collect(
                                    context,
                                    shard,
                                    lastId,
                                    wanted - matches.size(),
                                    selected,
                                    found);
                        },
                        selected.thread());
    }

    /** Which ids are listed, and where a page of them is tested. */
    private record Selection(Predicate<Transaction> test, Executor thread) {}

    /** A page arrives on an event loop, and a pattern can take seconds for it. */
    private Selection selection(RequestContext context, Filter filter) {
        Pattern pattern = GroupLimits.pattern(TransactionLimits.ID_PATTERN, filter.idPattern());
        Predicate<Transaction> described =
                withStatus(filter)
                        .and(one -> context.mayDescribe(Resource.transactionalId(one.id())));
        return filter.idPattern().isEmpty()
                ? new Selection(described, Runnable::run)
                : new Selection(described.and(one -> pattern.matches(one.id())), this::match);
    }

    private void match(Runnable page) {
        try {
            matcher.execute(page);
        } catch (RejectedExecutionException full) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "Too many listings of transactional ids are waiting to match their patterns."
                            + " Try again.");
        }
    }

    private Predicate<Transaction> withStatus(Filter filter) {
        long nowMillis = clock.epochMillis();
        return one -> {
            TransactionStatus status = one.status();
            long ageMillis = nowMillis - status.startedAtMillis();
            return (filter.states().isEmpty() || filter.states().contains(status.state()))
                    && (filter.producerIds().isEmpty() || hasProducer(status, filter.producerIds()))
                    && filter.olderThan().map(age -> ageMillis > age.toMillis()).orElse(true);
        };
    }

    /** A transaction that is completing has the old producer id if its epochs ran out. */
    private static boolean hasProducer(TransactionStatus status, Set<Long> ids) {
        return ids.contains(status.producer().id())
                || (status.state().isCompleting() && ids.contains(status.latest().producerId()));
    }

    /**
     * Aborts the open transaction in all its partitions and groups, as its timeout would. Succeeds
     * if the latest transaction is aborted already, and fails with INVALID_TXN_STATE if it is
     * committed.
     */
    public CompletableFuture<TransactionStatus> abort(RequestContext context, String id) {
        TransactionWrites.authorize(context, Operation.ABORT_TRANSACTION, id);
        return context.audited(
                Change.of(Operation.ABORT_TRANSACTION, List.of(Resource.transactionalId(id))),
                () -> router.submit(context, id, new TransactionRequest.Abort(Optional.empty())));
    }
}
