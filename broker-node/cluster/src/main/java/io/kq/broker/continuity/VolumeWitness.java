package io.kq.broker.continuity;

import io.kq.broker.continuity.core.History;
import io.kq.broker.continuity.core.Marks;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands in for the other voters of a cluster that has only one: a data directory keeps a copy of
 * the voter's marks, and so notices if a separate {@code metadata.dir} goes back in time alone.
 *
 * <p>The metadata position that every data directory saves does not show that if only the
 * coordination shards have lost entries. Their transactions would then be older than those in the
 * logs. Blocking; one thread at a time.
 */
public final class VolumeWitness {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeWitness.class);

    private final MarksStore copy;

    private @Nullable History saved;
    private boolean writesFail;

    public VolumeWitness(MarksStore copy) {
        this.copy = copy;
    }

    /** Whether the volume with these marks has been in a later state. */
    public boolean hasSeenMoreThan(Marks marks) {
        return !marks.own().includes(copy.read(marks.name()).own());
    }

    /**
     * Saves marks that are durable on their own volume, so that a crash never leaves the copy
     * ahead. A failure only delays detection, and the next call tries again.
     */
    void save(Marks durable) {
        if (durable.own().equals(saved)) {
            return;
        }
        try {
            copy.write(new Marks(durable.name(), durable.own(), Map.of()));
            saved = durable.own();
            writesFail = false;
        } catch (IOException e) {
            if (!writesFail) {
                LOG.warn(
                        "Failed to copy the voter marks to the data directory, will retry cause={}",
                        e.toString());
            }
            writesFail = true;
        }
    }
}
