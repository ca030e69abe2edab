package io.kq.mirror.compare;

import io.kq.metadata.image.TopicImage;
import io.kq.mirror.schemas.RegistryReading;
import io.kq.mirror.source.SourceAdmin;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.CopiedEntries;
import io.kq.mirror.sync.GroupSnapshot;
import io.kq.mirror.sync.MirrorScope;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.TopicSync;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.util.List;

/** Reports where applications would fare differently here than on the source. */
public record Effects(Round round) {

    /** Access, logins, durability and retention. In a preview, as they would be after a sync. */
    public void compareRules() {
        round.report().accept(round.intent().accepted());
        for (Part part : round.link().selection().skipped()) {
            round.report()
                    .unchecked("The part '" + part.optionName() + "', which the mirror skips.");
        }
        List<String> topics =
                new TopicSync(round).selected().stream().map(SourceCluster.Topic::name).toList();
        if (!round.skips(Part.ACLS)) {
            attempt("Access", new AccessComparison(round, topics)::run);
        }
        if (!round.skips(Part.USERS)) {
            attempt("Logins", this::compareLogins);
        }
        attempt("Access to this cluster's own topics", () -> CopiedEntries.reportOwnTopics(round));
        attempt("Durability and retention", new TopicComparison(round, topics)::run);
    }

    private void compareLogins() {
        MirrorScope scope = MirrorScope.of(round, List.of());
        new LoginComparison(round, who -> scope.isWholeCluster() || scope.usesCopies(who)).run();
        new LoginComparison(round, scope::usesCopies).reportMissing();
    }

    /** Whether a topic keeps its records as long as these configs. If not, it is a difference. */
    public boolean keepsAsLong(TopicImage topic, SourceAdmin.Configs source) {
        return new TopicComparison(round, List.of(topic.name())).keepsAsLong(topic, source);
    }

    public void compareSchemas(RegistryReading reading) {
        attempt(
                "The schemas",
                new SchemaComparison(round, reading, round.local().registry().state())::run);
    }

    /** For a snapshot that was applied last. */
    public void comparePositions(GroupSnapshot snapshot) {
        attempt("The group positions", new PositionComparison(round, snapshot)::run);
    }

    /** Warns of offsets that only this cluster has. The source may only hide their group. */
    public void warnOfLeftovers(GroupSnapshot snapshot) {
        new PositionComparison(round, snapshot).warnOfLeftovers();
    }

    /** A failure that may pass must not let a promotion through. */
    private void attempt(String subject, Runnable comparison) {
        try {
            comparison.run();
        } catch (SourceException | RejectedException e) {
            round.report().differs(subject + " cannot be compared: " + e.getMessage());
        }
    }
}
