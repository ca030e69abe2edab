package io.kq.metadata.completion;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.metadata.transaction.Marker;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Ports that are connected later: a node starts its voter before the parts that write markers.
 * Until then every attempt fails with NOT_READY. Any thread.
 */
public final class TransactionLink implements TransactionPorts {

    private volatile Optional<TransactionPorts> connected = Optional.empty();

    /** Passes all further calls to {@code ports}. */
    public void connect(TransactionPorts ports) {
        connected = Optional.of(ports);
    }

    @Override
    public CompletableFuture<Long> nextProducerId() {
        return call(TransactionPorts::nextProducerId);
    }

    @Override
    public CompletableFuture<Void> writeMarker(Marker marker, TopicIdPartition partition) {
        return call(ports -> ports.writeMarker(marker, partition));
    }

    @Override
    public CompletableFuture<Void> writeMarker(Marker marker, String groupId) {
        return call(ports -> ports.writeMarker(marker, groupId));
    }

    @Override
    public boolean isDeleted(UUID topicId, long metadataIndex) {
        return connected.filter(ports -> ports.isDeleted(topicId, metadataIndex)).isPresent();
    }

    /** A rejection that is thrown must fail the attempt and not the coordinator's loop. */
    private <T> CompletableFuture<T> call(Function<TransactionPorts, CompletableFuture<T>> call) {
        try {
            return call.apply(
                    connected.orElseThrow(() ->
                            new RejectedException(ErrorCode.NOT_READY, "the node is starting")));
        } catch (RejectedException rejection) {
            return failedFuture(rejection);
        }
    }
}
