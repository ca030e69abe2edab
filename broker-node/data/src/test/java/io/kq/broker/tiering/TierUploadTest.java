package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class TierUploadTest {

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final StoredTier stored = new StoredTier(store, new TierKeys(TierWorld.PARTITION, 1));
    private final SimulatedLog log = new SimulatedLog(0, 0, Collections.nCopies(7, 0), () -> true);

    private TierPointer uploadTwoBatches(TierPointer pointer) throws IOException {
        TierKeys.Attempt attempt = new TierKeys.Attempt(pointer.sequence() + 1, 0, 1);
        TierUpload upload = new TierUpload(stored, pointer, "t", attempt, 0);
        upload.addNext(log, log.start, 2 * SimulatedLog.BATCH_BYTES);
        return upload.finish(ManifestDraft.PAGE_ENTRIES);
    }

    @Test
    void theProducersOfALostObjectAreUnknown() throws IOException {
        TierPointer pointer = uploadTwoBatches(TierPointer.initial(1, 0));
        TierEntry object = stored.lastObject(pointer);
        String key = stored.keys().of(object);
        ProducerSnapshot unknown = ProducerSnapshot.unknownAt(2);

        int size = Math.toIntExact(object.sizeBytes() + object.footerBytes());
        store.put(key, ObjectContent.of(new byte[size]));
        assertThat(stored.producersAtEnd(pointer)).as("damaged").isEqualTo(unknown);
        store.put(key, ObjectContent.of(new byte[1]));
        assertThat(stored.producersAtEnd(pointer)).as("truncated").isEqualTo(unknown);
        store.delete(key);
        assertThat(stored.producersAtEnd(pointer)).as("missing").isEqualTo(unknown);
        store.delete(stored.keys().manifest(pointer.manifest()));
        assertThat(stored.producersAtEnd(pointer)).as("without a manifest").isEqualTo(unknown);
    }

    @Test
    void anOutageDoesNotMakeTheProducersUnknown() throws IOException {
        TierPointer pointer = uploadTwoBatches(TierPointer.initial(1, 0));
        store.faults((request, key) -> MemoryObjectStore.Fault.FAIL);

        assertThatThrownBy(() -> stored.producersAtEnd(pointer))
                .isInstanceOf(ObjectStoreException.class);
    }

    @Test
    void fillsTheGapBeforeALogThatHasLostSegments() throws IOException {
        TierPointer first = uploadTwoBatches(TierPointer.initial(1, 0));
        log.start = 5;

        TierPointer last = uploadTwoBatches(uploadTwoBatches(first));

        assertThat(stored.manifest(last).entries())
                .extracting(TierEntry::baseOffset, TierEntry::endOffset)
                .containsExactly(tuple(0L, 2L), tuple(2L, 5L), tuple(5L, 7L));
    }

    /** Replicas compact independently, so their placeholders differ. */
    @Test
    void continuesATierThatEndsInsideAPlaceholder() throws IOException {
        TierPointer first = uploadTwoBatches(TierPointer.initial(1, 0));
        log.compactedEnd = 5;

        TierPointer last = uploadTwoBatches(uploadTwoBatches(first));

        assertThat(stored.manifest(last).entries())
                .extracting(TierEntry::baseOffset, TierEntry::endOffset)
                .containsExactly(tuple(0L, 2L), tuple(2L, 5L), tuple(5L, 7L));
    }
}
