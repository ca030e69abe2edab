package io.kq.system.operator;

import static io.kq.runtime.Eventually.eventually;

import io.kq.client.KqAdmin;
import io.kq.client.admin.RestorePoint;
import io.kq.runtime.Clock;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The restore points and volume snapshots that actions go back to, each with the model of its time.
 * They are taken one step ahead, so that a restore undoes the action before it.
 */
final class Past {

    /** The controller keeps the ten newest points, and may cut a few more during a restore. */
    private static final int NEWER_POINTS_MAX = 6;

    /**
     * A cluster at an earlier time.
     *
     * @param time that of the restore point, or of the snapshots
     */
    record Mark(Site site, boolean wasHome, Model model, Instant time, boolean isPoint) {

        /** Where the snapshot of one of the cluster's volumes is. */
        Path snapshotOf(Path volume) {
            return site.directory
                    .resolve("snapshots-" + time.toEpochMilli())
                    .resolve(site.directory.relativize(volume));
        }
    }

    private final Company company;

    /** For this step and the next. The oldest is first. */
    private final List<Mark> marks = new ArrayList<>();

    Past(Company company) {
        this.company = company;
    }

    /** Takes what that action will need. */
    void prepare(Action action) {
        switch (action) {
            case RESTORE_AS, REWIND_TOPIC -> marks.add(awaitPoint(company.home()));
            case REWIND_CLUSTER -> marks.add(awaitPoint(pickSite()));
            case RESTORE_VOLUMES, RESTORE_METADATA -> marks.add(takeSnapshots(pickSite()));
            default -> {}
        }
    }

    private Site pickSite() {
        return company.oneIn(4) ? company.standby() : company.home();
    }

    /** The mark that was prepared for this step, or a new one if it is of no use any more. */
    Mark take(boolean ofHome) {
        Mark mark = marks.remove(0);
        boolean isHome = mark.site().equals(company.home());
        // Before its cutover, the home cluster had no writable topics for the applications.
        boolean fits = isHome ? mark.wasHome() : !ofHome;
        if (fits && (!mark.isPoint() || isRecent(mark))) {
            return mark;
        }
        Site site = ofHome ? company.home() : mark.site();
        Mark fresh = mark.isPoint() ? awaitPoint(site) : takeSnapshots(site);
        company.producers().writeRound();
        return fresh;
    }

    /** A restore point is part of its cluster, so a purge reaches it. */
    void forEachPoint(Site site, Consumer<Model> change) {
        marks.stream()
                .filter(mark -> mark.isPoint() && mark.site().equals(site))
                .forEach(mark -> change.accept(mark.model()));
    }

    /** The same for snapshots, which keep purged records unless those were only in the bucket. */
    void forEachSnapshot(Site site, Consumer<Model> change) {
        marks.stream()
                .filter(mark -> !mark.isPoint() && mark.site().equals(site))
                .forEach(mark -> change.accept(mark.model()));
    }

    /** Whoever has gone back in time does not return to the abandoned future. */
    void retake(Site site) {
        marks.replaceAll(mark -> {
            if (!mark.site().equals(site)) {
                return mark;
            }
            return mark.isPoint() ? awaitPoint(site) : takeSnapshots(site);
        });
    }

    private Mark awaitPoint(Site site) {
        Model model = site.model.snapshot();
        Instant now = now();
        List<Instant> later = new ArrayList<>();
        try (KqAdmin admin = admin(site)) {
            eventually(
                    site + " completes a further restore point",
                    () -> {
                        admin.listRestorePoints().join().stream()
                                .filter(point -> !point.partial() && point.takenAt().isAfter(now))
                                .forEach(point -> later.add(point.takenAt()));
                        return !later.isEmpty();
                    });
        }
        Transcript.print("  " + site + ": restore point of " + later.get(0));
        return new Mark(site, site.equals(company.home()), model, later.get(0), true);
    }

    private static boolean isRecent(Mark mark) {
        try (KqAdmin admin = admin(mark.site())) {
            return admin.listRestorePoints().join().stream()
                    .limit(NEWER_POINTS_MAX + 1)
                    .map(RestorePoint::takenAt)
                    .anyMatch(mark.time()::equals);
        }
    }

    private static KqAdmin admin(Site site) {
        return KqAdmin.open(site.profile(Site.ADMIN).client(site.bootstrap(), "operator"));
    }

    /** Frozen nodes leave their volumes as a snapshot of a running cluster finds them. */
    private Mark takeSnapshots(Site site) {
        Transcript.print("  " + site + ": snapshot all volumes");
        Mark mark =
                new Mark(site, site.equals(company.home()), site.model.snapshot(), now(), false);
        List<NodeProcess> nodes = site.cluster.nodes();
        nodes.forEach(NodeProcess::pause);
        try {
            eventually("the nodes freeze", () -> nodes.stream().allMatch(NodeProcess::isPaused));
            nodes.stream()
                    .flatMap(node -> Site.volumes(node).stream())
                    .filter(Files::exists)
                    .forEach(volume -> FileTrees.copy(volume, mark.snapshotOf(volume)));
        } finally {
            nodes.forEach(NodeProcess::resume);
        }
        return mark;
    }

    private static Instant now() {
        return Instant.ofEpochMilli(Clock.system().epochMillis());
    }
}
