package io.kq.mirror.sync;

import io.kq.mirror.source.Source;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.schema.copy.RegistryException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One pass over the source.
 *
 * @param named the topics that it is limited to; empty: all
 */
public record Round(
        Target target,
        Source source,
        MirrorLink link,
        SourceCluster cluster,
        Mode mode,
        Set<String> named,
        Report report) {

    /** What happens to a change that is due. */
    public enum Mode {
        APPLY,
        /** It is reported as a difference. */
        COMPARE,
        /** Nothing: only what would not arrive is reported. */
        PREVIEW
    }

    /** Reads the source's file and metadata. */
    public static Round begin(Target target, Source source, Mode mode, List<String> named) {
        MirrorLink link = target.link();
        source.reload();
        return new Round(
                target,
                source,
                link,
                source.connection().cluster().requireSourceOf(link),
                mode,
                Set.copyOf(named),
                new Report());
    }

    /** The same for all topics. A group's offsets may depend on the records of any. */
    public Round whole() {
        return new Round(target, source, link, cluster, mode, Set.of(), report);
    }

    boolean covers(String topic) {
        return named.isEmpty() || named.contains(topic);
    }

    /** Returns false if the change was tried and rejected. {@code subject} starts a sentence. */
    boolean change(String subject, Runnable apply) {
        if (mode == Mode.COMPARE) {
            report.differs(subject + " is missing or different here.");
        }
        if (mode == Mode.APPLY && target.link().state() != link.state()) {
            report.differs("The mirror became " + target.link().state() + " during the sync.");
            return false;
        }
        return mode != Mode.APPLY || attempt(subject, apply);
    }

    /** A failure concerns only its subject. */
    boolean attempt(String subject, Runnable step) {
        try {
            step.run();
            return true;
        } catch (RejectedException | SourceException | RegistryException e) {
            report.differs(subject + " cannot be copied: " + e.getMessage());
            return false;
        }
    }

    /** Runs the step unless the mirror skips its part. */
    void part(MirrorSelection.Part part, Runnable step) {
        if (!link.selection().skipped().contains(part)) {
            String name = part.name().toLowerCase(Locale.ROOT);
            attempt("The part '" + name + "' (see --skip)", step);
        }
    }
}
