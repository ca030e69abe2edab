package io.kq.mirror.sync;

import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a command or a sync has found. One thread. */
public final class Report {

    private static final int LINES_MAX = 200;
    private static final int LINE_LENGTH_MAX = 1_000;

    private final Set<String> differences = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** Something is missing or different here. It fails a comparison and blocks a promotion. */
    public void differs(@Nullable String what) {
        add(differences, String.valueOf(what));
    }

    /** Something that the mirror leaves to the operator. */
    public void warn(@Nullable String what) {
        add(warnings, String.valueOf(what));
    }

    private static void add(Set<String> lines, String line) {
        lines.add(
                lines.size() < LINES_MAX
                        ? line.substring(0, Math.min(line.length(), LINE_LENGTH_MAX))
                        : "More are not listed.");
    }

    public List<String> differences() {
        return List.copyOf(differences);
    }

    public MirrorTask finished(String summary, List<MirrorPartition> partitions) {
        return new MirrorTask(
                true, summary, 0, 0, differences(), List.copyOf(warnings), partitions);
    }
}
