package io.kq.broker.schema.core;

import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Adds what a backup has and the registry's topic has lost. Pure. */
public final class Restoration {

    /** More than a registry assigns between a backup and the loss of its cluster. */
    static final int IDS_SKIPPED = 1_000_000;

    /** No schema has this fingerprint, so not even an import can take the id. */
    private static final UUID NO_SCHEMA = new UUID(0, 0);

    private Restoration() {}

    /**
     * The records to append. Keys are never removed, so a key that the state lacks was lost, and
     * one that it has is at least as new as the backup's.
     */
    public static List<RegistryRecord> missing(RegistryState state, List<RegistryRecord> backup) {
        List<RegistryRecord> lost = backup.stream().filter(record -> !state.has(record)).toList();
        if (lost.isEmpty() && state.sizeBytes() > 0) {
            return List.of();
        }
        // Ids that were assigned after the backup are lost too, but records may still carry them.
        int highest =
                backup.stream()
                        .mapToInt(record -> record instanceof IdRecord id ? id.id() : 0)
                        .max()
                        .orElse(0);
        IdRecord floor =
                new IdRecord(
                        (int) Math.min(Integer.MAX_VALUE, (long) highest + IDS_SKIPPED),
                        NO_SCHEMA,
                        Optional.empty());
        Stream<RegistryRecord> first =
                floor.id() == highest || state.has(floor) ? Stream.of() : Stream.of(floor);
        return Stream.concat(
                        first,
                        lost.stream()
                                .sorted(
                                        Comparator.comparing(
                                                record -> !(record instanceof IdRecord))))
                .toList();
    }
}
