package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.MirrorsImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.ProducerIdRange;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.PartitionsAdded;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Decides the changes to mirrors, which copy topics from another cluster (the source) into
 * read-only local topics (the copies). Pure, except that it draws the ids of new topics.
 */
public record MirrorDecisions(TopicDecisions topics) {

    /** The most mirrors in a cluster. Each has threads and connections on every broker. */
    public static final int MIRRORS_MAX = 16;

    /**
     * How far a copy's leader epochs start above the source's. Clients that switch clusters ignore
     * leaders with a lower epoch than they have seen, so the copy's epochs must stay higher.
     */
    static final int EPOCH_GAP = 1_000_000;

    public Decision<Boolean> decide(MirrorOperation operation, MetadataImage image, Turn turn) {
        Capability.MIRRORS.require(image.cluster().metadataVersion(), "Mirroring");
        List<MetadataRecord> records = new ArrayList<>();
        if (operation instanceof MirrorOperation.PutLink put) {
            checkLink(put.link(), image);
            records.add(new MirrorChanged(put.link()));
            if (ProducerIdRange.countsFromZero(image)) {
                // This cluster still allocates low producer ids, which the source's producers may
                // have too. Move to the cluster's own id range now, because those producers may
                // arrive before the brokers have used up their current blocks.
                long first = ProducerIdRange.next(image, turn.nowMillis());
                records.add(new MetadataRecord.ProducerIdsAllocated(first, 0, 0));
            }
        } else if (operation instanceof MirrorOperation.CreateCopy create) {
            records.addAll(create(create, image, turn));
        } else if (operation instanceof MirrorOperation.CopyAccess access) {
            records.addAll(CopiedGrants.copy(access, image));
        } else if (operation instanceof MirrorOperation.Adopt adopt) {
            records.addAll(adopt(adopt, image, turn));
        } else if (operation instanceof MirrorOperation.Grow grow) {
            records.add(grow(grow, image));
        } else if (operation instanceof MirrorOperation.Move move) {
            move.topics().forEach(topic -> records.addAll(move(topic, image)));
        } else if (operation instanceof MirrorOperation.PutNotes put) {
            put.notes().stream()
                    .filter(note -> isNew(note, image.mirrors()))
                    .forEach(note -> records.add(new MirrorChanged(note)));
        }
        return Decision.of(records, !records.isEmpty());
    }

    private static boolean isNew(MirrorNote note, MirrorsImage mirrors) {
        return !mirrors.note(mirrors.require(note.mirror()).name(), note.kind(), note.key())
                .orElse("")
                .equals(note.value());
    }

