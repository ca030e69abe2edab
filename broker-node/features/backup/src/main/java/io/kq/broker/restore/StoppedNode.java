package io.kq.broker.restore;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.birth.MetadataLocation;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.TieringKeys;
import io.kq.metadata.image.StaticRetention;
import io.kq.protocol.config.Quantity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A node that does not run, by its settings.
 *
 * @param directories the first one has the node's identity
 * @param metadataDirectory {@code metadata.dir}; the Raft logs may not have moved there yet
 * @param peers the voters at the cluster's birth by their node ports
 * @param raftAddress where other voters will reach its Raft port
 * @param shardCount coordination shards of a new cluster
 */
public record StoppedNode(
        int id,
        List<Path> directories,
        Path metadataDirectory,
        List<Peer> peers,
        HostPort raftAddress,
        int shardCount,
        StaticRetention retention,
        Duration uploadInterval) {

    public StoppedNode {
        directories = List.copyOf(directories);
        peers = List.copyOf(peers);
    }

    /** With the default metadata directory, retention and upload interval. */
    public StoppedNode(
            int id,
            List<Path> directories,
            List<Peer> peers,
            HostPort raftAddress,
            int shardCount) {
        this(
                id,
                directories,
                directories.get(0),
                peers,
                raftAddress,
                shardCount,
                StaticRetention.BUILT_IN,
                Duration.ofMillis(Quantity.millis(TieringKeys.UPLOAD_INTERVAL.defaultText())));
    }

    /** Who begins a cluster, as at its birth: the voter with the lowest id. */
    Peer founder() {
        return peers.stream().min(Comparator.comparingInt(Peer::nodeId)).orElseThrow();
    }

    boolean isFounder() {
        return founder().nodeId() == id;
    }

    Path firstDirectory() {
        return directories.get(0);
    }

    /** Of its disk; empty if that belongs to no cluster. */
    Optional<String> clusterId() {
        return new IdentityFile(firstDirectory())
                .written()
                .filter(DirectoryIdentity::hasCluster)
                .map(DirectoryIdentity::clusterId);
    }

    Path raftDirectory() {
        return MetadataLocation.find(firstDirectory(), metadataDirectory).resolve("raft");
    }
}
