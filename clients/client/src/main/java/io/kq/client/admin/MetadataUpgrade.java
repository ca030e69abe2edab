package io.kq.client.admin;

import java.util.List;

/**
 * The result of a {@code metadata.version} upgrade, or of its validation.
 *
 * @param before the version before the upgrade
 * @param after the version after it; the same if there was nothing to upgrade
 * @param readers the nodes, sorted by id
 */
public record MetadataUpgrade(int before, int after, List<Reader> readers) {

    public MetadataUpgrade {
        readers = List.copyOf(readers);
    }

    /**
     * The highest {@code metadata.version} that a node supports.
     *
     * @param softwareVersion the version of kq that the node runs
     */
    public record Reader(int nodeId, String softwareVersion, int metadataVersionMax) {}
}
