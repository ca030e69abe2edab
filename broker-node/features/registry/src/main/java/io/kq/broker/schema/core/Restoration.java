package io.kq.broker.schema.core;

import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Recovers after the registry's topic has lost records: adds those of a backup, and skips ids.
 * Pure.
 */
public final class Restoration {

    /** More than a registry assigns after its last backup, or while a replica is out of sync. */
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
        Stream<RegistryRecord> first = skip(highest).stream().filter(floor -> !state.has(floor));
        return Stream.concat(
                        first,
                        lost.stream()
                                .sorted(
                                        Comparator.comparing(
                                                record -> !(record instanceof IdRecord))))
                .toList();
    }

    /**
     * Whether committed records may have been lost after a log's last record. A single replica that
     * loses its disk is elected again without an unclean election, so an empty log is trusted only
     * in its first epoch.
     *
     * @param lastEpoch of that record; -1: the log is empty
     * @param uncleanElectionEpoch of the last unclean election; 0: none
     */
    public static boolean followsLoss(int lastEpoch, int leaderEpoch, int uncleanElectionEpoch) {
        return lastEpoch < 0 ? leaderEpoch > 0 : lastEpoch < uncleanElectionEpoch;
    }

    /** The record that keeps the ids after {@code highest} from being assigned, if any are left. */
    public static List<RegistryRecord> skip(int highest) {
        int floor = (int) Math.min(Integer.MAX_VALUE, (long) highest + IDS_SKIPPED);
        return floor == highest
                ? List.of()
                : List.of(new IdRecord(floor, NO_SCHEMA, Optional.empty()));
    }
}
