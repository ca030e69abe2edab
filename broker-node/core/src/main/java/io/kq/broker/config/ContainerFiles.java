package io.kq.broker.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.broker.config.translation.ImageFiles;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads what is mounted into a container. Blocking.
 *
 * @param root the directory that stands for {@code /}
 * @param mounts for a container that is only planned: what would be mounted at each path
 */
public record ContainerFiles(Path root, Map<String, Path> mounts) implements ImageFiles {

    public static final ContainerFiles LOCAL = new ContainerFiles(Path.of("/"));

    ContainerFiles(Path root) {
        this(root, Map.of());
    }

    /** The files of a container that would have these mounts. */
    public static ContainerFiles planned(Path root, Map<String, Path> mounts) {
        Map<String, Path> all = new HashMap<>(mounts);
        all.put("", root);
        return new ContainerFiles(root, all);
    }

    @Override
    public Path resolve(String path) {
        String target = mountPoint(path);
        return mounts.getOrDefault(target, root)
                .resolve(path.substring(target.length()).replaceFirst("^/+", ""));
    }

    public boolean isInMount(String path) {
        return !mountPoint(path).isEmpty();
    }

    private String mountPoint(String path) {
        return mounts.keySet().stream()
                .filter(one -> (path + "/").startsWith(one + "/"))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    @Override
    public boolean exists(String path) {
        return Files.exists(resolve(path)) && !SampleFiles.isUntouched(path, resolve(path));
    }

    /** False if one cannot be read, which whoever reads it reports. */
    boolean haveSameContent(String path, String other) {
        try {
            return Files.mismatch(resolve(path), resolve(other)) < 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean isMountPoint(String path) {
        if (!mounts.isEmpty()) {
            return mounts.containsKey(path);
        }
        try {
            return Files.readAllLines(resolve("/proc/self/mounts"), ISO_8859_1).stream()
                    .anyMatch(line -> line.startsWith(" " + path + " ", line.indexOf(' ')));
        } catch (IOException e) {
            // A guess could put the records outside of the volume.
            throw StartRefusedException.config(
                    "MISSING_CONFIG",
                    "the container's volumes cannot be listed: " + FileProblem.of(e),
                    "set KAFKA_LOG_DIRS");
        }
    }

    @Override
    public String text(String path) throws IOException {
        return TextFile.read(resolve(path)).text();
    }

    @Override
    public String password(String path) throws IOException {
        return TextFile.read(resolve(path)).onlyLine("the password");
    }
}
