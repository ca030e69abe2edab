package io.kq.broker;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.partition.DiskHistory;
import io.kq.broker.partition.files.SeenMetadata;
import io.kq.broker.partition.files.SeenMetadataFile;
import io.kq.runtime.FaultHandler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Refuses the start, or halts the node, if the quorum's metadata is older than its disks. */
final class NodeRollback implements DiskHistory {

    private final List<SeenMetadataFile> files;
    private final long previousBrokerEpoch;
    private final boolean allowed;
    private final FaultHandler faults;
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();
    private final CompletableFuture<Void> started = new CompletableFuture<>();

    NodeRollback(
            List<SeenMetadataFile> files,
            long previousBrokerEpoch,
            boolean allowed,
            FaultHandler faults) {
        this.files = files;
        this.previousBrokerEpoch = previousBrokerEpoch;
        this.allowed = allowed;
        this.faults = faults;
    }

    /** Completes with {@code active} once the disks are checked; fails at once on a rollback. */
    CompletableFuture<Void> checked(CompletableFuture<Void> active) {
        CompletableFuture<?> _ =
                active.thenCompose(done -> admitted)
                        .whenComplete((done, failure) -> {
                            if (failure == null) {
                                started.complete(null);
                            } else {
                                started.completeExceptionally(failure);
                            }
                        });
        return started;
    }

    @Override
    public List<SeenMetadata> read() {
        return files.stream().flatMap(file -> file.read().stream()).toList();
    }

    @Override
    public void write(SeenMetadata seen) {
        files.forEach(file -> file.write(seen));
    }

    @Override
    public Map<UUID, String> readLostHolds() {
        try {
            return SeenMetadataFile.readLostHolds(files);
        } catch (IOException e) {
            throw StartRefusedException.unreadableHolds(e);
        }
    }

    @Override
    public void deleteLostHolds() {
        files.forEach(SeenMetadataFile::deleteLostHolds);
    }

    @Override
    public OptionalLong cleanBrokerEpoch() {
        return previousBrokerEpoch == CleanShutdown.NO_EPOCH
                ? OptionalLong.empty()
                : OptionalLong.of(previousBrokerEpoch);
    }

    @Override
    public boolean allowsRollback() {
        return allowed;
    }

    @Override
    public void onAdmitted() {
        admitted.complete(null);
    }

    @Override
    public void onRollback(String evidence) {
        StartRefusedException refusal = refusal(evidence);
        if (!started.completeExceptionally(refusal)) {
            faults.onFault("metadata", refusal);
        }
    }

    static StartRefusedException refusal(String evidence) {
        return StartRefusedException.failed(
                "METADATA_ROLLED_BACK",
                "the quorum's metadata is older than this node's data: " + evidence,
                "put the voters' newer metadata back; if it is lost, stop all nodes, run kq"
                        + " server backup FILE on a voter, and then kq server restore FILE"
                        + " --execute on every node, which deletes no records");
    }
}
