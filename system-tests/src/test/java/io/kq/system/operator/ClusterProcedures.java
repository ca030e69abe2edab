package io.kq.system.operator;

import static io.kq.runtime.Eventually.eventually;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import io.kq.system.operator.Past.Mark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Takes a whole cluster back in time, as docs/operate/restore.md says. */
record ClusterProcedures(Company company, Past past) {

    /** The bucket is then newer than the volumes, and the manual has two ways to go on. */
    void restoreVolumes() throws IOException {
        Mark snapshots = past.take(false);
        Site site = snapshots.site();
        new Judge(company).checkCounter();
        company.stopClients(site);
        site.stop();
        Transcript.print("  " + site + ": restore all volumes from their snapshots");
        for (NodeProcess node : site.cluster.nodes()) {
            for (Path volume : Site.volumes(node)) {
                moveAside(site, volume);
                FileTrees.copy(snapshots.snapshotOf(volume), volume);
            }
        }
        if (company.hasTieredTopics() || company.oneIn(3)) {
            company.noteRestoreFromFile(site);
            Path file = site.directory.resolve("snapshot.backup");
            site.onNode(site.cluster.node(0), "server backup " + file);
            // The restore takes the objects that a purge has deleted for lost.
            restoreAndStart(site, file + (snapshots.model().purgedSince ? " --allow-loss" : ""));
        } else {
            site.start();
            String backup = "configs alter --entity-type brokers --entity-default --add-config";
            eventually(
                    "the backup is turned off",
                    () -> site.attempt(backup + " remote.backup.enable=false"));
            site.kq(backup + " remote.backup.enable=true");
            snapshots.model().deleted.clear();
        }
        resume(snapshots);
    }

    /**
     * A mistake: the metadata goes back in time, and the records do not. It names nothing for
     * deletion, so the nodes must refuse to start or lose nothing. The clients keep running.
     */
    void restoreMetadata() throws IOException {
        Mark snapshots = past.take(false);
        Site site = snapshots.site();
        List<NodeProcess> nodes = site.cluster.nodes();
        site.stop();
        Transcript.print("  " + site + ": restore only metadata.dir from its snapshot");
        List<Path> newer = new ArrayList<>();
        for (NodeProcess node : nodes) {
            Path volume = Site.metadataDirectory(node);
            newer.add(moveAside(site, volume));
            FileTrees.copy(snapshots.snapshotOf(volume), volume);
        }
        nodes.forEach(NodeProcess::start);
        eventually(
                "the nodes start or refuse to",
                () ->
                        nodes.stream().allMatch(NodeProcess::isReady)
                                || !nodes.stream().allMatch(NodeProcess::isAlive));
        List<NodeProcess> ended = nodes.stream().filter(node -> !node.isAlive()).toList();
        if (!ended.isEmpty()) {
            ended.forEach(ClusterProcedures::requireRefusal);
            site.stop();
            Transcript.print("  " + site + ": put the newer metadata.dir back");
            for (NodeProcess node : nodes) {
                moveAside(site, Site.metadataDirectory(node));
                Files.move(newer.get(node.id()), Site.metadataDirectory(node));
            }
        }
        site.start();
        // Writes would fail on such metadata, and hide what it has lost.
        Judge judge = new Judge(company);
        judge.checkTopicsExist();
        judge.checkRecords(site);
    }

    private static void requireRefusal(NodeProcess node) {
        Transcript.print(
                "      "
                        + node.errors()
                                .lines()
                                .filter(line -> line.startsWith("error: "))
                                .findFirst()
                                .orElseThrow(
                                        () -> new AssertionError("no reason: " + node.errors())));
    }

    /** "Take the cluster back in time". */
    void rewind() throws IOException {
        Mark point = past.take(false);
        Site site = point.site();
        company.stopClients(site);
        site.stop();
        for (NodeProcess node : site.cluster.nodes()) {
            moveAside(site, node.dataDirectory());
        }
        restoreAndStart(site, "--from-bucket --at " + point.time());
        resume(point);
    }

    private static void restoreAndStart(Site site, String source) {
        for (NodeProcess node : site.cluster.nodes()) {
            // --force only saves the 30 s for which the command watches the stopped cluster.
            site.onNode(node, "server restore " + source + " --execute --force");
        }
        site.start();
        for (NodeProcess node : site.cluster.nodes()) {
            if (node.id() > 0) {
                String add = "cluster add-voter " + node.id();
                eventually(add, () -> site.query(add).exitCode() == 0);
            }
        }
    }

    /** Returns its new place. */
    @CanIgnoreReturnValue
    private static Path moveAside(Site site, Path volume) throws IOException {
        Path aside = Files.createTempDirectory(site.directory, "aside-");
        return Files.move(volume, aside.resolve(volume.getFileName()));
    }

    /** The operator has given up all that came after the mark. */
    private void resume(Mark mark) {
        Site site = mark.site();
        Model abandoned = site.model;
        Model model = mark.model();
        model.elsewhere.addAll(abandoned.allValues());
        // Those that were restored or purged meanwhile have left their place in the bucket.
        model.deleted.removeIf(
                one -> abandoned.deleted.stream().noneMatch(kept -> kept.id().equals(one.id())));
        model.purgedSince = false;
        site.model = model;
        Set<String> listed = company.observer(site).topics();
        for (String name : List.copyOf(model.topics.keySet())) {
            if (!listed.contains(name) && model.topic(name).required().isEmpty()) {
                model.remove(name);
            }
        }
        company.startClients(site);
        past.retake(site);
    }
}
