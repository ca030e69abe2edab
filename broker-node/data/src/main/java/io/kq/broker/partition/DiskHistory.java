package io.kq.broker.partition;

import io.kq.broker.partition.files.SeenMetadata;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Stores the newest metadata that the data directories have seen, and is notified when {@link
 * RollbackGuard} finds that the quorum's metadata was rolled back.
 */
public interface DiskHistory {

    /** Stores nothing, and throws if a rollback is detected. */
    DiskHistory NONE = new DiskHistory() {};

    /** Reads the saved position from each directory that has one. Blocking. */
    default List<SeenMetadata> read() {
        return List.of();
    }

    /** Writes the position to each directory. Blocking; one call at a time. */
    default void write(SeenMetadata seen) {}

    /**
     * The holders configs, by topic, that the directories had seen before a restore, and that its
     * backup lacked. Blocking.
     */
    default Map<UUID, String> readLostHolds() {
        return Map.of();
    }

    /** Called once the metadata has those holds again. Blocking. */
    default void deleteLostHolds() {}

    /**
     * The broker epoch of the process that closed all directories cleanly; empty after an unclean
     * shutdown.
     */
    default OptionalLong cleanBrokerEpoch() {
        return OptionalLong.empty();
    }

    /** Whether the operator accepts older metadata for this start. */
    default boolean allowsRollback() {
        return false;
    }

    /** Called when the metadata has passed the check, so that replicas may take their roles. */
    default void onAdmitted() {}

    /** Called at most once, when a rollback is detected. The node must then stop. */
    default void onRollback(String evidence) {
        throw new IllegalStateException("the metadata was rolled back: " + evidence);
    }
}
