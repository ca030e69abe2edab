package io.kq.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code running.properties} in the data directory: what a running node is and where its ports
 * really are, for whoever started it. Gone when the node has stopped in good order.
 */
final class RunningFile {

    static final String NAME = "running.properties";

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private final Path file;

    private final Map<String, String> facts = new TreeMap<>();

    RunningFile(Path directory) {
        this.file = directory.resolve(NAME);

        facts.put("pid", Long.toString(ProcessHandle.current().pid()));
        // Lets kq doctor tell this process from one that got the same pid after a reboot.
        bootId().ifPresent(id -> facts.put("boot.id", id));
    }

    /** Writes the file for this process. */
    static RunningFile create(Path directory) {
        RunningFile running = new RunningFile(directory);
        running.put(Map.of());
        return running;
    }

    /** Adds a fact and writes all. Durable when it returns. */
    synchronized void put(Map<String, String> more) {
        facts.putAll(more);
        StringBuilder text = new StringBuilder();
        facts.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
        try {
            DurableFile.replace(file, text.toString().getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void delete() throws IOException {
        DurableFile.delete(file);
    }

    private static Optional<String> bootId() {
        try {
            return Optional.of(Files.readString(BOOT_ID, UTF_8).strip());
        } catch (IOException notLinux) {
            return Optional.empty();
        }
    }
}
