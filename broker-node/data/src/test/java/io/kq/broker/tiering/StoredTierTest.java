package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StoredTierTest {

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final TierKeys keys = new TierKeys(new TopicIdPartition(new UUID(1, 2), 0), 7);
    private final StoredTier stored = new StoredTier(store, keys);

    @Test
    void theStoreMayBeAheadOfTheMetadataByOneUncommittedManifestOnly() throws IOException {
        TierPointer pointer = new TierPointer(7, 3, putManifest(3), 0, 10, 0, 100);

        putManifest(4);
        assertThatNoException().isThrownBy(() -> stored.requireNotAhead(pointer));

        String later = putManifest(5);
        assertThatThrownBy(() -> stored.requireNotAhead(pointer))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining(later)
                .hasMessageContaining("older than the store");
    }

    private String putManifest(long sequence) throws IOException {
        String name = new TierKeys.Attempt(sequence, 0, 1).manifestName();
        store.put(keys.manifest(name), ObjectContent.of(new byte[1]));
        return name;
    }
}
