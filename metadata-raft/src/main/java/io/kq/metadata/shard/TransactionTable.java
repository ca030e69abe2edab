package io.kq.metadata.shard;

import io.kq.metadata.shard.TransactionRecord.ParticipantsAdded;
import io.kq.metadata.shard.TransactionRecord.TransactionChanged;
import io.kq.metadata.shard.TransactionRecord.TransactionRemoved;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The transactional ids of a coordination shard. Immutable.
 *
 * @param heldBytes an estimate of the heap that they take on each voter
 */
public record TransactionTable(PSortedMap<String, Transaction> byId, long heldBytes) {

    public static final TransactionTable EMPTY = new TransactionTable(TreePMap.empty(), 0);

    public Optional<Transaction> get(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /**
     * Returns the table after a record. It never fails: participants of an unknown id are ignored.
     */
    TransactionTable with(TransactionRecord record) {
        String id = record.transactionalId();
        Transaction before = byId.get(id);
        Transaction after = record.match(new Change(before)).orElse(null);
        return new TransactionTable(
                after == null ? byId.minus(id) : byId.plus(id, after),
                heldBytes + bytesOf(after) - bytesOf(before));
    }

    private static long bytesOf(@Nullable Transaction transaction) {
        return transaction == null ? 0 : transaction.heldBytes();
    }

    /** The records that rebuild the table. */
    List<ShardRecord> records() {
        List<ShardRecord> records = new ArrayList<>();
        for (Transaction transaction : byId.values()) {
            records.add(new TransactionChanged(transaction.id(), transaction.status()));
            if (!transaction.participants().isEmpty()) {
                records.add(new ParticipantsAdded(transaction.id(), transaction.participants()));
            }
        }
        return records;
    }

    /** The transaction after a record; empty if there is none. */
    private record Change(@Nullable Transaction before)
            implements TransactionRecord.TransactionVisitor<Optional<Transaction>> {
        @Override
        public Optional<Transaction> onTransactionChanged(TransactionChanged record) {
            return Optional.of(
                    before == null
                            ? new Transaction(
                                    record.transactionalId(), record.status(), Participants.NONE)
                            : before.with(record.status()));
        }

        @Override
        public Optional<Transaction> onParticipantsAdded(ParticipantsAdded record) {
            return Optional.ofNullable(before).map(known -> known.plus(record.participants()));
        }

        @Override
        public Optional<Transaction> onTransactionRemoved(TransactionRemoved record) {
            return Optional.empty();
        }
    }
}
