package io.kq.mirror.control;

import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceAcls;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The ACLs that keep producers from the source's topics. They are the only change that a mirror
 * makes there.
 */
record Fence(Job job) {

    /** Fences all of the topics, or refuses before it changes anything. */
    void add(List<TopicImage> topics) {
        List<String> fenced = requirePossible(topics);
        if (!fenced.isEmpty()) {
            job.target().note(fenced.stream().map(MirrorNotes::fence).toList());
            job.source().admin().fence(fenced);
        }
    }

    /** Returns the topics that have no fence yet. */
    List<String> requirePossible(List<TopicImage> topics) {
        Set<AclBinding> acls =
                job.source()
                        .admin()
                        .acls()
                        .orElseThrow(() ->
                                Job.refusal(
                                        "The source has no authorizer, so it cannot be"
                                                + " fenced. Stop its producers, and promote"
                                                + " without --fence."))
                        .bindings();
        List<String> fenced =
                topics.stream()
                        .map(TopicImage::name)
                        .filter(topic -> !acls.contains(SourceAcls.fence(topic)))
                        .toList();
        Optional<String> open = fenced.stream().filter(topic -> !hasAcl(acls, topic)).findFirst();
        if (open.isPresent()
                && job.source().admin().accessSettings().allowsIfNoAcl().orElse(true)) {
            throw Job.refusal(
                    "Topic '"
                            + open.get()
                            + "' has no ACL, and the source sets allow.everyone.if.no.acl.found,"
                            + " so a fence could lock its consumers and the mirror out. Allow them"
                            + " there, or stop the producers and promote without --fence.");
        }
        return fenced;
    }

    private static boolean hasAcl(Set<AclBinding> acls, String topic) {
        return acls.stream().anyMatch(AclFilter.of(ResourceType.TOPIC, topic, NameFilter.MATCH));
    }

    /** Removes it from the topics that have not had their cutover. */
    void remove() {
        Set<String> topics = job.target().noted(MirrorNote.Kind.FENCE);
        topics.removeAll(job.target().noted(MirrorNote.Kind.CUTOVER));
        if (topics.isEmpty()) {
            return;
        }
        var _ = job.source().cluster().requireSourceOf(job.target().link());
        Set<AclBinding> acls =
                job.source().admin().acls().map(SourceAcls::bindings).orElse(Set.of());
        List<String> fenced =
                topics.stream().filter(topic -> acls.contains(SourceAcls.fence(topic))).toList();
        if (!fenced.isEmpty()) {
            job.source().admin().removeFence(fenced);
        }
        job.target().forget(topics.stream().map(MirrorNotes::fence).toList());
    }
}
