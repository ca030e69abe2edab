package io.kq.log.recovery;

import io.kq.log.io.LogFile;
import io.kq.log.io.LogFiles;
import io.kq.log.layout.DisplacedName;
import io.kq.log.layout.LocalizedName;
import io.kq.log.layout.OffsetFileName;
import io.kq.log.layout.SegmentName;
import io.kq.log.layout.StoreLayout;
import io.kq.log.recovery.SegmentChain.Span;
import io.kq.log.segment.BatchScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives ASCII names to a partition's files that have {@link LocalizedName localized} ones, before
 * recovery looks at them. No record is deleted, and after a crash the next start continues.
 */
final class LocalizedFiles {

    private static final Logger LOG = LoggerFactory.getLogger(LocalizedFiles.class);

    /** What version 0.1.0 wrote into the quarantine file when it did not recognize the names. */
    private static final Pattern SEGMENTS_NOT_FOUND =
            Pattern.compile("found (no segment|none)|expected a segment for offset");

    private LocalizedFiles() {}

    /** Whether a quarantine reports nothing but segments that are there under localized names. */
    static boolean explain(Damage damage, Path directory) {
        try {
            return SEGMENTS_NOT_FOUND.matcher(damage.problem()).find()
                    && StoreLayout.entries(directory).stream().anyMatch(LocalizedFiles::isSegment);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static boolean isSegment(Path file) {
        return LocalizedName.toAscii(file).flatMap(SegmentName::parse).isPresent();
    }

    /** Does nothing, and reads no file, if all names are ASCII. */
    static void rename(LogFiles files, Path directory) throws IOException {
        List<Path> entries = StoreLayout.entries(directory);
        if (entries.stream().noneMatch(LocalizedFiles::isSegment)) {
            renameSnapshots(files, entries, false);
            return;
        }
        QuarantineFile quarantine = new QuarantineFile(directory);
        if (quarantine.read().filter(damage -> explain(damage, directory)).isPresent()) {
            quarantine.remove(files);
        }
        List<Span> ascii = new ArrayList<>();
        List<Span> localized = new ArrayList<>();
        for (Path entry : entries) {
            Optional<SegmentName> name = SegmentName.parse(LocalizedName.normalized(entry));
            if (name.isPresent()) {
                (isSegment(entry) ? localized : ascii).add(span(files, entry, name.get()));
            }
        }
        List<Span> displaced = SegmentChain.displaced(ascii, localized);
        renameSnapshots(files, entries, !displaced.isEmpty());
        files.syncDirectory(directory);
        for (Span span : displaced) {
            setAside(files, directory, span);
        }
        files.syncDirectory(directory);
        localized.removeAll(displaced);
        for (Span span : localized) {
            // The only file that can have this name is an empty segment.
            files.rename(span.file(), directory.resolve(LocalizedName.normalized(span.file())));
        }
        files.syncDirectory(directory);
        LOG.info(
                "Renamed segments to ASCII digits directory={} segments={}",
                directory,
                localized.size());
    }

    /**
     * Recovery rebuilds producer state from the segments, so a snapshot in doubt is deleted.
     *
     * @param inDoubt they may describe displaced segments
     */
    private static void renameSnapshots(LogFiles files, List<Path> entries, boolean inDoubt)
            throws IOException {
        for (Path entry : entries) {
            Optional<Path> target =
                    LocalizedName.toAscii(entry)
                            .filter(name -> OffsetFileName.PRODUCERS.parse(name).isPresent())
                            .map(entry::resolveSibling);
            if (target.isPresent() && (inDoubt || Files.exists(target.get()))) {
                files.delete(entry);
            } else if (target.isPresent()) {
                files.rename(entry, target.get());
            }
        }
    }

    private static void setAside(LogFiles files, Path directory, Span span) throws IOException {
        if (Files.size(span.file()) == 0) {
            files.delete(span.file());
            return;
        }
        Path target = DisplacedName.unusedIn(directory, span.baseOffset());
        files.rename(span.file(), target);
        LOG.warn(
                "Set aside a segment with a localized name whose offsets were written again"
                        + " file={} baseOffset={} endOffset={}",
                target,
                span.baseOffset(),
                span.endOffset());
    }

    private static Span span(LogFiles files, Path path, SegmentName name) throws IOException {
        long end = name.baseOffset();
        int firstEpoch = -1;
        int lastEpoch = -1;
        try (LogFile file = files.openReadOnly(path)) {
            BatchScanner scanner =
                    new BatchScanner(
                            file, 0, Files.size(path), end, -1, BatchScanner.LONG_READ_BYTES);
            while (scanner.next()) {
                lastEpoch = scanner.header().leaderEpoch();
                firstEpoch = scanner.position() == 0 ? lastEpoch : firstEpoch;
                end = scanner.header().nextOffset();
            }
        }
        return new Span(path, name.baseOffset(), end, firstEpoch, lastEpoch);
    }
}
