package io.kq.broker.request.admin;

import java.util.List;

/**
 * The result of raising {@code metadata.version}.
 *
 * @param after equal to {@code before} if there was nothing to do
 * @param nodes sorted by id
 */
public record MetadataUpgrade(int before, int after, List<NodeSupport> nodes) {

    public MetadataUpgrade {
        nodes = List.copyOf(nodes);
    }

    /** The version of kq that a node runs, and the highest metadata version that it can read. */
    public record NodeSupport(int nodeId, String softwareVersion, int metadataVersionMax) {}
}
