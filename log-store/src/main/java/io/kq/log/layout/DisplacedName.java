package io.kq.log.layout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code <base>.log.<n>.displaced}: a segment that is not part of the log, because it had a {@link
 * LocalizedName} and its offsets were written again.
 */
public final class DisplacedName {

    private static final Pattern NAME = Pattern.compile("(\\d{20}\\.log)\\.\\d+\\.displaced");

    private DisplacedName() {}

    /** A path for a displaced segment that no file has yet. */
    public static Path unusedIn(Path directory, long baseOffset) {
        for (int attempt = 0; ; attempt++) {
            String name = OffsetFileName.SEGMENT.of(baseOffset) + "." + attempt + ".displaced";
            if (!Files.exists(directory.resolve(name))) {
                return directory.resolve(name);
            }
        }
    }

    /** The segment that a file of this name was; empty for any other name. */
    public static Optional<SegmentName> parse(String fileName) {
        Matcher name = NAME.matcher(fileName);
        return name.matches() ? SegmentName.parse(name.group(1)) : Optional.empty();
    }

    /** The displaced segments of a partition, by base offset. */
    public static List<Path> listIn(Path directory) throws IOException {
        return StoreLayout.entries(directory).stream()
                .filter(file -> parse(StoreLayout.nameOf(file)).isPresent())
                .sorted()
                .toList();
    }
}
