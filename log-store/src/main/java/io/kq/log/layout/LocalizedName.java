package io.kq.log.layout;

import java.nio.file.Path;
import java.util.Optional;

/**
 * File names whose digits are not ASCII. Version 0.1.0 formatted offsets in the default locale, so
 * a node with a Persian, Arabic or Bengali one named its segments in that script.
 */
public final class LocalizedName {

    private LocalizedName() {}

    /** The name of {@code file} with ASCII digits; empty if it has no other ones. */
    public static Optional<String> toAscii(Path file) {
        if (isAscii(StoreLayout.nameOf(file))) {
            return Optional.empty();
        }
        // A URI decodes the name's bytes as UTF-8; toString() would use the locale's encoding.
        String path = file.toUri().getPath();
        StringBuilder ascii = new StringBuilder();
        path.substring(path.lastIndexOf('/') + 1)
                .codePoints()
                .map(c -> Character.isDigit(c) ? '0' + Character.digit(c, 10) : c)
                .forEach(ascii::appendCodePoint);
        return Optional.of(ascii.toString()).filter(name -> !name.isEmpty() && isAscii(name));
    }

    /** The name of {@code file} as {@link SegmentName} and its like parse it. */
    public static String normalized(Path file) {
        return toAscii(file).orElseGet(() -> StoreLayout.nameOf(file));
    }

    private static boolean isAscii(String name) {
        return name.chars().allMatch(c -> c < 0x80);
    }
}
