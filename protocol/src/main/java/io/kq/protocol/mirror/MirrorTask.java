package io.kq.protocol.mirror;

import java.util.List;

/**
 * The progress or the result of a {@link MirrorCommand}.
 *
 * @param summary a human-readable description of what the task is doing or has done
 * @param completed during a comparison, how many of the {@code total} offsets are done
 * @param differences what differs from the source, or will not be copied
 * @param partitions the partitions that a cutover has made writable
 * @param unchecked what could not be compared
 */
public record MirrorTask(
        boolean done,
        String summary,
        long completed,
        long total,
        List<String> differences,
        List<String> warnings,
        List<MirrorPartition> partitions,
        List<String> unchecked) {

    public MirrorTask {
        differences = List.copyOf(differences);
        warnings = List.copyOf(warnings);
        partitions = List.copyOf(partitions);
        unchecked = List.copyOf(unchecked);
    }

    public MirrorTask(
            boolean done,
            String summary,
            long completed,
            long total,
            List<String> differences,
            List<String> warnings,
            List<MirrorPartition> partitions) {
        this(done, summary, completed, total, differences, warnings, partitions, List.of());
    }

    public static MirrorTask running(String summary, long completed, long total) {
        return new MirrorTask(false, summary, completed, total, List.of(), List.of(), List.of());
    }

    public static MirrorTask finished(String summary) {
        return new MirrorTask(true, summary, 0, 0, List.of(), List.of(), List.of());
    }
}
