package io.kq.broker.schema;

import io.kq.broker.schema.core.Decision;
import io.kq.broker.schema.core.RegistryState;
import io.kq.broker.schema.core.Restoration;
import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.RegistryRecord;
import java.util.List;
import java.util.function.Function;

/**
 * Decides changes and commits them, one at a time. A change is decided on the committed state and
 * appended only if the log still ends there, in the same leader epoch. So two writers can never
 * both act on one state, even while each believes that it leads.
 */
public final class RegistryWriter {

    /** Limits the heap that the state takes. */
    @FunctionalInterface
    public interface SizeLimit {

        /**
         * Called before a change that makes the state larger.
         *
         * @throws RejectedException LIMIT_EXCEEDED
         */
        void checkGrowth(long fromBytes, long toBytes);
    }

    private final RegistryReplica replica;
    private final SizeLimit limit;

    public RegistryWriter(RegistryReplica replica, SizeLimit limit) {
        this.replica = replica;
        this.limit = limit;
    }

    /**
     * Makes one attempt at a change.
     *
     * @throws RejectedException indefinite if any of its records may be in the log
     */
    public synchronized <R> R write(RegistryLog log, Function<Snapshot, Decision<R>> decide) {
        RegistryReplica.Synced synced = replica.sync(log::read);
        if (log.mayHaveLostRecords(synced.position())) {
            // The lost ids are unknown, and records in other topics may still carry them.
            commit(log, synced.position(), Restoration.skip(synced.snapshot().state().highestId()));
            synced = replica.sync(log::read);
        }
        Decision<R> decision = decide.apply(synced.snapshot());
        RegistryState before = synced.snapshot().state();
        long sizeBytes = before.apply(decision.records()).sizeBytes();
        if (sizeBytes > before.sizeBytes()) {
            limit.checkGrowth(before.sizeBytes(), sizeBytes);
        }
        commit(log, synced.position(), decision.records());
        return decision.reply();
    }

    /** Appends what the log lacks of a backup, whatever its size. */
    public synchronized void restore(RegistryLog log, List<RegistryRecord> backup) {
        RegistryReplica.Synced synced = replica.sync(log::read);
        commit(log, synced.position(), Restoration.missing(synced.snapshot().state(), backup));
    }

    private void commit(RegistryLog log, LogPosition end, List<RegistryRecord> records) {
        int done = 0;
        try {
            for (LogPosition at = end; done < records.size(); ) {
                int count = log.append(at, records.subList(done, records.size()));
                done += count;
                at = new LogPosition(at.topicId(), at.offset() + count, at.lastEpoch());
            }
        } catch (RejectedException rejection) {
            throw done == 0 ? rejection : rejection.indefinite();
        }
    }
}
