package io.kq.broker.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/** The files that the console is made of, from the class path. They are read once. Any thread. */
final class Pages {

    private static final String ROOT = "/console";
    private static final String START = "/index.html";

    /** Nothing else can be a file's name: no step up, no directory. */
    private static final Pattern NAME = Pattern.compile("(/[a-z0-9-]+)+(\\.[a-z0-9]+)+");

    private static final Map<String, String> TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "svg", "image/svg+xml",
                    "txt", "text/plain; charset=utf-8");

    private final Map<String, Page> read = new ConcurrentHashMap<>();

    /**
     * One file.
     *
     * @param tag changes with its content
     */
    @SuppressWarnings("ArrayRecordComponent") // never changed, and compared by nobody
    record Page(String type, String tag, byte[] content) {}

    /** The file at a path; empty: there is none. */
    Optional<Page> at(String path) {
        String name = path.equals("/") ? START : path;
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null || !NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        Page known = read.get(name);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<Page> found = read(name, type);
        found.ifPresent(page -> read.put(name, page));
        return found;
    }

    private static Optional<Page> read(String name, String type) {
        try (InputStream file = Pages.class.getResourceAsStream(ROOT + name)) {
            if (file == null) {
                return Optional.empty();
            }
            byte[] content = file.readAllBytes();
            CRC32 sum = new CRC32();
            sum.update(content);
            return Optional.of(
                    new Page(type, '"' + Long.toHexString(sum.getValue()) + '"', content));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the bundled resource " + name, e);
        }
    }
}
