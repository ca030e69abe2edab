package io.kq.cli.transactions;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.ShellWord;
import io.kq.client.KqAdmin;
import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.TransactionDescription;
import io.kq.client.admin.TransactionFilter;
import io.kq.client.admin.TransactionListing;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Finds transactions at their coordinators and in partitions. */
public final class TransactionLookup {

    public static final Set<TransactionListing.State> OPEN_STATES =
            Arrays.stream(TransactionListing.State.values())
                    .filter(TransactionListing.State::isOpen)
                    .collect(Collectors.toUnmodifiableSet());

    private TransactionLookup() {}

    static TransactionDescription require(Session session, String id) {
        try {
            return session.await(session.admin().describeTransaction(id));
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.TRANSACTIONAL_ID_NOT_FOUND) {
                throw CommandFailure.from(e).next("kq transactions list");
            }
            throw e;
        }
    }

    /** The producer whose open transaction starts at that offset. */
    public static CompletableFuture<Optional<ProducerDescription>> openAt(
            KqAdmin admin, TopicPartition partition, long startOffset) {
        return admin.listProducers(partition)
                .thenApply(all ->
                        all.stream()
                                .filter(one ->
                                        one.transactionStartOffset().stream()
                                                .anyMatch(start -> start == startOffset))
                                .findFirst());
    }

    /**
     * The producer's open transaction, if its coordinator will write a marker to this partition.
     * Also empty if the caller may not describe the transactional id.
     */
    public static CompletableFuture<Optional<TransactionDescription>> coordinated(
            KqAdmin admin, ProducerDescription producer) {
        return admin.listTransactions(
                        new TransactionFilter(OPEN_STATES, Set.of(producer.producerId()), ""))
                .thenCompose(found ->
                        found.isEmpty()
                                ? CompletableFuture.completedFuture(Optional.empty())
                                : admin.describeTransaction(found.get(0).transactionalId())
                                        .thenApply(open ->
                                                Optional.of(open)
                                                        .filter(one ->
                                                                one.partitions()
                                                                        .contains(
                                                                                producer
                                                                                        .partition()))));
    }

    /** A command about an id, quoted for a shell. */
    public static String command(String verb, String id) {
        return "kq transactions " + verb + " --transactional-id " + ShellWord.of(id);
    }
}
