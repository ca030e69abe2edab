package io.kq.mirror.compare;

import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.Grantees;
import io.kq.mirror.sync.LinkSync;
import io.kq.mirror.sync.Report;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.TopicSync;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Finds out, before a topic is copied, who could use it here although the source forbids that. */
public final class Exposure {

    private Exposure() {}

    /** The unaccepted differences that the new copies would have after a sync. Changes nothing. */
    public static List<String> of(Round creation) {
        List<String> topics =
                new TopicSync(creation)
                        .selected().stream()
                                .map(SourceCluster.Topic::name)
                                .filter(name -> becomesCopy(creation, name))
                                .toList();
        return of(creation, topics);
    }

    /** The same for copies of these topics. */
    public static List<String> of(Round creation, List<String> topics) {
        if (topics.isEmpty()) {
            return List.of();
        }
        Round preview = creation.preview();
        LinkSync.previewAccess(preview);
        Grantees grantees =
                new Grantees(new TreeSet<>(topics), preview.image().acls(), preview.local());
        if (grantees.isEmpty()) {
            return List.of();
        }

        Round round = preview.reportingTo(new Report(List.copyOf(preview.intent().accepted())));
        try {
            if (!round.skips(Part.ACLS)) {
                new AccessComparison(round, topics).reportExposure();
            }
            if (!round.skips(Part.USERS)) {
                new LoginComparison(round, grantees::contains).run();
            }
        } catch (SourceException e) {
            round.report()
                    .differs(
                            Deviation.ACCESS,
                            "",
                            "Users of this cluster could use the copies, and their access cannot"
                                    + " be compared (see --skip): "
                                    + e.getMessage());
        }
        return round.report().differences();
    }

    private static boolean becomesCopy(Round round, String name) {
        Optional<TopicImage> local = round.image().topic(name);
        return local.isEmpty() || (round.intent().reverse() && !local.get().isReadOnly());
    }
}
