package io.kq.protocol.mirror;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** What an operator can do with a mirror. Each command can be repeated after an interruption. */
public sealed interface MirrorCommand {

    /**
     * Creates the mirror.
     *
     * @param reverse whether topics that exist in both clusters become read-only here, and are
     *     mirrored from their end offsets
     * @param replace whether to replace an existing mirror's selection, which keeps its topics
     * @param validateOnly whether to change nothing, and only list what would not be copied
     * @param accepted differences in access that are only warnings from now on ({@code
     *     access:User:alice}), and this cluster's topics whose access the mirror may change ({@code
     *     scope:payroll}, or {@code scope} for all)
     */
    record Create(
            MirrorSelection selection,
            boolean reverse,
            boolean replace,
            boolean validateOnly,
            List<String> accepted)
            implements MirrorCommand {
        public Create(
                MirrorSelection selection, boolean reverse, boolean replace, boolean validateOnly) {
            this(selection, reverse, replace, validateOnly, List.of());
        }
    }

    /** Stops copying. The topics stay read-only. */
    record Pause() implements MirrorCommand {}

    /** Continues, perhaps with a new rate limit, and checks stopped partitions again. */
    record Resume(OptionalLong bytesPerSecond) implements MirrorCommand {}

    /** Deletes the copies of these topics, and copies them again. */
    record Resync(List<String> topics) implements MirrorCommand {}

    /**
     * Compares both clusters.
     *
     * @param topics empty: all
     * @param accepted see {@link Promote}
     */
    record Verify(List<String> topics, List<String> accepted) implements MirrorCommand {
        public Verify(List<String> topics) {
            this(topics, List.of());
        }
    }

    /**
     * Makes topics writable once they have all of the source's records.
     *
     * @param topics empty: all
     * @param fence adds ACLs to the source that deny writes to them
     * @param accepted differences that are only warnings, by name ({@code durability:orders}) or by
     *     kind ({@code durability})
     */
    record Promote(List<String> topics, boolean fence, Duration timeout, List<String> accepted)
            implements MirrorCommand {
        public Promote(List<String> topics, boolean fence, Duration timeout) {
            this(topics, fence, timeout, List.of());
        }
    }

    /** Makes topics writable without the source. An empty list means all. */
    record Failover(List<String> topics, Duration timeout) implements MirrorCommand {}

    /**
     * Deletes the mirror. Unless {@code deleteTopics} is set, no topic may be read-only.
     *
     * @param force whether to proceed even if the source has received records since the last copy,
     *     or cannot be checked for them
     */
    record Delete(boolean deleteTopics, boolean force) implements MirrorCommand {
        public Delete(boolean deleteTopics) {
            this(deleteTopics, false);
        }
    }
}
