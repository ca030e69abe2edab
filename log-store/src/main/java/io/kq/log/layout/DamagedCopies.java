package io.kq.log.layout;

import io.kq.protocol.TopicIdPartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of failed replicas that are being fetched again. Most of such a copy is intact,
 * and the leader's may turn out to be damaged elsewhere, so it stays until the new one is complete.
 * Any thread.
 */
public final class DamagedCopies {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedCopies.class);
    private static final String SUFFIX = ".damaged";

    private final StoreLayout layout;
    private final Map<Path, TopicIdPartition> kept = new ConcurrentHashMap<>();

    /** Finds those of earlier processes. */
    public DamagedCopies(StoreLayout layout) throws IOException {
        this.layout = layout;
        for (Path entry : StoreLayout.entries(layout.partitions())) {
            String name = StoreLayout.nameOf(entry);
            if (name.endsWith(SUFFIX)) {
                StoreLayout.parse(name.substring(0, name.indexOf('.')))
                        .ifPresent(partition -> kept.put(entry, partition));
            }
        }
    }

    /**
     * Where a failed replica's directory goes. Blocking.
     *
     * @param roomBytes if a second copy needs more, the first is deleted: a full disk would stop
     *     the repair and every other partition
     */
    public Path place(TopicIdPartition partition, long roomBytes) {
        // The replacements of the other copies may not have taken their space yet.
        long promisedBytes = kept.keySet().stream().mapToLong(DamagedCopies::sizeBytes).sum();
        if (promisedBytes + sizeBytes(layout.directoryOf(partition)) > roomBytes) {
            LOG.warn(
                    "Deleting a damaged replica, because a second copy does not fit partition={}",
                    partition);
            return layout.nameForDeletion(partition);
        }
        for (int number = 0; ; number++) {
            Path candidate = layout.partitions().resolve(partition + "." + number + SUFFIX);
            if (!Files.exists(candidate)) {
                kept.put(candidate, partition);
                return candidate;
            }
        }
    }

    private static long sizeBytes(Path directory) {
        try {
            return StoreLayout.entries(directory).stream()
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException unreadable) {
            return 0;
        }
    }

    public boolean contains(Path directory) {
        return kept.containsKey(directory);
    }

    /** Forgets the copies of these partitions, and returns their directories. Never blocks. */
    public List<Path> release(Predicate<TopicIdPartition> replaced) {
        List<Path> released = new ArrayList<>();
        kept.forEach((directory, partition) -> {
            if (replaced.test(partition) && kept.remove(directory, partition)) {
                released.add(directory);
            }
        });
        return released;
    }
}
