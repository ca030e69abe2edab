package io.kq.mirror.compare;

import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.ExposureCheck;
import io.kq.mirror.sync.ExposureCheck.Exposed;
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

    /** Each comparison asks the source again. Beyond this, one exposed topic holds back all. */
    private static final int COMPARED_SINGLY_MAX = 50;

    private Exposure() {}

    /** The unaccepted differences that the new copies would have after a sync. Changes nothing. */
    public static List<String> of(Round creation) {
        List<String> topics =
                new TopicSync(creation)
                        .selected().stream()
                                .map(SourceCluster.Topic::name)
                                .filter(name -> becomesCopy(creation, name))
                                .toList();
        return among(creation, topics).differences();
    }

    /** See {@link ExposureCheck}. */
    public static Exposed among(Round round, List<String> topics) {
        if (topics.isEmpty()) {
            return Exposed.NONE;
        }
        Round preview = round.preview();
        LinkSync.previewAccess(preview);

        Report report = emptyReport(preview);
        List<String> exposed = topics;
        try {
            compare(preview.reportingTo(report), topics);
            if (!report.differences().isEmpty() && topics.size() <= COMPARED_SINGLY_MAX) {
                exposed = topics.stream().filter(topic -> isExposed(preview, topic)).toList();
            }
        } catch (SourceException e) {
            String problem =
                    "Users of this cluster could use the copies, and their access cannot be"
                            + " compared (see --skip): "
                            + e.getMessage();
            if (e.isLasting()) {
                report.differs(Deviation.ACCESS, "", problem);
            } else {
                report.differs(problem);
            }
        }
        List<String> differences = report.differences();
        // No single topic shows a difference if the source has changed meanwhile.
        return differences.isEmpty()
                ? Exposed.NONE
                : new Exposed(exposed.isEmpty() ? topics : exposed, differences);
    }

    private static boolean isExposed(Round preview, String topic) {
        Report report = emptyReport(preview);
        compare(preview.reportingTo(report), List.of(topic));
        return !report.differences().isEmpty();
    }

    private static Report emptyReport(Round round) {
        return new Report(List.copyOf(round.intent().accepted()));
    }

    private static void compare(Round preview, List<String> topics) {
        Grantees grantees =
                new Grantees(new TreeSet<>(topics), preview.image().acls(), preview.local());
        if (grantees.isEmpty()) {
            return;
        }
        if (!preview.skips(Part.ACLS)) {
            new AccessComparison(preview, topics).reportExposure();
        }
        if (!preview.skips(Part.USERS)) {
            new LoginComparison(preview, grantees::contains).run();
        }
    }

    private static boolean becomesCopy(Round round, String name) {
        Optional<TopicImage> local = round.image().topic(name);
        return local.isEmpty() || (round.intent().reverse() && !local.get().isReadOnly());
    }
}
