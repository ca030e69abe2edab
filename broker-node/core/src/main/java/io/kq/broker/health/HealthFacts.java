package io.kq.broker.health;

import io.kq.broker.census.Census;
import io.kq.metadata.image.MetadataImage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The input of the health model. A node that is neither in {@code reports} nor {@code unresponsive}
 * was not asked, and is judged by the metadata alone.
 *
 * @param nodeId the node that gathered the facts
 * @param reports by node id, including that of {@code nodeId}
 * @param topicVisible whether the caller may see a topic's name; hidden topics are only counted
 * @param passwordListeners those of {@code nodeId} that accept nothing but passwords
 */
public record HealthFacts(
        int nodeId,
        Census census,
        Map<Integer, NodeReport> reports,
        Set<Integer> unresponsive,
        Predicate<String> topicVisible,
        List<String> passwordListeners) {

    public HealthFacts {
        passwordListeners = List.copyOf(passwordListeners);
        reports = Collections.unmodifiableMap(new TreeMap<>(reports));
        unresponsive = Set.copyOf(unresponsive);
    }

    /** The same from an image, all of which is scanned. */
    public HealthFacts(
            int nodeId,
            MetadataImage image,
            Map<Integer, NodeReport> reports,
            Set<Integer> unresponsive,
            Predicate<String> topicVisible) {
        this(nodeId, Census.of(image, nodeId), reports, unresponsive, topicVisible, List.of());
    }

    MetadataImage image() {
        return census.image();
    }

    Optional<NodeReport.Details> details(int node) {
        return Optional.ofNullable(reports.get(node)).flatMap(NodeReport::details);
    }

    /** The active controller that the gathering node is in contact with, or -1. */
    int controllerId() {
        return details(nodeId).map(NodeReport.Details::controllerId).orElse(-1);
    }

    /** Whether a broker has a session and has not failed to respond. */
    boolean isUp(int node) {
        return image().isUp(node) && !unresponsive.contains(node);
    }
}
