package io.kq.log.layout;

import io.kq.protocol.TopicIdPartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The directories of logs that the metadata cannot explain. Only an operator deletes them. */
public final class StrayLogs {
    private static final String SUFFIX = ".stray";

    private final StoreLayout layout;
    private final Set<Path> known = ConcurrentHashMap.newKeySet();

    /** Finds those of earlier processes. */
    public StrayLogs(StoreLayout layout) throws IOException {
        this.layout = layout;
        for (Path entry : StoreLayout.entries(layout.partitions())) {
            if (StoreLayout.nameOf(entry).endsWith(SUFFIX)) {
                known.add(entry);
            }
        }
    }

    /** Where a partition's directory goes. Blocking. */
    public Path place(TopicIdPartition partition) {
        for (int number = 0; ; number++) {
            Path candidate = layout.partitions().resolve(partition + "." + number + SUFFIX);
            if (!Files.exists(candidate)) {
                known.add(candidate);
                return candidate;
            }
        }
    }

    public boolean contains(Path directory) {
        return known.contains(directory);
    }

    /** Those that still exist. Reads the disk only if there have been any. */
    public List<Path> list() {
        return known.stream().filter(Files::exists).sorted().toList();
    }
}
