package io.kq.mirror.sync;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.MirrorsImage;
import io.kq.mirror.local.LocalCluster;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.SourceAcls;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.schema.copy.RegistryException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One pass over the source.
 *
 * @param named the topics that it is limited to; empty: all
 * @param draft see {@link #image}
 */
public record Round(
        Target target,
        RemoteCluster source,
        SourceReads reads,
        MirrorLink link,
        SourceCluster cluster,
        Mode mode,
        Set<String> named,
        Report report,
        Intent intent,
        DraftImage draft) {

    /** What happens to a change that is due. */
    public enum Mode {
        APPLY,
        /** It is reported as a difference. */
        COMPARE,
        /** Nothing: only what would not arrive is reported. */
        PREVIEW
    }

    /** Reads the source's file and metadata. */
    public static Round begin(Target target, RemoteCluster source, Mode mode, List<String> named) {
        MirrorLink link = target.link();
        source.reload();
        return of(target, source, link, source.cluster(), mode, named);
    }

    /** For a mirror that may not exist yet. */
    public static Round of(
            Target target,
            RemoteCluster source,
            MirrorLink link,
            SourceCluster cluster,
            Mode mode,
            List<String> named) {
        return new Round(
                target,
                source,
                new SourceReads(source, link),
                link,
                cluster.requireSourceOf(link),
                mode,
                Set.copyOf(named),
                new Report(),
                Intent.stored(target),
                new DraftImage(target.image()));
    }

    public Round reportingTo(Report other) {
        return new Round(target, source, reads, link, cluster, mode, named, other, intent, draft);
    }

    /** For {@code create}, whose intent is not stored yet. */
    public Round intending(Intent other) {
        return new Round(target, source, reads, link, cluster, mode, named, report, other, draft);
    }

    /** A dry run on the same reads of the source, with a report of its own. */
    public Round preview() {
        return new Round(
                target,
                source,
                reads,
                link,
                cluster,
                Mode.PREVIEW,
                named,
                new Report(),
                intent,
                new DraftImage(target.image()));
    }

    /** This cluster's metadata. A preview sees the changes to access that it would have made. */
    public MetadataImage image() {
        return mode == Mode.PREVIEW ? draft.image() : target.image();
    }

    /** Those that this cluster's mirrors have put on the source. Here they would stop producers. */
    public Set<AclBinding> fences() {
        MirrorsImage mirrors = target.image().mirrors();
        return mirrors.links().values().stream()
                .filter(other -> other.sourceClusterId().equals(link.sourceClusterId()))
                .flatMap(other -> mirrors.noted(other.name(), MirrorNote.Kind.FENCE).stream())
                .map(SourceAcls::fence)
                .collect(Collectors.toCollection(HashSet::new));
    }

    public LocalCluster local() {
        return target.local();
    }

    public boolean skips(MirrorSelection.Part part) {
        return link.selection().skipped().contains(part);
    }

    /** The same for all topics. A group's offsets may depend on the records of any. */
    public Round whole() {
        return new Round(
                target, source, reads, link, cluster, mode, Set.of(), report, intent, draft);
    }

    public boolean covers(String topic) {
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
    public void part(MirrorSelection.Part part, Runnable step) {
        if (!skips(part)) {
            attempt("The part '" + part.optionName() + "' (see --skip)", step);
        }
    }
}
