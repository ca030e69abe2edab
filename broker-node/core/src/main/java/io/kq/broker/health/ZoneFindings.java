package io.kq.broker.health;

import io.kq.metadata.image.BrokerImage;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds brokers on Kubernetes without a rack. Before 1.35 a pod has no zone label, so pods are
 * spread across zones while replicas are not. Pure.
 */
final class ZoneFindings {

    private static final Pattern POD_HOST = Pattern.compile("[^.]+\\.[^.]+\\.[^.]+\\.svc(\\..*)?");

    private ZoneFindings() {}

    static Optional<Finding> of(Collection<BrokerImage> brokers) {
        int count = (int) brokers.stream().filter(ZoneFindings::isPodWithoutRack).count();
        if (count == 0 || brokers.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.of(
                        FindingKind.ZONE_UNKNOWN,
                        count,
                        Phrases.count(count, "broker", "runs", "run")
                                + " on Kubernetes without a zone.",
                        "Replicas are placed without regard to zones, so one zone may hold all"
                                + " replicas of a partition.",
                        "use Kubernetes 1.35 or newer, or set KQ_CONF_RACK_ID; with one zone, any"
                                + " value will do"));
    }

    private static boolean isPodWithoutRack(BrokerImage broker) {
        return broker.rack().isEmpty()
                && broker.endpoints().stream()
                        .anyMatch(endpoint -> POD_HOST.matcher(endpoint.host()).matches());
    }
}
