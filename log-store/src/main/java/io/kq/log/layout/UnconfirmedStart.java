package io.kq.log.layout;

import io.kq.log.io.LogFiles;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.io.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where a log and its uploads ended when its replica started, saved in the log's directory until
 * the object store is known to have no later uploads. If it has some, the volumes have gone back in
 * time, and whatever the log has received since belongs to another history. Offsets and leader
 * epochs cannot show that, because both histories use the same ones.
 *
 * @param generation of the tier's pointer in the metadata
 * @param sequence of that pointer's manifest
 * @param uploadedEndOffset where that pointer ends
 * @param lastEpoch the leader epoch of the log's last batch, or -1
 */
public record UnconfirmedStart(
        long generation, long sequence, long uploadedEndOffset, long logEndOffset, int lastEpoch) {

    public static UnconfirmedStart of(TierPointer pointer, long logEndOffset, int lastEpoch) {
        return new UnconfirmedStart(
                pointer.generation(),
                pointer.sequence(),
                pointer.endOffset(),
                logEndOffset,
                lastEpoch);
    }

    /** Whether no manifest was committed since. A leader commits one only after its own check. */
    public boolean appliesTo(TierPointer pointer) {
        return pointer.generation() == generation && pointer.sequence() == sequence;
    }

    public boolean hasManifestOf(UnconfirmedStart other) {
        return other.generation == generation && other.sequence == sequence;
    }

    /** Whether a log with this end has received records since, beyond the known uploads. */
    public boolean isFollowedBy(long endOffset, int epoch) {
        return endOffset > uploadedEndOffset && (endOffset != logEndOffset || epoch != lastEpoch);
    }

    /** Whether uploads with this end have only records from before the start. */
    public boolean covers(long endOffset, int epoch) {
        return endOffset <= uploadedEndOffset || (endOffset <= logEndOffset && epoch == lastEpoch);
    }

    /**
     * Reads the file of a log's directory, if there is one.
     *
     * @throws IOException also if it is damaged
     */
    public static Optional<UnconfirmedStart> read(Path directory) throws IOException {
        return file(directory).read().stream().findFirst().map(UnconfirmedStart::parse);
    }

    private static UnconfirmedStart parse(String line) {
        String[] fields = line.split(" ", -1);
        return new UnconfirmedStart(
                Long.parseLong(fields[0]),
                Long.parseLong(fields[1]),
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                Integer.parseInt(fields[4]));
    }

    /** Replaces the file durably. */
    public void write(LogFiles files, Path directory) throws IOException {
        String pointer = generation + " " + sequence + " " + uploadedEndOffset;
        ChecksummedFile file = file(directory);
        files.replace(
                file.path(), file.encode(List.of(pointer + " " + logEndOffset + " " + lastEpoch)));
    }

    public static void delete(LogFiles files, Path directory) throws IOException {
        files.deleteDurably(file(directory).path());
    }

    private static ChecksummedFile file(Path directory) {
        return new ChecksummedFile(
                directory.resolve("unconfirmed-start"), "kq-unconfirmed-start 1");
    }
}
