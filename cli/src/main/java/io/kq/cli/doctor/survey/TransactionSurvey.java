package io.kq.cli.doctor.survey;

import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.doctor.facts.TransactionFacts;
import io.kq.cli.groups.LeaderOffsets;
import io.kq.cli.transactions.TransactionLookup;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TransactionDescription;
import io.kq.client.admin.TransactionFilter;
import io.kq.client.admin.TransactionListing;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Finds the transactions that have been open for long, and those that no coordinator knows. */
final class TransactionSurvey {

    private static final int TRANSACTIONS_MAX = 20;
    private static final int PARTITIONS_MAX = 100;

    /**
     * A live transaction whose id the caller may not describe looks like a hanging one, so a
     * producer that has written recently is not reported.
     */
    private static final Duration SILENCE_MIN = Duration.ofMinutes(1);

    private final KqAdmin admin;
    private final Deadline deadline;
    private final long nowMillis;
    private final CompletableFuture<List<TransactionListing>> open;

    /** Sends the first request. */
    TransactionSurvey(KqAdmin admin, Deadline deadline, long nowMillis) {
        this.admin = admin;
        this.deadline = deadline;
        this.nowMillis = nowMillis;
        this.open =
                admin.listTransactions(
                        new TransactionFilter(TransactionLookup.OPEN_STATES, Set.of(), ""));
    }

    Learned<TransactionFacts> of(Learned<List<TopicDescription>> topics) {
        Learned<Boolean> unsupported =
                deadline.await(open.handle((found, failure) -> isUnsupported(failure)));
        if (unsupported.value().orElse(false)) {
            return Learned.of(TransactionFacts.NONE);
        }
        Learned<List<TransactionListing>> listed = deadline.await(open);
        if (!listed.isKnown() || !topics.isKnown()) {
            return Learned.unknown(listed.isKnown() ? topics.problem() : listed.problem());
        }
        List<TransactionDescription> slow = slow(listed.value().orElseThrow());
        Map<TopicPartition, TransactionFacts.Blocked> blocked =
                blocked(topics.value().orElseThrow());
        return Learned.of(new TransactionFacts(slow, hanging(blocked), blocked));
    }

    private static boolean isUnsupported(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof RejectedException rejection
                && (rejection.code() == ErrorCode.UPGRADE_NEEDED
                        || rejection.code() == ErrorCode.UNSUPPORTED);
    }

    private List<TransactionDescription> slow(List<TransactionListing> listed) {
        List<CompletableFuture<TransactionDescription>> asked =
                listed.stream()
                        .filter(this::isSlow)
                        .sorted(Comparator.comparing(one -> one.startedAt().orElseThrow()))
                        .limit(TRANSACTIONS_MAX)
                        .map(one -> admin.describeTransaction(one.transactionalId()))
                        .toList();
        return answers(asked).stream().filter(one -> isSlow(one.listing())).toList();
    }

    private boolean isSlow(TransactionListing transaction) {
        Instant limit = Instant.ofEpochMilli(nowMillis).minus(TransactionFacts.SLOW);
        return transaction.state().isOpen()
                && transaction.startedAt().filter(limit::isAfter).isPresent();
    }

    private Map<TopicPartition, TransactionFacts.Blocked> blocked(List<TopicDescription> topics) {
        Set<TopicPartition> all = new HashSet<>();
        for (TopicDescription topic : topics) {
            topic.partitions()
                    .forEach(one -> all.add(new TopicPartition(topic.name(), one.index())));
        }
        Map<TopicPartition, TransactionFacts.Blocked> blocked = new HashMap<>();
        answers(LeaderOffsets.byLeader(topics, all).stream().map(this::blockedOf).toList())
                .forEach(blocked::putAll);
        return blocked;
    }

    /** The high watermarks come first, so that a write in between does not look like a gap. */
    private CompletableFuture<Map<TopicPartition, TransactionFacts.Blocked>> blockedOf(
            List<TopicPartition> partitions) {
        return LeaderOffsets.ask(admin, partitions, KqConsumer.Position.LATEST)
                .thenCompose(ends ->
                        admin.listStableOffsets(ends.keySet())
                                .thenApply(stable -> gaps(stable, ends)));
    }

    private static Map<TopicPartition, TransactionFacts.Blocked> gaps(
            Map<TopicPartition, Long> stable, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, TransactionFacts.Blocked> gaps = new HashMap<>();
        stable.forEach((partition, offset) -> {
            long end = ends.getOrDefault(partition, offset);
            if (offset < end) {
                gaps.put(partition, new TransactionFacts.Blocked(offset, end));
            }
        });
        return gaps;
    }

    private List<ProducerDescription> hanging(
            Map<TopicPartition, TransactionFacts.Blocked> blocked) {
        List<CompletableFuture<List<ProducerDescription>>> asked =
                blocked.entrySet().stream()
                        .sorted(
                                Comparator.comparingLong(one ->
                                        one.getValue().stableOffset()
                                                - one.getValue().highWatermark()))
                        .limit(PARTITIONS_MAX)
                        .map(one -> admin.listProducers(one.getKey()))
                        .toList();
        List<CompletableFuture<Optional<ProducerDescription>>> suspects =
                answers(asked).stream()
                        .flatMap(List::stream)
                        .filter(one -> one.transactionStartOffset().isPresent())
                        .filter(one ->
                                nowMillis - one.lastTimestampMillis() >= SILENCE_MIN.toMillis())
                        .limit(PARTITIONS_MAX)
                        .map(this::ifHanging)
                        .toList();
        return answers(suspects).stream().flatMap(Optional::stream).toList();
    }

    /** Asks the partition again, because the transaction may have completed meanwhile. */
    private CompletableFuture<Optional<ProducerDescription>> ifHanging(
            ProducerDescription producer) {
        long startOffset = producer.transactionStartOffset().orElseThrow();
        return TransactionLookup.coordinated(admin, producer)
                .thenCompose(known ->
                        known.isPresent()
                                ? CompletableFuture.completedFuture(Optional.empty())
                                : TransactionLookup.openAt(
                                        admin, producer.partition(), startOffset));
    }

    /** Those that arrive in time. The other checks report leaders that do not respond. */
    private <T> List<T> answers(List<CompletableFuture<T>> asked) {
        return asked.stream().flatMap(one -> deadline.await(one).value().stream()).toList();
    }
}
