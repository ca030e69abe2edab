package io.kq.mirror.sync;

import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a command or a sync has found. One thread. */
public final class Report {

    private static final int LINES_MAX = 200;
    private static final int LINE_LENGTH_MAX = 1_000;

    private final Set<String> differences = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> unchecked = new LinkedHashSet<>();
    private final Set<String> deviations = new LinkedHashSet<>();
    private final Set<String> unacceptedAccess = new LinkedHashSet<>();
    private final Set<String> accepted = new HashSet<>();
    private boolean hasUncheckedPasswords;
    private boolean hasOtherDifferences;

    public Report() {
        this(List.of());
    }

    /** Takes the names of the {@linkplain Deviation deviations} that are only warnings. */
    public Report(List<String> accepted) {
        accept(accepted);
    }

    /** Adds further names. */
    public void accept(Collection<String> names) {
        names.forEach(Deviation::check);
        accepted.addAll(names);
    }

    /** Something is missing or different here. It fails a comparison and blocks a promotion. */
    public void differs(@Nullable String what) {
        hasOtherDifferences = true;
        add(differences, String.valueOf(what));
    }

    /** The same, unless the operator has accepted it. */
    public void differs(Deviation kind, String subject, String what) {
        add(deviations, what);
        if (isAccepted(kind, subject)) {
            warn("Accepted: " + what);
            return;
        }
        String name = kind.label(subject);
        String line =
                what
                        + " (--accept "
                        + (name.matches("[\\w:.@=,/-]+") ? name : "'" + name + "'")
                        + ")";
        add(differences, line);
        if (kind == Deviation.ACCESS) {
            add(unacceptedAccess, line);
        }
    }

    private boolean isAccepted(Deviation kind, String subject) {
        return accepted.contains(kind.label(subject)) || accepted.contains(kind.label());
    }

    /**
     * Users may still log in here with passwords that the source has revoked. That does not block a
     * promotion, which ends the source's authority, but health reports it until it is accepted.
     */
    public void uncheckedPasswords(String what) {
        unchecked(what);
        hasUncheckedPasswords |= !isAccepted(Deviation.ACCESS, "passwords");
    }

    public boolean hasUncheckedPasswords() {
        return hasUncheckedPasswords;
    }

    /** The differences of the kind {@link Deviation#ACCESS}. */
    public List<String> unacceptedAccess() {
        return List.copyOf(unacceptedAccess);
    }

    public List<String> unchecked() {
        return List.copyOf(unchecked);
    }

    /** Something that could not be compared. */
    public void unchecked(String what) {
        add(unchecked, what);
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

    /** Adds all that an earlier step has found, with its differences as warnings. */
    public void addAsRemarks(Report earlier) {
        earlier.differences.forEach(this::warn);
        earlier.warnings.forEach(this::warn);
        earlier.unchecked.forEach(this::unchecked);
    }

    public List<String> differences() {
        return List.copyOf(differences);
    }

    /**
     * The differences that are or could be accepted. Empty if there are others, which may hide
     * some.
     */
    public Optional<Set<String>> allDeviations() {
        return hasOtherDifferences ? Optional.empty() : Optional.of(Set.copyOf(deviations));
    }

    public MirrorTask finished(String summary, List<MirrorPartition> partitions) {
        return new MirrorTask(
                true,
                summary,
                0,
                0,
                differences(),
                List.copyOf(warnings),
                partitions,
                List.copyOf(unchecked));
    }
}
