package io.kq.metadata.controller;

import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.MetadataBatch;
import java.util.concurrent.CompletableFuture;

/**
 * The Raft log to which the controller appends its batches. The Ratis adapter has a method with
 * this signature, so neither package imports the other.
 */
@FunctionalInterface
public interface RecordLog {

    /**
     * Appends a batch as one entry. Any thread may call it, and it never blocks.
     *
     * @return a future that completes when this node has applied the entry. Any failure means that
     *     the outcome is unknown: the entry may still be committed.
     */
    CompletableFuture<AppliedEntry> append(MetadataBatch batch);
}
