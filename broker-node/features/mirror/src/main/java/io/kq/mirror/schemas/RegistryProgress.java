package io.kq.mirror.schemas;

import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.copy.ImportProblem;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** How far this controller has followed a source's registry. Any thread. */
final class RegistryProgress {
    /** A registry has no change feed, so only a sweep finds deleted versions and new configs. */
    private static final int SUBJECTS_PER_SWEEP = 2;

    /** A sweep delays the polls, and the source gets about 40 requests per second. */
    private static final int RETRIES_PER_SWEEP_MAX = 64;

    private final NavigableMap<String, ImportProblem> problems = new TreeMap<>();

    /** The subjects whose problem may be temporary. */
    private final Set<String> unread = new TreeSet<>();

    private String url = "";
    private int highestId;

    /** The highest id by the source's own word. It may be deleted or hidden. */
    private int announcedId;

    private String lastSwept = "";
    private String lastRetried = "";
    private int retriesPerSweep = 1;
    private int unreadAtLastSweep;

    /** Whether the registry at this URL has been read whole. */
    synchronized boolean follows(String registryUrl) {
        return url.equals(registryUrl);
    }

    synchronized void restart(String registryUrl, int highestRead, List<ImportProblem> found) {
        url = registryUrl;
        highestId = highestRead;
        problems.clear();
        unread.clear();
        update(Set.of(), found);
    }

    synchronized int highestId() {
        return highestId;
    }

    synchronized void advance(int id) {
        highestId = Math.max(highestId, id);
    }

    synchronized int announcedId() {
        return announcedId;
    }

    synchronized void lookedUpTo(int announced) {
        announcedId = announced;
    }

    /** Keeps the first problem of each subject until that is read again. */
    synchronized void update(Set<String> read, List<ImportProblem> found) {
        problems.keySet().removeAll(read);
        found.forEach(problem -> problems.putIfAbsent(problem.subject(), problem));
        unread.removeAll(read);
        // The others may have been rejected only because they reference an unread one.
        if (found.stream().anyMatch(ImportProblem::temporary)) {
            found.forEach(problem -> unread.add(problem.subject()));
        }
    }

    synchronized boolean hasUnreadSubjects() {
        return !unread.isEmpty();
    }

    synchronized boolean hasProblem(String subject) {
        return problems.containsKey(subject);
    }

    synchronized boolean hasProblem(SubjectVersion name) {
        ImportProblem problem = problems.get(name.subject());
        return problem != null && problem.version() == name.version();
    }

    synchronized List<ImportProblem> problems() {
        return List.copyOf(problems.values());
    }

    /**
     * The next few of the source's subjects, and of those with a problem: one, or more and more
     * while the retries succeed.
     */
    synchronized Set<String> sweep(NavigableSet<String> subjects) {
        problems.keySet().retainAll(subjects);
        unread.retainAll(subjects);
        Set<String> due = new TreeSet<>();
        for (int i = 0; i < SUBJECTS_PER_SWEEP && !subjects.isEmpty(); i++) {
            lastSwept = after(lastSwept, subjects);
            due.add(lastSwept);
        }
        boolean recovers = unread.size() < unreadAtLastSweep;
        retriesPerSweep = recovers ? Math.min(2 * retriesPerSweep, RETRIES_PER_SWEEP_MAX) : 1;
        unreadAtLastSweep = unread.size();
        for (int i = 0; i < retriesPerSweep && !problems.isEmpty(); i++) {
            lastRetried = after(lastRetried, problems.navigableKeySet());
            due.add(lastRetried);
        }
        return due;
    }

    private static String after(String last, NavigableSet<String> subjects) {
        return Objects.requireNonNullElse(subjects.higher(last), subjects.first());
    }
}
