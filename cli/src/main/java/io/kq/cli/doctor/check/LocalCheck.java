package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.doctor.facts.LocalNode;
import io.kq.cli.doctor.facts.LocalNode.Directory;
import io.kq.cli.doctor.facts.LocalNode.ProcessState;
import io.kq.cli.shell.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What only the machine of a node tells: its process, its limits, its file systems. */
final class LocalCheck {

    /** Each segment, index file and connection is one. */
    private static final long OPEN_FILES_MIN = 16_384;

    private static final int OPEN_FILES_PERCENT_MAX = 80;
    private static final int FREE_PERCENT_MIN = 15;
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");
    private static final Set<String> REMOTE =
            Set.of("nfs", "nfs4", "cifs", "smb3", "smbfs", "9p", "fuse.sshfs", "ceph", "afs");

    private LocalCheck() {}

    static Learned<List<Finding>> check(Facts facts) {
        List<Finding> findings = new ArrayList<>();
        facts.local().ifPresent(node -> check(node, findings));
        return Learned.of(findings);
    }

    private static void check(LocalNode node, List<Finding> findings) {
        process(node).ifPresent(findings::add);
        openFiles(node).ifPresent(findings::add);
        if (node.javaReplaced()) {
            findings.add(
                    Finding.warning(
                            "The Java installation of node "
                                    + node.nodeId()
                                    + " was replaced after the node started.",
                            "The node may fail to load classes and libraries.",
                            "restart the node when convenient; kq node status "
                                    + node.nodeId()
                                    + " shows the impact"));
        }
        node.directories().forEach(directory -> check(directory, findings));
    }

    private static Optional<Finding> process(LocalNode node) {
        if (node.process() == ProcessState.RUNNING) {
            return Optional.empty();
        }
        boolean killed = node.process() == ProcessState.KILLED;
        return Optional.of(
                Finding.warning(
                        "Node "
                                + node.nodeId()
                                + " of "
                                + node.settingsFile()
                                + (killed ? " was killed or crashed." : " is not running."),
                        killed
                                ? "It did not shut down cleanly. Check its log, then the system log"
                                        + " (dmesg) for an out-of-memory kill."
                                : "It shut down cleanly, or was never started.",
                        "kq server start --config " + node.settingsFile()));
    }

    private static Optional<Finding> openFiles(LocalNode node) {
        if (node.openFilesMax().isEmpty()) {
            return Optional.empty();
        }
        long max = node.openFilesMax().getAsLong();
        long open = node.openFiles().orElse(0);
        String next =
                "raise it for the node's user or service (ulimit -n 1048576; LimitNOFILE=1048576)"
                        + " and restart the node";
        if (open * 100 > max * OPEN_FILES_PERCENT_MAX) {
            return Optional.of(
                    Finding.critical(
                            "Node "
                                    + node.nodeId()
                                    + " has "
                                    + open
                                    + " of "
                                    + max
                                    + " files open.",
                            "At the limit it cannot accept connections or create segments.",
                            next));
        }
        return max >= OPEN_FILES_MIN
                ? Optional.empty()
                : Optional.of(
                        Finding.warning(
                                "Node " + node.nodeId() + " may open only " + max + " files.",
                                "Each segment and each connection uses a file descriptor; more"
                                        + " partitions or clients will reach the limit.",
                                next));
    }

    private static void check(Directory directory, List<Finding> findings) {
        String path = directory.path().toString();
        if (!directory.problem().isEmpty()) {
            findings.add(
                    Finding.critical(
                            "Data directory "
                                    + path
                                    + " cannot be used: "
                                    + directory.problem()
                                    + ".",
                            "The node will not start with it, or will serve none of its"
                                    + " partitions.",
                            "check that its disk is mounted and writable by the node's user"));
        }
        if (IN_MEMORY.contains(directory.fileSystem())) {
            findings.add(
                    Finding.warning(
                            "Data directory "
                                    + path
                                    + " is in memory ("
                                    + directory.fileSystem()
                                    + ").",
                            "Its data is lost when the machine restarts.",
                            "set data.dirs to a directory on a disk"));
        } else if (REMOTE.contains(directory.fileSystem())) {
            findings.add(
                    Finding.warning(
                            "Data directory "
                                    + path
                                    + " is on a network file system ("
                                    + directory.fileSystem()
                                    + ").",
                            "fsync and file locks may be unreliable there: records can be lost.",
                            "set data.dirs to a directory on a local disk"));
        }
        if (directory.totalBytes() > 0
                && directory.freeBytes() * 100 < directory.totalBytes() * FREE_PERCENT_MIN) {
            findings.add(
                    Finding.warning(
                            "The disk of "
                                    + path
                                    + " is nearly full: "
                                    + Quantity.bytes(directory.freeBytes())
                                    + " of "
                                    + Quantity.bytes(directory.totalBytes())
                                    + " are free.",
                            "Writes are rejected when free space falls to disk.reserve.",
                            "df -h " + path));
        }
    }
}
