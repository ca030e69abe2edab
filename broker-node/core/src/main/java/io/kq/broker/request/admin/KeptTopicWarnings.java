package io.kq.broker.request.admin;

import io.kq.protocol.tier.KeptTopic;
import java.util.ArrayList;
import java.util.List;

/** Builds the warnings about what a deleted topic would lack if it were restored. */
public final class KeptTopicWarnings {
    private KeptTopicWarnings() {}

    /** Returns the warnings as complete sentences. */
    public static List<String> of(KeptTopic topic) {
        KeptTopic.Details details = topic.details();
        String subject = "Topic '" + topic.name() + "' ";
        List<String> warnings = new ArrayList<>();
        if (details.copying()) {
            warnings.add(subject + "is not completely copied from its restore point.");
        }
        if (details.lostOffsetCount() > 0) {
            warnings.add(
                    subject
                            + "has lost "
                            + details.lostOffsetCount()
                            + " of its offsets, which "
                            + (details.pointMillis() > 0
                                    ? "have expired or were purged since the restore point."
                                    : "were not in the object store when it was deleted."));
        }
        if (details.lossUnknown()) {
            warnings.add(
                    subject
                            + (details.pointMillis() > 0
                                    ? "may lack records, because its restore point is partial. An"
                                            + " earlier point may have them."
                                    : "may lack its newest records: where its logs ended is not"
                                            + " known."));
        }
        if (details.positions().isPartial()) {
            warnings.add(
                    subject
                            + "may lack the positions of some groups, which then repeat or skip"
                            + " records.");
        }
        return warnings;
    }
}
