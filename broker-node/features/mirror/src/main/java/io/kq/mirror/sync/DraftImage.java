package io.kq.mirror.sync;

import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/** The metadata as they would be if a preview had made its changes to access. One thread. */
public final class DraftImage {
    private final List<MetadataRecord> pending = new ArrayList<>();
    private MetadataImage image;

    DraftImage(MetadataImage base) {
        this.image = base;
    }

    void add(List<MetadataRecord> records) {
        pending.addAll(records);
    }

    MetadataImage image() {
        if (!pending.isEmpty()) {
            image = ImageTransition.applyStrictly(image, pending).after();
            pending.clear();
        }
        return image;
    }
}