    private static void checkLink(MirrorLink link, MetadataImage image) {
        String name = MirrorLink.requireName(link.name());
        if (link.selection().skipped().stream().anyMatch(MirrorSelection.Part::isExtended)) {
            Capability.MIRROR_SKIPPED_CONFIGS.require(
                    image.cluster().metadataVersion(), "Skipping configs");
        }
        int next = image.mirrors().link(name).map(old -> old.generation() + 1).orElse(0);
        require(link.generation() == next, "Mirror '" + name + "' was changed by another command.");
        if (next == 0 && image.mirrors().links().size() >= MIRRORS_MAX) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "A cluster can have at most " + MIRRORS_MAX + " mirrors.");
        }
        if (link.isFinished()) {
            for (TopicImage topic : image.topicsOf(name)) {
                require(
                        link.state() != MirrorLink.State.DELETED && !topic.isReadOnly(),
                        "Topic '" + topic.name() + "' is still part of mirror '" + name + "'.");
            }
        }
    }

    private List<MetadataRecord> create(
            MirrorOperation.CreateCopy operation, MetadataImage image, Turn turn) {
        List<MetadataRecord> records = new ArrayList<>();
        if (operation.replaced().isPresent()) {
            TopicImage old = topic(operation.replaced().get(), image);
            require(old.isReadOnly(), "Topic '" + old.name() + "' is no longer a read-only copy.");
            records.addAll(topics.delete(new DeleteTopic(old.name(), false), image).records());
        }
        String name = operation.topic().name();
        require(
                !operation.needsAcl()
                        || image.acls().bindings().stream()
                                .anyMatch(acl -> AclPatterns.matchesTopic(acl, name)),
                "Topic '" + name + "' has no ACL here yet, so everybody could use it.");
        MetadataImage without = ImageTransition.applyStrictly(image, records).after();
        for (MetadataRecord record :
                topics.createAlone(operation.topic(), new ValidatedTopics(), without, turn)
                        .records()) {
            if (record instanceof TopicCreated created) {
                MirroredTopic copy = copy(created.topicId(), operation.source(), 0, image, turn);
                records.add(
                        new TopicCreated(
                                created.topicId(),
                                created.name(),
                                startingAt(copy, created.partitions()),
                                created.configs(),
                                created.internal(),
                                created.createdAtMillis()));
                records.add(new MirrorChanged(copy));
                records.addAll(
                        CopiedGrants.withdrawFrom(
                                created, image.mirrors().link(copy.mirror()), without));
            } else {
                records.add(record);
            }
        }
        return records;
    }

    private static List<MetadataRecord> adopt(
            MirrorOperation.Adopt operation, MetadataImage image, Turn turn) {
        TopicImage topic = topic(operation.topicId(), image);
        require(
                !topic.internal() && !topic.isReadOnly(),
                "Topic '" + topic.name() + "' is read-only already.");
        int ownEpoch =
                topic.partitions().stream().mapToInt(PartitionImage::leaderEpoch).max().orElse(0);
        MirroredTopic copy = copy(topic.id(), operation.source(), ownEpoch, image, turn);
        List<MetadataRecord> records = new ArrayList<>(List.of(new MirrorChanged(copy)));
        for (int i = 0; i < topic.partitions().size(); i++) {
            PartitionState state = topic.partitions().get(i).toState();
            records.add(
                    new PartitionChanged(
                            topic.id(),
                            i,
                            inEpochs(state, copy.firstEpoch(), state.partitionEpoch() + 1)));
        }
        return records;
    }

    private static MirroredTopic copy(
            UUID topicId,
            MirrorOperation.Source source,
            int ownEpoch,
            MetadataImage image,
            Turn turn) {
        MirrorLink link = image.mirrors().require(source.mirror());
        require(
                link.state() == MirrorLink.State.ACTIVE,
                "Mirror '" + link.name() + "' is " + link.state() + ".");
        int highest = Math.max(ownEpoch, source.leaderEpoch());
        require(
                highest < Integer.MAX_VALUE - 2 * EPOCH_GAP,
                "The leader epoch " + highest + " is too high to continue from.");
        return new MirroredTopic(
                topicId,
                link.name(),
                source.topicId(),
                highest + EPOCH_GAP,
                turn.nowMillis(),
                link.selection().keepDeleted(),
                MirroredTopic.State.MIRRORING,
                List.of());
    }

    private MetadataRecord grow(MirrorOperation.Grow operation, MetadataImage image) {
        TopicImage topic = topic(operation.topicId(), image);
        require(topic.isReadOnly(), "Topic '" + topic.name() + "' is no longer a read-only copy.");
        AddPartitions add =
                new AddPartitions(topic.name(), operation.partitionCount(), List.of(), false);
        PartitionsAdded added = (PartitionsAdded) topics.grow(topic, add, image).records().get(0);
        return new PartitionsAdded(
                topic.id(),
                added.firstPartition(),
                startingAt(topic.mirror().orElseThrow(), added.partitions()));
    }

    private static List<MetadataRecord> move(MirroredTopic next, MetadataImage image) {
        TopicImage topic = topic(next.topicId(), image);
        MirroredTopic now = topic.mirror().orElseThrow();
        if (next.equals(now)) {
            return List.of();
        }
        if (!now.isReadOnly() && next.equals(now.withoutMirror())) {
            return List.of(new MirrorChanged(next));
        }
        require(
                now.state().mayBecome(next.state())
                        && next.equals(now.in(next.state(), next.cutoverOffsets())),
                "Topic '"
                        + topic.name()
                        + "' is "
                        + now.state()
                        + ", and cannot become "
                        + next.state()
                        + ".");
        if (next.isReadOnly()) {
            return List.of(new MirrorChanged(next));
        }
        require(
                next.cutoverOffsets().size() == topic.partitions().size(),
                "Topic '" + topic.name() + "' got more partitions during its cutover.");
        return List.of(
                new MirrorChanged(next),
                new MirrorChanged(MirrorNotes.cutover(topic.name()).note(now.mirror(), true)));
    }

    private static List<PartitionState> startingAt(
            MirroredTopic copy, List<PartitionState> states) {
        return states.stream()
                .map(state -> inEpochs(state, copy.firstEpoch(), state.partitionEpoch()))
                .toList();
    }

    private static PartitionState inEpochs(
            PartitionState state, int leaderEpoch, int partitionEpoch) {
        return new PartitionState(
                state.replicas(),
                state.isr(),
                state.elr(),
                state.leader(),
                leaderEpoch,
                partitionEpoch,
                state.adding(),
                state.removing(),
                state.unclean(),
                state.uncleanElectionEpoch(),
                state.lateCommitEpoch(),
                state.lostBeforeOffset());
    }

    private static TopicImage topic(UUID id, MetadataImage image) {
        return image.topic(id)
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.TOPIC_NOT_FOUND,
                                "The topic with the id " + id + " was deleted."));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new RejectedException(ErrorCode.FAILED_PRECONDITION, otherwise);
        }
    }
}
