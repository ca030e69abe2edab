package io.kq.broker.partition;

import io.kq.broker.partition.files.SeenMetadata;
import java.util.List;
import java.util.OptionalLong;

/** What the data directories remember of the metadata, and who learns of a rollback. */
public interface DiskHistory {

    /** Remembers nothing. A rollback is a fault. */
    DiskHistory NONE = new DiskHistory() {};

    /** Of each directory that has it. Blocking. */
    default List<SeenMetadata> read() {
        return List.of();
    }

    /** To each directory. Blocking; one call at a time. */
    default void write(SeenMetadata seen) {}

    /** The broker epoch under which all directories were closed cleanly. */
    default OptionalLong cleanBrokerEpoch() {
        return OptionalLong.empty();
    }

    /** Whether the operator accepts older metadata for this start. */
    default boolean allowsRollback() {
        return false;
    }

    /** The replicas may take their roles. */
    default void onAdmitted() {}

    /** The node must stop. Called at most once. */
    default void onRollback(String evidence) {
        throw new IllegalStateException("the metadata was rolled back: " + evidence);
    }
}
