package io.kq.mirror.schemas;

import io.kq.broker.schema.core.RegistryState;
import io.kq.mirror.local.LocalRegistry;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.schema.copy.ImportProblem;
import io.kq.schema.copy.RegistryCopy;
import io.kq.schema.copy.RegistryException;
import io.kq.schema.copy.RegistryIndex;
import io.kq.schema.copy.SourceRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One look at the source's registry. Of a subject, it asks for the versions that this cluster
 * lacks, and for the newest that both have.
 *
 * @param writer imports a reading, and returns what was rejected
 */
record RegistryPass(
        String url,
        SourceRegistry source,
        LocalRegistry local,
        RegistryProgress progress,
        Function<RegistryReading, List<ImportProblem>> writer) {
    /** Failed registrations and permanent deletions leave gaps between the ids. */
    static final int ID_GAP_MAX = 10;

    RegistryReading copyAll(Consumer<String> warnings) {
        RegistryReading reading =
                new RegistryReading(local.state(), RegistryCopy.readInBulk(source, warnings));
        List<ImportProblem> problems = write(reading);
        progress.restart(
                url,
                reading.source().versions().values().stream()
                        .mapToInt(SchemaVersion::id)
                        .max()
                        .orElse(0),
                problems);
        return reading;
    }

    /**
     * Takes one or two requests if there are none.
     *
     * @param gapMax how many unused ids are tried unless the source announces a new one
     * @return whether it is known to have reached the highest id
     */
    boolean copyNewIds(int gapMax) {
        RegistryIndex index = new RegistryIndex(source);
        // Without a known id, only the subjects show where the ids start.
        if (progress.highestId() == 0) {
            if (index.subjects(true).isEmpty()) {
                return true;
            }
            copySubjects(false);
        }
        int known = progress.highestId();
        Optional<Integer> highest = known == 0 ? Optional.empty() : highestId(index, known);
        boolean isNews = highest.isPresent() && highest.get() != progress.announcedId();
        long last = highest.orElse(Integer.MAX_VALUE);
        int gap = isNews ? ID_GAP_MAX : gapMax;
        for (long id = known + 1L; id <= last && id - progress.highestId() <= gap; id++) {
            if (shows(index, id)) {
                copyId((int) id);
            }
        }
        if (isNews && last - progress.highestId() > ID_GAP_MAX) {
            copyAfterGap(index, highest.get());
        }
        highest.ifPresent(progress::lookedUpTo);
        return highest.isPresent();
    }

    /** Empty also if the known id is denied while the login works. */
    private static Optional<Integer> highestId(RegistryIndex index, int known) {
        try {
            return index.highestId(known);
        } catch (RegistryException e) {
            if (e.kind() != RegistryException.Kind.DENIED) {
                throw e;
            }
            // Throws if the login has failed.
            var _ = index.subjects(false);
            return Optional.empty();
        }
    }

    /**
     * A registry that tenants share denies the ids of the others. That differs from a failed login
     * only because another request has just succeeded.
     */
    private static boolean shows(RegistryIndex index, long id) {
        try {
            return index.has(id);
        } catch (RegistryException e) {
            if (e.kind() == RegistryException.Kind.DENIED) {
                return false;
            }
            throw e;
        }
    }

    /** The source has skipped ids, as after its own failover, or has deleted many. */
    private void copyAfterGap(RegistryIndex index, int announced) {
        int from = progress.announcedId();
        if (from > 0 && announced > from && announced - from <= ID_GAP_MAX) {
            IntStream.rangeClosed(from + 1, announced)
                    .filter(id -> shows(index, id))
                    .forEach(this::copyId);
        } else {
            copyAll(warning -> {});
        }
    }

    private void copyId(int id) {
        if (local.state().definition(id).isEmpty()) {
            Set<String> subjects = new TreeSet<>(new RegistryIndex(source).subjectsOf(id));
            if (subjects.isEmpty()) {
                copyAll(warning -> {});
            } else if (copy(subjects, true).versions().values().stream()
                    .noneMatch(version -> version.id() == id)) {
                // Its version number means another schema here.
                copy(subjects, false);
            }
        }
        progress.advance(id);
    }

    /** Copies new and deleted subjects. With {@code sweeps}, also checks a few of the others. */
    void copySubjects(boolean sweeps) {
        RegistryIndex index = new RegistryIndex(source);
        RegistryState state = local.state();
        NavigableSet<String> all = new TreeSet<>(index.subjects(true));
        Set<String> live = new HashSet<>(index.subjects(false));
        Set<String> due = new TreeSet<>(Set.of(SubjectConfig.GLOBAL));
        for (String subject : all) {
            boolean differs =
                    state.newestFirst(subject).findFirst().isEmpty()
                            || state.latest(subject).isPresent() != live.contains(subject);
            if (differs && !progress.hasProblem(subject)) {
                due.add(subject);
            }
        }
        if (sweeps) {
            due.addAll(progress.sweep(all));
        }
        int highest =
                copy(due, true).versions().values().stream()
                        .mapToInt(SchemaVersion::id)
                        .max()
                        .orElse(0);
        if (highest - progress.highestId() > ID_GAP_MAX) {
            // Probing would never reach this id, nor those after it.
            copyAll(warning -> {});
        }
    }

    private RegistryCopy copy(Set<String> subjects, boolean trustsLocal) {
        RegistryState state = local.state();

        RegistryCopy copy =
                RegistryCopy.readSubjects(
                        source,
                        subjects,
                        name ->
                                state.version(name)
                                        .filter(here -> trustsLocal && !progress.hasProblem(name))
                                        .map(state::describe));
        progress.update(subjects, write(new RegistryReading(state, copy)));
        return copy;
    }

    private List<ImportProblem> write(RegistryReading reading) {
        return Stream.concat(reading.source().problems().stream(), writer.apply(reading).stream())
                .toList();
    }
}
