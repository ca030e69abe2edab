package io.kq.cli.doctor.check;

import io.kq.cli.shell.Quantity;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.DirectoryDescription;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Warns of disks that will soon be full. The health model reports those that are. */
final class DiskCheck {

    /** As in the alert: less of a disk, and it is nearly full. */
    private static final int FREE_PERCENT_MIN = 15;

    private static final String LOOK = "kq cluster brokers -o wide";

    private DiskCheck() {}

    /** A directory and the node it is on. */
    private record Place(int node, DirectoryDescription directory) {

        String text() {
            return directory.path() + " of node " + node;
        }

        double freeShare() {
            return (double) directory.freeBytes() / directory.totalBytes();
        }
    }

    private static List<Place> places(Collection<BrokerDescription> nodes) {
        List<Place> places = new ArrayList<>();
        for (BrokerDescription node : nodes) {
            node.directories().forEach(directory -> places.add(new Place(node.id(), directory)));
        }
        return places;
    }

    /** One finding for all: nodes of one machine share a disk. */
    static List<Finding> nearlyFull(Collection<BrokerDescription> nodes) {
        List<Place> scarce =
                places(nodes).stream()
                        .filter(p -> p.directory().state().name().equals("WRITABLE"))
                        .filter(p ->
                                p.directory().freeBytes() >= 0 && p.directory().totalBytes() > 0)
                        .filter(p -> p.freeShare() * 100 < FREE_PERCENT_MIN)
                        .sorted(Comparator.comparingDouble(Place::freeShare))
                        .toList();
        if (scarce.isEmpty()) {
            return List.of();
        }
        List<String> each =
                scarce.stream()
                        .map(p ->
                                p.text()
                                        + " ("
                                        + Quantity.bytes(p.directory().freeBytes())
                                        + " of "
                                        + Quantity.bytes(p.directory().totalBytes())
                                        + " free)")
                        .toList();
        return List.of(
                Finding.warning(
                        "Disks are nearly full: " + Words.names(each) + ".",
                        "Writes are rejected once only disk.reserve is left.",
                        "lower retention.ms of a large topic with kq configs --alter",
                        LOOK));
    }
}
