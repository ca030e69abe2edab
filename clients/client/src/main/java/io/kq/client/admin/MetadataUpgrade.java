package io.kq.client.admin;

import java.util.List;

/**
 * What became of an upgrade of the metadata, or would.
 *
 * @param before its version until then
 * @param after its version now; the same if there was nothing to do
 * @param readers the nodes, by id
 */
public record MetadataUpgrade(int before, int after, List<Reader> readers) {

    public MetadataUpgrade {
        readers = List.copyOf(readers);
    }

    /**
     * What a node can read.
     *
     * @param softwareVersion of kq
     */
    public record Reader(int nodeId, String softwareVersion, int metadataVersionMax) {}
}
